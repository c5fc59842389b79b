/** Translates the records of the internal topics to Kafka's formats. Pure. */
@NullMarked
package io.lograft.kafka.internal;

import org.jspecify.annotations.NullMarked;
