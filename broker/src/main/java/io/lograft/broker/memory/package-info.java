/** The pools that bound what clients can make a node hold. Counts bytes and allocates nothing. Uses only the JDK. */
@NullMarked
package io.lograft.broker.memory;

import org.jspecify.annotations.NullMarked;
