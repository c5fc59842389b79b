/** The stored definitions, the cluster's topics, and Flink's view of both. */
@NullMarked
package io.lograft.sql.catalog;

import org.jspecify.annotations.NullMarked;
