/** The {@code lograft broker} commands. */
package io.lograft.cli.broker;
