/** The benchmark of queues. */
@NullMarked
package io.lograft.bench.queue;

import org.jspecify.annotations.NullMarked;
