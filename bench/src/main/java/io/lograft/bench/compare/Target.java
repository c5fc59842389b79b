package io.lograft.bench.compare;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A row of the published table.
 *
 * @param goal null for a row that only informs
 */
@NullMarked
record Target(
        String label, String cell, Figure figure, @Nullable Goal goal) {
    /** Lograft's columns, each of which is compared with Kafka's. */
    static final List<Competitor> LOGRAFT = List.of(Competitor.LOGRAFT_KAFKA_CLIENT, Competitor.LOGRAFT);

    /** A rate that reaches this share of the disk's limit meets its target, whatever Kafka's rate is. */
    private static final double DISK_SHARE = 0.9;

    private static final String SCALE = ScaleMain.cell(10_000);

    static final List<Target> ALL = List.of(
            target("Produce 1 KiB", Cell.PRODUCE_1K, Figure.MIB_WITH_WRITE_BACK, 2, 3),
            information("Produce 1 KiB, before write-back", Cell.PRODUCE_1K, Figure.MIB),
            information("Produce 1 KiB with retention", Cell.RETENTION, Figure.MIB_WITH_WRITE_BACK),
            information("Produce 1 KiB with retention", Cell.RETENTION, Figure.NODE_CPU),
            target("Produce 100 B", Cell.PRODUCE_100B, Figure.MIB_WITH_WRITE_BACK, 1.5, 3),
            information("Produce 100 B, before write-back", Cell.PRODUCE_100B, Figure.MIB),
            target("50 keyed producers, 300 partitions", Cell.KEYED_50, Figure.MIB_WITH_WRITE_BACK, 2.5, 4),
            information("50 keyed producers, before write-back", Cell.KEYED_50, Figure.MIB),
            information("50 keyed producers at 1,000/s", Cell.KEYED_50_PACED, Figure.P99),
            information("Produce JSON with zstd", Cell.ZSTD_JSON, Figure.MIB_WITH_WRITE_BACK),
            information("Publish from a plain stub", Cell.PUBLISH, Figure.MIB_WITH_WRITE_BACK),
            target("Produce 1 KiB", Cell.PRODUCE_1K, Figure.NODE_CPU, 0.4, 0.25),
            information("Produce 1 KiB, with client and write-back", Cell.PRODUCE_1K, Figure.SYSTEM_CPU),
            target("Produce to consume at 1,000/s", Cell.END_TO_END, Figure.P50, 1, 1 / 2.0),
            target("Produce to consume at 1,000/s", Cell.END_TO_END, Figure.P99, 0.5, 0.2),
            target("Produce to consume at 1,000/s", Cell.END_TO_END, Figure.P999, 0.5, 0.2),
            target("Catch-up read", Cell.CATCH_UP, Figure.MIB, 1, 1.5),
            target("Catch-up read", Cell.CATCH_UP, Figure.NODE_CPU, 1, 0.5),
            target("100 tailing consumers", Cell.TAIL_100, Figure.MIB, 1.2, 2),
            information("100 tailing consumers", Cell.TAIL_100, Figure.NODE_CPU),
            target("A queue with 1 worker", Cell.QUEUE_1, Figure.RECORDS, 1.5, 3),
            target("A queue with 100 workers", Cell.QUEUE_100, Figure.RECORDS, 1.5, 3),
            target("Produce during a cold read", Cell.COLD_READ, Figure.P99, 0.8, 0.25),
            target("The paced cold read", Cell.COLD_READ, Figure.COLD_READ, 0.95, 1),
            target("Equal load and heap limit", Cell.RSS, Figure.RSS, 0.8, 0.5),
            new Target("10,000 partitions, one record each", SCALE, Figure.CREATION, new Goal(1 / 4.0, 1 / 10.0)),
            new Target("10,000 partitions, kill -9", SCALE, Figure.GAP, new Goal(1 / 20.0, 1 / 50.0)));

    /** Ratios of Lograft's median to Kafka's. */
    record Goal(double must, double aim) {
        /** The factor by which a ratio is better than Kafka. */
        double advantage(double ratio) {
            return aim > must ? ratio : 1 / ratio;
        }

        boolean reaches(double ratio, double bound) {
            return advantage(ratio) >= advantage(bound);
        }
    }

    private static Target target(String label, Cell cell, Figure figure, double must, double aim) {
        return new Target(label, cell.toString(), figure, new Goal(must, aim));
    }

    private static Target information(String label, Cell cell, Figure figure) {
        return new Target(label, cell.toString(), figure, null);
    }

    String title() {
        return label + ": " + figure.title();
    }

    Optional<Summary> summary(Results results, Competitor competitor) {
        return results.find(cell, competitor, figure);
    }

    Optional<Double> ratio(Results results, Competitor competitor) {
        return summary(results, Competitor.KAFKA)
                .map(kafka -> kafka.median(figure))
                .filter(kafka -> kafka > 0)
                .flatMap(kafka -> summary(results, competitor).map(own -> own.median(figure) / kafka));
    }

    /** The disk's limit, if it bounds this row. */
    Optional<Summary> diskLimit(Results results) {
        return figure == Figure.MIB_WITH_WRITE_BACK ? results.diskLimit(cell) : Optional.empty();
    }

    /** The competitor's ratio to Kafka and whether it meets the goal; empty if either was not measured. */
    Optional<String> verdict(Results results, Competitor competitor) {
        return ratio(results, competitor)
                .map(ratio -> Figure.format(ratio)
                        + (goal == null
                                ? ""
                                : ", "
                                        + judge(
                                                goal,
                                                ratio,
                                                summary(results, competitor).orElseThrow(),
                                                results)));
    }

    private String judge(Goal goal, double ratio, Summary own, Results results) {
        if (figure == Figure.CREATION && !own.voided().isEmpty()) {
            return "**missed** (stalled)";
        }
        if (goal.reaches(ratio, goal.must())) {
            return goal.reaches(ratio, goal.aim()) ? "aim met" : "met";
        }
        return diskLimit(results)
                .map(disk -> own.median(figure) / disk.median(Figure.MIB))
                .map(share ->
                        (share >= DISK_SHARE ? "met" : "**missed**") + " (" + (int) (100 * share) + "% of the disk)")
                .orElse("**missed**");
    }
}
