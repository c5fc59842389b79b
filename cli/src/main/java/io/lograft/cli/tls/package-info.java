/** The {@code lograft tls} commands. */
@NullMarked
package io.lograft.cli.tls;

import org.jspecify.annotations.NullMarked;
