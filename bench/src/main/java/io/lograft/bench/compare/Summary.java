package io.lograft.bench.compare;

import io.lograft.bench.results.Run;
import io.lograft.bench.results.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The repeated measurements of one competitor, or of one variant of {@link DiskLimit}.
 *
 * @param rounds empty if it never completed one
 * @param voided the reason for each round that did not count
 */
@NullMarked
record Summary(String competitor, List<Map<Figure, Double>> rounds, List<String> voided) {
    Summary {
        rounds = List.copyOf(rounds);
        voided = List.copyOf(voided);
    }

    boolean has(Figure figure) {
        return rounds(figure).length > 0;
    }

    /** The median and the range of a figure that it has. */
    Value value(Figure figure) {
        return Value.of(rounds(figure));
    }

    /** All that it has, by the names under which they are saved. */
    Map<String, Value> values() {
        Map<String, Value> values = new LinkedHashMap<>();
        Stream.of(Figure.values())
                .filter(this::has)
                .forEach(figure -> values.put(competitor + ": " + figure.title(), value(figure)));
        return values;
    }

    /** The summaries in the form in which they are saved. */
    static Run run(String command, List<Summary> summaries) throws IOException {
        Map<String, Value> values = new LinkedHashMap<>();
        List<String> notes = new ArrayList<>();
        for (Summary summary : summaries) {
            values.putAll(summary.values());
            summary.voided.forEach(reason -> notes.add(summary.competitor + ": voided round: " + reason));
        }
        return Run.here(command, notes, values);
    }

    private double[] rounds(Figure figure) {
        return rounds.stream()
                .flatMap(round -> Stream.ofNullable(round.get(figure)))
                .mapToDouble(Double::doubleValue)
                .toArray();
    }
}
