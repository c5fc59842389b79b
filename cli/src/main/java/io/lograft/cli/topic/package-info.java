/** The {@code lograft topic} commands. */
package io.lograft.cli.topic;
