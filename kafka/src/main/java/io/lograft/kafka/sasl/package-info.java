/** SASL on a Kafka connection. The credentials are checked by the broker. */
@NullMarked
package io.lograft.kafka.sasl;

import org.jspecify.annotations.NullMarked;
