/** The benchmark of tiered storage. */
@NullMarked
package io.lograft.bench.tier;

import org.jspecify.annotations.NullMarked;
