/** {@code lograft sql}: the shell, scripts, and the command that runs the server. */
@NullMarked
package io.lograft.cli.sql;

import org.jspecify.annotations.NullMarked;
