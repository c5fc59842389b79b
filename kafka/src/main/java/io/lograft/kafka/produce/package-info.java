/** Produce and InitProducerId. */
@NullMarked
package io.lograft.kafka.produce;

import org.jspecify.annotations.NullMarked;
