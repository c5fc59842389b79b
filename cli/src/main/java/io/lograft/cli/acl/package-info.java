/** The {@code lograft acl} commands. */
@NullMarked
package io.lograft.cli.acl;

import org.jspecify.annotations.NullMarked;
