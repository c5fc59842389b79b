package io.lograft.bench.compare;

import io.lograft.bench.results.Run;
import io.lograft.bench.results.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
        return rounds(figure).length > 0;
    }

    double median(Figure figure) {
        return Objects.requireNonNull(Value.of(rounds(figure)).value());
    }

    String withSpread(Figure figure) {
        return Value.of(rounds(figure)).withRange();
    }

    /** The summaries of one cell, in the form in which they are saved. */
    static Run run(String command, List<Summary> summaries) throws IOException {
        Map<String, Value> values = new LinkedHashMap<>();
        List<String> notes = new ArrayList<>();
        for (Summary summary : summaries) {
            String subject = summary.competitor + ": ";
            Stream.of(Figure.values())
                    .filter(summary::has)
                    .forEach(figure -> values.put(subject + figure.title(), Value.of(summary.rounds(figure))));
            summary.caveats().forEach(caveat -> notes.add(subject + caveat));
        }
        return Run.here(command, notes, values);
    }

    /** What a reader must know before trusting these rounds. */
    List<String> caveats() {
        List<String> caveats = new ArrayList<>();
        if (!settled) {
            caveats.add(Run.NOT_SETTLED + " after " + warmUpSeconds + " s of warm-up");
        }
        voided.forEach(reason -> caveats.add("voided round: " + reason));
        return caveats;
    }

    private double[] rounds(Figure figure) {
        return rounds.stream()
                .flatMap(round -> Stream.ofNullable(round.get(figure)))
                .mapToDouble(Double::doubleValue)
                .toArray();
    }
}
