package io.lograft.bench.compare;

import io.lograft.bench.compare.ThreadTimes.Pool;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The slices of one side of a comparison, by block. The other side's slice at the same position completes a pair. */
@NullMarked
record Side(String name, List<List<Slice>> blocks) {
    private static final int POOLS_SHOWN = 8;

    Summary summary() {
        return new Summary(name, slices().stream().map(Slice::figures).toList(), List.of());
    }

    /** This side's figure divided by the other's. Empty if a slice lacks the figure, or has measured zero. */
    Optional<Ratio> ratioTo(Side other, Figure figure) {
        return Ratio.of(IntStream.range(0, blocks.size())
                .mapToObj(block -> IntStream.range(0, blocks.get(block).size())
                        .mapToDouble(pair -> measured(figure, block, pair) / other.measured(figure, block, pair))
                        .toArray())
                .toList());
    }

    private double measured(Figure figure, int block, int pair) {
        return blocks.get(block).get(pair).figures().getOrDefault(figure, Double.NaN);
    }

    /** The pools with the busiest threads, in descending order, each with its mean over the slices. */
    List<Map.Entry<String, Pool>> busiestThreads() {
        List<Slice> slices = slices();
        Map<String, Pool> means = new TreeMap<>();
        for (Slice slice : slices) {
            slice.threads()
                    .forEach((pool, cost) -> means.merge(
                            pool,
                            new Pool(cost.busiest() / slices.size(), cost.all() / slices.size()),
                            (one, other) -> new Pool(one.busiest() + other.busiest(), one.all() + other.all())));
        }
        return means.entrySet().stream()
                .sorted(Comparator.comparingDouble(pool -> -pool.getValue().busiest()))
                .limit(POOLS_SHOWN)
                .toList();
    }

    private List<Slice> slices() {
        return blocks.stream().flatMap(List::stream).toList();
    }
}
