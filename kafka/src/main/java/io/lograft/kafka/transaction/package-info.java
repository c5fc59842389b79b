/** Kafka's transaction APIs, in transaction versions 1 and 2 (KIP-890). The version of each request decides which applies. */
@NullMarked
package io.lograft.kafka.transaction;

import org.jspecify.annotations.NullMarked;
