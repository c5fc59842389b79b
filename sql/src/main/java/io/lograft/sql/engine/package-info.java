/** Plans and runs Flink jobs, and keeps persistent queries running. */
@NullMarked
package io.lograft.sql.engine;

import org.jspecify.annotations.NullMarked;
