/** The {@code lograft queue} commands. */
@NullMarked
package io.lograft.cli.queue;

import org.jspecify.annotations.NullMarked;
