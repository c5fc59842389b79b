/** Reads a cluster link's source through Kafka's protocol. */
@NullMarked
package io.lograft.features.links.kafka;

import org.jspecify.annotations.NullMarked;
