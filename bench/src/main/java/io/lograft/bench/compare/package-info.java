/** Two clusters under the same load, in paired slices: the commands {@code bench/compare} and {@code bench/scale}. */
package io.lograft.bench.compare;
