/** Parses and writes frames with the message classes of kafka-clients. */
@NullMarked
package io.lograft.kafka.wire;

import org.jspecify.annotations.NullMarked;
