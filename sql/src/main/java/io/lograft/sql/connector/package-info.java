/** Flink's source, sink and lookup for a relation, on the Kafka connector. Also runs on TaskManagers. */
@NullMarked
package io.lograft.sql.connector;

import org.jspecify.annotations.NullMarked;
