/** Adapts Flink's operators where SQL cannot express KSQL's meaning. Also runs on TaskManagers. */
@NullMarked
package io.lograft.sql.operator;

import org.jspecify.annotations.NullMarked;
