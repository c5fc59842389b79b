package io.lograft.bench.compare;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The contents of a results file. All summaries of a cell come from one run, because rates of different runs are not comparable. */
@NullMarked
record Results(Map<String, CellResult> cells) {
    static final Results EMPTY = new Results(Map.of());

    /** A cell's summaries, and the start time and command of the run that measured them. */
    record CellResult(String run, List<Summary> summaries) {}

    /** These results with one cell added or replaced. */
    Results with(String cell, String run, List<Summary> summaries) {
        Map<String, CellResult> all = new LinkedHashMap<>(cells);
        all.put(cell, new CellResult(run, List.copyOf(summaries)));
        return new Results(all);
    }

    List<Summary> summaries(String cell) {
        CellResult result = cells.get(cell);
        return result == null ? List.of() : result.summaries();
    }

    /** Empty unless the competitor has this figure in the cell. */
    Optional<Summary> find(String cell, Competitor competitor, Figure figure) {
        return summaries(cell).stream()
                .filter(summary -> summary.competitor().equals(competitor.toString()) && summary.has(figure))
                .findFirst();
    }

    /** The fio variant with the highest median in this cell. */
    Optional<Summary> diskLimit(String cell) {
        return summaries(cell).stream()
                .filter(DiskLimit::isVariant)
                .max(Comparator.comparingDouble(variant -> variant.median(Figure.MIB)));
    }
}
