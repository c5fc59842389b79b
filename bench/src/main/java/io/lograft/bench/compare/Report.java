package io.lograft.bench.compare;

import io.lograft.bench.results.Value;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Renders one cell in Markdown: every figure's median and range, the ratios between competitors, and the caveats. */
@NullMarked
final class Report {
    private Report() {}

    static String of(Cell cell, List<Summary> all) {
        List<Summary> competitors =
                all.stream().filter(summary -> !DiskLimit.isVariant(summary)).toList();
        List<Summary> measured = competitors.stream()
                .filter(summary -> !summary.rounds().isEmpty())
                .toList();
        List<Figure> figures = Arrays.stream(Figure.values())
                .filter(figure -> measured.stream().allMatch(summary -> summary.has(figure)))
                .toList();
        StringBuilder out = new StringBuilder("\n");
        if (!measured.isEmpty()) {
            out.append(table(cell, measured, figures));
        }
        if (cell.load() != Cell.Load.PUBLISH) {
            out.append("producer settings: ").append(cell.settings()).append('\n');
        }
        for (Summary summary : competitors) {
            out.append(summary.competitor() + ": " + summary.rounds().size() + " rounds after "
                    + summary.warmUpSeconds() + " s of warm-up\n");
            summary.caveats().forEach(caveat -> out.append("  ").append(caveat).append('\n'));
        }
        all.stream()
                .filter(DiskLimit::isVariant)
                .forEach(disk -> out.append(
                        disk.competitor() + ": " + disk.withSpread(Figure.MIB) + " MiB/s for each of three writers"
                                + (disk.has(Figure.NODE_CPU)
                                        ? ", " + disk.withSpread(Figure.NODE_CPU) + " CPU s/GiB\n"
                                        : "\n")));
        return out.toString();
    }

    private static String table(Cell cell, List<Summary> summaries, List<Figure> figures) {
        StringBuilder out = new StringBuilder(row(cell.toString(), figures, Figure::title));
        out.append("|---".repeat(figures.size() + 1)).append("|\n");
        summaries.forEach(summary -> out.append(row(summary.competitor(), figures, summary::withSpread)));
        for (int i = 0; i < summaries.size(); i++) {
            Summary one = summaries.get(i);
            for (Summary other : summaries.subList(i + 1, summaries.size())) {
                boolean kafkaFirst = isKafka(one) && !isKafka(other);
                out.append(kafkaFirst ? ratios(other, one, figures) : ratios(one, other, figures));
            }
        }
        return out.toString();
    }

    private static boolean isKafka(Summary summary) {
        return summary.competitor().startsWith(Competitor.KAFKA.toString());
    }

    private static String ratios(Summary one, Summary other, List<Figure> figures) {
        return row(
                one.competitor() + " : " + other.competitor(),
                figures,
                figure -> other.median(figure) == 0 ? "–" : Value.format(one.median(figure) / other.median(figure)));
    }

    private static String row(String name, List<Figure> figures, Function<Figure, String> content) {
        return figures.stream().map(content).collect(Collectors.joining(" | ", "| " + name + " | ", " |\n"));
    }
}
