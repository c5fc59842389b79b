/** The {@code lograft log} commands, which inspect partition files without changing them. */
package io.lograft.cli.log;
