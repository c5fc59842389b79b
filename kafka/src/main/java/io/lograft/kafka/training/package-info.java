/** The load of Kafka's clients for the training of the class archive. */
@NullMarked
package io.lograft.kafka.training;

import org.jspecify.annotations.NullMarked;
