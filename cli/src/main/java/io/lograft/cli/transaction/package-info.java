/** The {@code lograft transaction} commands, built on the admin client. */
@NullMarked
package io.lograft.cli.transaction;

import org.jspecify.annotations.NullMarked;
