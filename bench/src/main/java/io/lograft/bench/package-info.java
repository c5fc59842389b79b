/**
 * What all benchmarks share, and the microbenchmarks of the hot paths, which {@code bench/micro} runs.
 */
package io.lograft.bench;
