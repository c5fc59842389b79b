/** Converts between records and Flink's rows. Also runs on TaskManagers. */
@NullMarked
package io.lograft.sql.format;

import org.jspecify.annotations.NullMarked;
