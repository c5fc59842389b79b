/** Compares one Kafka Connect pipeline on Lograft and on Kafka. */
@NullMarked
package io.lograft.bench.connect;

import org.jspecify.annotations.NullMarked;
