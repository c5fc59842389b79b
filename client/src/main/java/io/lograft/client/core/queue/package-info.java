/** A queue's worker, as the Java client and the gateway run it. See {@code docs/design/queues.md}. */
@NullMarked
package io.lograft.client.core.queue;

import org.jspecify.annotations.NullMarked;
