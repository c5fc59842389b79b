package io.lograft.torture.release;

import io.lograft.torture.release.Outcome.Status;
import io.lograft.torture.scenario.harness.Report.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Replaces the marked parts of the reliability page with tables of the results. */
final class ReliabilityPage {
    static final String FILE = "docs/results/reliability.md";

    private static final String END = "<!-- end -->";
    private static final String NONE = "–";
    private static final int NOTE_LENGTH = 160;

    private record Column<T>(String title, Function<T, String> cell) {}

    private static final Column<Result> COMMAND = new Column<>("Command", result -> command(result.step()));
    private static final Column<Result> STEP =
            new Column<>("Step", result -> code(result.step().name()));
    private static final Column<Result> RESULT = new Column<>("Result", ReliabilityPage::verdict);
    private static final Column<Result> COMMIT = new Column<>("Commit", ReliabilityPage::commit);

    private static final List<Column<Result>> SCENARIO = List.of(
            new Column<>("Row", result -> result.step().row()),
            COMMAND,
            RESULT,
            figure("Rounds", Outcome.ROUNDS),
            figure("Records", Outcome.RECORDS),
            figure("Gap p50, ms", Outcome.GAP_P50),
            figure("Worst gap, ms", Outcome.GAP_WORST),
            figure("Full ISR, ms", Outcome.FULL_ISR),
            new Column<>("Measured / limit", ReliabilityPage::limits),
            COMMIT);

    private static final List<Column<Result>> SIMULATION = List.of(
            COMMAND,
            RESULT,
            figure("Qualifying seeds", "countingSeeds"),
            figure("Events", "events"),
            figure("Faults", "faults"),
            figure("Leader changes", "leaderChanges"),
            figure("Truncations", "truncations"),
            figure("Lossy restarts", "lossyRestarts"),
            figure("ELR elections", "elrElections"),
            figure("Deduplicated retries", "deduplicatedRetries"),
            figure("Metadata snapshots", "metadataSnapshots"),
            COMMIT);

    private ReliabilityPage() {}

    static String render(String page, List<Result> results) {
        String text = replace(page, "summary", summary(results));
        for (Section section : Section.values()) {
            text = replace(text, section.label(), tables(section, in(section, results)));
        }
        return text;
    }

    private static String replace(String page, String name, String content) {
        String marker = "<!-- release-check: " + name + " -->";
        int begin = page.indexOf(marker);
        int end = page.indexOf("<!--", begin + marker.length());
        if (begin < 0 || !page.startsWith(END, end)) {
            throw new IllegalArgumentException(FILE + " needs the marker " + marker + ", followed by " + END);
        }
        return page.substring(0, begin) + marker + "\n\n" + content + "\n" + page.substring(end);
    }

    private static String summary(List<Result> results) {
        List<Column<Section>> columns = new ArrayList<>();
        columns.add(new Column<>("Section", section -> code(section.label())));
        for (Status status : Status.values()) {
            String title = status.name().charAt(0) + status.label().substring(1);
            columns.add(new Column<>(
                    title,
                    section -> number(in(section, results).stream()
                            .filter(result -> result.status() == status)
                            .count())));
        }
        List<Result> run = results.stream()
                .filter(result -> result.status() != Status.NOT_RUN)
                .toList();
        List<Column<List<Result>>> origin = List.of(
                new Column<>("Commits", all -> distinct(all, ReliabilityPage::commit)),
                new Column<>(
                        "Dates", all -> distinct(all, result -> result.origin().date())),
                new Column<>(
                        "Machines",
                        all -> distinct(all, result -> result.origin().machine())));
        return "`torture/release-check` has run " + run.size() + " of its " + results.size()
                + " steps, and recorded them in [release-check.json](release-check.json). *Missed* counts the steps\n"
                + "that had no anomaly but exceeded a time or size limit.\n\n"
                + table(columns, List.of(Section.values()))
                + (run.isEmpty() ? "" : "\n" + table(origin, List.of(run)));
    }

    private static String tables(Section section, List<Result> results) {
        return switch (section) {
            case SIMULATION -> table(SIMULATION, results);
            case CANARIES -> table(List.of(STEP, RESULT, COMMIT), results);
            case LONG_TESTS -> table(List.of(STEP, COMMAND, RESULT, COMMIT), results);
            case OVERLOAD, TRANSACTIONS -> table(SCENARIO, results) + measurements(results);
            default -> table(SCENARIO, results);
        };
    }

    /** Every figure of the reports, with a column for each step. */
    private static String measurements(List<Result> results) {
        List<String> names = results.stream()
                .flatMap(result -> result.outcome().figures().keySet().stream())
                .distinct()
                .toList();
        List<Column<String>> columns = new ArrayList<>();
        columns.add(new Column<>("Measurement", ReliabilityPage::plain));
        results.forEach(result -> columns.add(new Column<>(command(result.step()), name -> value(result, name))));
        return names.isEmpty() ? "" : "\n" + table(columns, names);
    }

    /** Leaves out columns that are empty in every row. */
    private static <T> String table(List<Column<T>> all, List<T> rows) {
        List<Column<T>> columns = all.stream()
                .filter(column -> rows.stream().map(column.cell()).anyMatch(cell -> !cell.isEmpty()))
                .toList();
        StringBuilder text = new StringBuilder(line(columns.stream().map(Column::title)));
        text.append("|---".repeat(columns.size())).append("|\n");
        rows.forEach(row ->
                text.append(line(columns.stream().map(column -> column.cell().apply(row)))));
        return text.toString();
    }

    private static String line(Stream<String> cells) {
        return cells.map(cell -> cell.isEmpty() ? NONE : cell).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static String verdict(Result result) {
        boolean bad = result.status() == Status.FAILED || result.status() == Status.MISSED;
        String label = result.status().label();
        List<String> notes = result.outcome().notes();
        return (bad ? "**" + label + "**" : label)
                + (notes.isEmpty() ? "" : ": " + plain(notes.get(0)))
                + (result.earlierFailures() == 0 ? "" : "; **earlier failures: " + result.earlierFailures() + "**");
    }

    private static String limits(Result result) {
        return result.outcome().limits().stream().map(ReliabilityPage::limit).collect(Collectors.joining("; "));
    }

    private static String limit(Limit limit) {
        return plain(limit.what()) + ": " + number(limit.value()) + " / " + number(limit.limit())
                + (limit.missed() ? " **missed**" : "");
    }

    private static String command(Step step) {
        return code(step.command().stream()
                .map(word -> word.contains(" ") ? "'" + word + "'" : word)
                .collect(Collectors.joining(" ")));
    }

    private static String commit(Result result) {
        return result.status() == Status.NOT_RUN ? "" : result.origin().commit().substring(0, 8);
    }

    private static Column<Result> figure(String title, String name) {
        return new Column<>(title, result -> value(result, name));
    }

    private static String value(Result result, String figure) {
        Long value = result.outcome().figures().get(figure);
        return value == null ? "" : number(value);
    }

    private static List<Result> in(Section section, List<Result> results) {
        return results.stream()
                .filter(result -> result.step().section() == section)
                .toList();
    }

    private static String distinct(List<Result> results, Function<Result, String> field) {
        return results.stream().map(field).distinct().sorted().collect(Collectors.joining("; "));
    }

    /** The start of a message, without the characters that Markdown would interpret. */
    private static String plain(String message) {
        String line = message.lines().findFirst().orElse("").replaceAll("[|`*<>\\[\\]]", " ");
        return line.length() <= NOTE_LENGTH ? line : line.substring(0, NOTE_LENGTH) + "…";
    }

    private static String code(String text) {
        return "`" + text + "`";
    }

    private static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }
}
