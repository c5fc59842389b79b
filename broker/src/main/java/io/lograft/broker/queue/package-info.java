/** Queues (share groups) on the partitions that this node leads. See {@code docs/design/queues.md}. */
@NullMarked
package io.lograft.broker.queue;

import org.jspecify.annotations.NullMarked;
