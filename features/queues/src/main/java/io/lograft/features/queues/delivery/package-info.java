/** Queues (share groups) on the partitions that this node leads. See {@code docs/design/queues.md}. */
@NullMarked
package io.lograft.features.queues.delivery;

import org.jspecify.annotations.NullMarked;
