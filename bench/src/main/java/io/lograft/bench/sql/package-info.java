/** {@code bench/sql}: the SQL server on Lograft and on Kafka. */
@NullMarked
package io.lograft.bench.sql;

import org.jspecify.annotations.NullMarked;
