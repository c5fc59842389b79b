/** Splits and parses scripts, and keeps the user's positions for errors. Does not use Flink. */
@NullMarked
package io.lograft.sql.syntax;

import org.jspecify.annotations.NullMarked;
