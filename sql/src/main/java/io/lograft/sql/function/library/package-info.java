/**
 * KSQL's scalar functions as static methods, without Flink's API. A public method {@code maskLeft} is the function MASK_LEFT. Stored plans
 * refer to these names. Also runs on TaskManagers.
 */
@NullMarked
package io.lograft.sql.function.library;

import org.jspecify.annotations.NullMarked;
