/** The {@code lograft connect} and {@code lograft migrate} commands. */
@NullMarked
package io.lograft.cli.connect;

import org.jspecify.annotations.NullMarked;
