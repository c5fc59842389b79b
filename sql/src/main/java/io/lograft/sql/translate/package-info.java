/** Rewrites parsed queries as Flink SQL. Runs nothing. */
@NullMarked
package io.lograft.sql.translate;

import org.jspecify.annotations.NullMarked;
