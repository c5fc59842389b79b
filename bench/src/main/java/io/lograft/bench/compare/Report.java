package io.lograft.bench.compare;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Prints summaries as a table in Markdown: medians, and how each contestant stands to those after it. */
final class Report {
    /** A figure of a round; a ratio is the former contestant's by the latter's, whether more of it is better or less. */
    private record Column(String title, String format, ToDoubleFunction<Round> figure) {}

    private static final Column MIB_RATE =
            new Column("MiB/s", "%.1f", round -> round.figures().mibPerSecond());
    private static final Column TRANSACTION_RATE = new Column(
            "transactions/s",
            "%,.0f",
            round -> round.figures().recordsPerSecond() / TransactionLoad.RECORDS_PER_TRANSACTION);

    private static final List<Column> COLUMNS = List.of(
            new Column("records/s", "%,.0f", round -> round.figures().recordsPerSecond()),
            MIB_RATE,
            new Column("p50 ms", "%.2f", round -> round.figures().latencyMs().p50()),
            new Column("p99 ms", "%.2f", round -> round.figures().latencyMs().p99()),
            new Column("p99.9 ms", "%.2f", round -> round.figures().latencyMs().p999()),
            new Column("nodes' CPU s/GiB", "%.1f", Round::nodesCpu),
            new Column("system's CPU s/GiB", "%.1f", Round::systemCpu),
            new Column("log syncs/GiB", "%,.0f", Round::syncs),
            new Column("RSS MiB", "%.0f", Round::residentMib));

    private static final List<Column> TRANSACTION_COLUMNS = List.of(
            TRANSACTION_RATE,
            new Column("p50 ms", "%.2f", round -> round.figures().latencyMs().p50()),
            new Column("p99 ms", "%.2f", round -> round.figures().latencyMs().p99()),
            new Column("nodes' CPU ms each", "%.2f", round -> 1_000 * round.nodesCpu() * gibPerTransaction(round)),
            new Column("system's CPU ms each", "%.2f", round -> 1_000 * round.systemCpu() * gibPerTransaction(round)),
            new Column("log syncs each", "%.1f", round -> round.syncs() * gibPerTransaction(round)),
            new Column("RSS MiB", "%.0f", Round::residentMib));

    private final PrintStream out;

    Report(PrintStream out) {
        this.out = out;
    }

    void print(Cell cell, Comparison.Outcome outcome) {
        boolean transactions = cell.load() == Cell.Load.TRANSACTIONS;
        List<Column> columns = transactions ? TRANSACTION_COLUMNS : COLUMNS;
        Column rate = transactions ? TRANSACTION_RATE : MIB_RATE;
        List<Summary> summaries = outcome.summaries();
        StringBuilder title = new StringBuilder("| ").append(cell).append(" |");
        StringBuilder rule = new StringBuilder("|---|");
        for (Column column : columns) {
            title.append(' ').append(column.title()).append(" |");
            rule.append("---|");
        }
        out.println();
        out.println(title);
        out.println(rule);
        for (Summary summary : summaries) {
            row(columns, summary.contestant() + ", linger " + summary.lingerMs(), column -> median(column, summary));
        }
        for (int i = 0; i < summaries.size(); i++) {
            Summary one = summaries.get(i);
            for (Summary other : summaries.subList(i + 1, summaries.size())) {
                row(columns, one.contestant() + " : " + other.contestant(), column -> ratio(column, one, other));
            }
        }
        for (Summary summary : summaries) {
            out.printf(
                    Locale.ROOT,
                    "%s: %.1f to %.1f %s, p99 %.2f to %.2f ms in %d rounds%s%n",
                    summary.contestant(),
                    summary.least(rate.figure()),
                    summary.most(rate.figure()),
                    rate.title(),
                    summary.least(round -> round.figures().latencyMs().p99()),
                    summary.most(round -> round.figures().latencyMs().p99()),
                    summary.rounds().size(),
                    summary.voidRounds() == 0
                            ? ""
                            : "; " + summary.voidRounds() + " more with records that were not acknowledged in time");
        }
        outcome.leftOut().forEach(why -> out.println("left out, after three attempts: " + why));
        if (outcome.diskMibPerSecond() > 0) {
            out.printf(
                    Locale.ROOT,
                    "the disk, between the rounds: %.1f MiB/s for each of three who append and sync a MiB at a time%n",
                    outcome.diskMibPerSecond());
        }
        out.flush();
    }

    private static double gibPerTransaction(Round round) {
        return round.figures().gib() / round.figures().records() * TransactionLoad.RECORDS_PER_TRANSACTION;
    }

    private interface Content {
        String of(Column column);
    }

    private void row(List<Column> columns, String name, Content content) {
        StringBuilder row = new StringBuilder("| ").append(name).append(" |");
        columns.forEach(column -> row.append(' ').append(content.of(column)).append(" |"));
        out.println(row);
    }

    private static String median(Column column, Summary summary) {
        return String.format(Locale.ROOT, column.format(), summary.median(column.figure()));
    }

    private static String ratio(Column column, Summary one, Summary other) {
        double divisor = other.median(column.figure());
        return divisor == 0 ? "–" : String.format(Locale.ROOT, "%.2f", one.median(column.figure()) / divisor);
    }
}
