/** Kafka's config APIs, translated to the broker's settings and log levels. */
@NullMarked
package io.lograft.kafka.config;

import org.jspecify.annotations.NullMarked;
