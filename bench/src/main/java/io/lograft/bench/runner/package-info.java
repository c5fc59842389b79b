/** The entry point of all benchmarks except those of JMH. */
@NullMarked
package io.lograft.bench.runner;

import org.jspecify.annotations.NullMarked;
