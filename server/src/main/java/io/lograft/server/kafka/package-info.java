/** The Netty transport of the Kafka protocol: framing, and the memory of requests and responses. */
@NullMarked
package io.lograft.server.kafka;

import org.jspecify.annotations.NullMarked;
