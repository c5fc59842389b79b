/** The cost of message IDs and of the key index, and the latency of reads by key. */
@NullMarked
package io.lograft.bench.key;

import org.jspecify.annotations.NullMarked;
