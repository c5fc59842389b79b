package io.lograft.bench.compare;

import io.lograft.bench.results.Run;
import io.lograft.bench.results.Value;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The result of one comparison, in Markdown and in the form in which it is saved.
 *
 * @param subject the side that is the numerator of the ratios, and that started first in the first block
 * @param disk the variants of {@link DiskLimit}, if it was measured
 */
@NullMarked
record Report(Cell cell, Side subject, Side peer, List<Summary> disk, List<String> notes) {
    private static final String NONE = "–";

    String markdown() {
        StringBuilder out = new StringBuilder("\n");
        out.append(header(
                cell.toString(),
                subject.name(),
                peer.name(),
                "ratio (95% interval)",
                startedFirst(0),
                startedFirst(1)));
        for (Figure figure : Figure.values()) {
            if (subject.summary().has(figure) || peer.summary().has(figure)) {
                Optional<Ratio> ratio = subject.ratioTo(peer, figure);
                out.append(row(
                        figure.title(),
                        spread(subject.summary(), figure),
                        spread(peer.summary(), figure),
                        ratio.map(known -> known.value().withRange()).orElse(NONE),
                        ratio.map(known -> Value.format(known.blocks().get(0))).orElse(NONE),
                        ratio.map(known -> Value.format(known.blocks().get(1))).orElse(NONE)));
            }
        }
        for (Side side : List.of(subject, peer)) {
            if (side.busiestThreads().isEmpty()) {
                continue;
            }
            out.append('\n').append(header("threads of " + side.name(), "the busiest, CPU s/GiB", "all, on all nodes"));
            side.busiestThreads()
                    .forEach(pool -> out.append(row(
                            pool.getKey(),
                            Value.format(pool.getValue().busiest()),
                            Value.format(pool.getValue().all()))));
        }
        if (!disk.isEmpty()) {
            out.append('\n').append(header("each of three writers", "MiB/s", "CPU s/GiB"));
            disk.forEach(variant -> out.append(
                    row(variant.competitor(), spread(variant, Figure.MIB), spread(variant, Figure.NODE_CPU))));
        }
        out.append('\n');
        notes.forEach(note -> out.append(note).append('\n'));
        return out.toString();
    }

    Run run(String command) throws IOException {
        Map<String, Value> values = new LinkedHashMap<>();
        for (Figure figure : Figure.values()) {
            subject.ratioTo(peer, figure).ifPresent(ratio -> {
                values.put("ratio: " + figure.title(), ratio.value());
                for (int block = 0; block < Schedule.BLOCKS; block++) {
                    values.put(
                            "ratio, " + startedFirst(block) + ": " + figure.title(),
                            Value.of(ratio.blocks().get(block)));
                }
            });
        }
        for (Side side : List.of(subject, peer)) {
            values.putAll(side.summary().values());
            side.busiestThreads()
                    .forEach(pool -> values.put(
                            side.name() + ": busiest thread " + pool.getKey() + ", CPU s/GiB",
                            Value.of(pool.getValue().busiest())));
        }
        disk.forEach(variant -> values.putAll(variant.values()));
        return Run.here(command, notes, values);
    }

    private String startedFirst(int block) {
        return Schedule.order(List.of(subject, peer), block, 0).get(0).name() + " started first";
    }

    private static String spread(Summary summary, Figure figure) {
        return summary.has(figure) ? summary.value(figure).withRange() : NONE;
    }

    private static String header(String... titles) {
        return row(titles) + "|---".repeat(titles.length) + "|\n";
    }

    private static String row(String... columns) {
        return "| " + String.join(" | ", columns) + " |\n";
    }
}
