/** The {@code lograft quota} commands. */
@NullMarked
package io.lograft.cli.quota;

import org.jspecify.annotations.NullMarked;
