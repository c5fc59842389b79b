/** The decisions of Kafka's classic and consumer (KIP-848) protocols. Pure: no sessions, timers or log. */
@NullMarked
package io.lograft.dataplane.group.kafka;

import org.jspecify.annotations.NullMarked;
