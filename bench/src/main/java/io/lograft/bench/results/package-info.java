/** The one format in which benchmarks and fault reports are saved. It uses no other package of this module. */
@NullMarked
package io.lograft.bench.results;

import org.jspecify.annotations.NullMarked;
