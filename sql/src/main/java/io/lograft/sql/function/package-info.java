/** KSQL's functions that Flink lacks. Also runs on TaskManagers. */
@NullMarked
package io.lograft.sql.function;

import org.jspecify.annotations.NullMarked;
