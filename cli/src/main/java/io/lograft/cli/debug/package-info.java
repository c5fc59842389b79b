/** The {@code lograft debug} commands, which collect diagnostics. */
package io.lograft.cli.debug;
