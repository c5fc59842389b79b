package io.lograft.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The rounds of one competitor, or of one variant of {@link DiskLimit}, in one cell.
 *
 * @param rounds empty if it never completed one
 * @param warmUpSeconds of load in this cell
 * @param settled false if the warm-up ended at its cap
 * @param voided the reason for each round that did not count
 */
@NullMarked
record Summary(
        String cell,
        String competitor,
        List<Map<Figure, Double>> rounds,
        long warmUpSeconds,
        boolean settled,
        List<String> voided) {
    Summary {
        rounds = List.copyOf(rounds);
        voided = List.copyOf(voided);
    }

    boolean has(Figure figure) {
        return sorted(figure).length > 0;
    }

    double median(Figure figure) {
        double[] sorted = sorted(figure);
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /** The median, followed by the range if there are several rounds. */
    String withSpread(Figure figure) {
        double[] sorted = sorted(figure);
        String median = Figure.format(median(figure));
        return sorted.length == 1
                ? median
                : median + " (" + Figure.format(sorted[0]) + " to " + Figure.format(sorted[sorted.length - 1]) + ")";
    }

    /** What a reader must know before trusting these rounds. */
    List<String> caveats() {
        List<String> caveats = new ArrayList<>();
        if (!settled) {
            caveats.add("not settled after " + warmUpSeconds + " s of warm-up");
        }
        voided.forEach(reason -> caveats.add("voided round: " + reason));
        return caveats;
    }

    private double[] sorted(Figure figure) {
        return rounds.stream()
                .flatMap(round -> Stream.ofNullable(round.get(figure)))
                .mapToDouble(Double::doubleValue)
                .sorted()
                .toArray();
    }
}
