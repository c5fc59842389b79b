package io.lograft.bench.compare;

import org.jspecify.annotations.NullMarked;

/**
 * How long a cell runs.
 *
 * @param warmUpMs the least warm-up of each competitor, counted over all cells that share its cluster
 * @param extensionMs how much longer a competitor may warm up in each cell until it has settled
 */
@NullMarked
record Pace(int rounds, long warmUpMs, long extensionMs, long roundMs) {}
