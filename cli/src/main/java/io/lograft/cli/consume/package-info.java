/** The {@code lograft consume} command. */
package io.lograft.cli.consume;
