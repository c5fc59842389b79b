package io.lograft.bench.sql;

import io.lograft.bench.ReportCommand;
import io.lograft.bench.compare.LograftCluster;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.sql.SqlClient;
import io.lograft.testkit.Commands;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.kafka.KafkaCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench/sql}: an aggregation in alternating rounds, then the latencies of the warm server on Lograft. */
@Command(description = "Compare a SQL aggregation on Lograft and on Kafka, and measure query latency.")
public final class SqlCommand extends ReportCommand {
    private static final List<String> SIDES = List.of("on Lograft", "on Kafka");
    private static final int PULLS = 4_000;
    private static final int FIRST_ROWS = 50;

    @Option(names = "--copies", description = "Copies of testdata/flights.jsonl in the topic.")
    private int copies = 300;

    @Option(names = "--rounds", description = "Measured rounds per side.")
    private int rounds = 3;

    @Option(names = "--warm-up", description = "Rounds per side before measuring.")
    private int warmUp = 1;

    @Override
    protected int run(Path work) throws Exception {
        List<String> lines = Files.readAllLines(Path.of("testdata/flights.jsonl"));
        try (LograftCluster lograft = new LograftCluster(work.resolve("lograft"), distribution());
                LocalCluster kafka = KafkaCluster.start(
                        work.resolve("kafka"), 3, kafkaAsShipped(), Map.of("transaction.max.timeout.ms", "3600000"))) {
            try (FlightsServer ours =
                            new FlightsServer(work.resolve("on-lograft"), distribution(), lograft.bootstrapServers());
                    FlightsServer theirs =
                            new FlightsServer(work.resolve("on-kafka"), distribution(), kafka.bootstrapServers())) {
                ours.load(lines, copies);
                theirs.load(lines, copies);
                compare(ours, theirs);
                latencies(ours);
            }
        }
        results.save("sql");
        return 0;
    }

    private void compare(FlightsServer ours, FlightsServer theirs) throws Exception {
        double[][] rates = new double[SIDES.size()][rounds];
        for (int round = -warmUp; round < rounds; round++) {
            for (int turn = 0; turn < SIDES.size(); turn++) {
                int side = Math.floorMod(round + turn, SIDES.size());
                FlightsServer server = side == 0 ? ours : theirs;
                // One system must not pay for the other's dirty pages.
                Commands.sync();
                double rate = server.aggregate();
                print(
                        "%-7s %-10s %,9.0f records/s for %.0f s",
                        round < 0 ? "warm-up" : "round " + (round + 1), SIDES.get(side), rate, server.records() / rate);
                if (round >= 0) {
                    rates[side][round] = rate;
                    results.add(SIDES.get(side) + ": records/s", rate);
                }
            }
        }
        for (int side = 0; side < SIDES.size(); side++) {
            double median = percentile(rates[side], 0.5);
            print(
                    "median  %-10s %,9.0f records/s, Lograft's ratio %.2f",
                    SIDES.get(side), median, percentile(rates[0], 0.5) / median);
        }
    }

    private void latencies(FlightsServer server) throws CommandFailure, IOException {
        SqlClient client = server.client;
        List<String> keys = client.rows("SELECT origin FROM " + server.lastTable()).stream()
                .map(row -> row.get("origin").asText())
                .toList();
        IntFunction<String> pull =
                i -> "SELECT * FROM " + server.lastTable() + " WHERE origin = '" + keys.get(i % keys.size()) + "'";
        measure("pull query", client, PULLS, pull);
        measure("first row, bounded", client, FIRST_ROWS, i -> "SELECT * FROM flights WHERE delay > " + i + " LIMIT 1");
        measure(
                "first row, push",
                client,
                FIRST_ROWS,
                i -> "SELECT origin, COUNT(*) + " + i + " FROM flights GROUP BY origin EMIT CHANGES LIMIT 1");
        results.add("peak RSS, MiB", (double) server.residentMiB());
        print("peak RSS of the server on Lograft: %d MiB", server.residentMiB());
    }

    /** From the request to the first row, after as many requests for warming up. */
    private void measure(String label, SqlClient client, int count, IntFunction<String> query) throws CommandFailure {
        double[] millis = new double[count];
        for (int i = 0; i < 2 * count; i++) {
            List<Long> arrivalsNs = new ArrayList<>();
            long startedNs = System.nanoTime();
            var failure = client.run(query.apply(i), (row, deleted) -> arrivalsNs.add(System.nanoTime()));
            if (failure.isPresent() || arrivalsNs.size() != 1) {
                throw new IllegalStateException(query.apply(i) + " gave " + arrivalsNs.size() + " rows: " + failure);
            }
            millis[i % count] = (arrivalsNs.get(0) - startedNs) / 1e6;
        }
        results.add(label + ": p50 ms", percentile(millis, 0.5));
        results.add(label + ": p99 ms", percentile(millis, 0.99));
        print(
                "%-19s p50 %7.2f ms, p99 %7.2f ms, worst %7.2f ms of %d",
                label, percentile(millis, 0.5), percentile(millis, 0.99), percentile(millis, 1), count);
    }

    private static double percentile(double[] values, double fraction) {
        return Arrays.stream(values).sorted().toArray()[(int) Math.ceil(fraction * values.length) - 1];
    }
}
