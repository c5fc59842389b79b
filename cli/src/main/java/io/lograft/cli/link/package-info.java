/** {@code lograft link}. */
@NullMarked
package io.lograft.cli.link;

import org.jspecify.annotations.NullMarked;
