/** Reads a cluster link's source through Kafka's protocol. */
@NullMarked
package io.lograft.kafka.source;

import org.jspecify.annotations.NullMarked;
