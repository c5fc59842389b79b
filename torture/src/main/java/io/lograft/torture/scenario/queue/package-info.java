/** Queues under faults. */
@NullMarked
package io.lograft.torture.scenario.queue;

import org.jspecify.annotations.NullMarked;
