/** The {@code lograft user} commands. */
@NullMarked
package io.lograft.cli.user;

import org.jspecify.annotations.NullMarked;
