/** Reads ranges of partitions with Kafka's consumer. */
@NullMarked
package io.lograft.connect.log;

import org.jspecify.annotations.NullMarked;
