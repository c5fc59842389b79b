/** The workers of a queue under test, and the checker of what they saw. */
@NullMarked
package io.lograft.torture.queue;

import org.jspecify.annotations.NullMarked;
