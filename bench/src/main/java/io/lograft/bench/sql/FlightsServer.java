package io.lograft.bench.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.service.command.CommandFailure;
import io.lograft.service.sql.SqlClient;
import io.lograft.testkit.ChildProcess;
import io.lograft.testkit.FreePorts;
import io.lograft.testkit.cluster.NodeCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A SQL server with a 1 GB heap, and a topic of flights with three replicas. */
final class FlightsServer implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final String AGGREGATION =
            "SELECT origin, COUNT(*) AS n, SUM(distance) AS miles FROM flights GROUP BY origin";

    final SqlClient client;

    private final String servers;
    private final Admin admin;
    private final Path log;
    private final ChildProcess process;
    private long records;
    private int runs;

    FlightsServer(Path directory, Path distribution, String servers) throws IOException, CommandFailure {
        this.servers = servers;
        admin = Admin.create(Map.of("bootstrap.servers", servers));
        log = Files.createDirectories(directory).resolve("log");
        int port = FreePorts.one();
        client = new SqlClient("127.0.0.1:" + port);
        List<String> arguments = List.of(
                "sql",
                "server",
                "--bootstrap-server=" + servers,
                "--port=" + port,
                "--set=state.dir=" + directory.toAbsolutePath());
        process = new ChildProcess(
                NodeCommand.ofDistribution(distribution).withHeap("-Xmx1g").other(arguments), log);
    }

    void load(List<String> lines, int copies) throws Exception {
        process.await(POLL, () -> Files.readString(log).contains("the SQL server listens on"));
        client.rows("""
        CREATE STREAM declared (date STRING, delay BIGINT, distance BIGINT, origin STRING, destination STRING)
            WITH (kafka_topic='flights', partitions=6, replicas=3);
        SET 'auto.offset.reset' = 'earliest'""");
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "batch.size", 65_536),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int copy = 0; copy < copies; copy++) {
                var sent = lines.stream()
                        .map(line -> producer.send(new ProducerRecord<>("flights", line.getBytes(UTF_8))))
                        .toList();
                for (var future : sent) {
                    future.get();
                }
            }
        }
        records = (long) lines.size() * copies;
    }

    /**
     * Aggregates the whole topic exactly once into a new table, and returns records per second from the job's submission until all are
     * committed.
     */
    double aggregate() throws Exception {
        runs++;
        String table = lastTable();
        client.rows("CREATE TABLE " + table + " WITH (replicas=3) AS " + AGGREGATION);
        long startedNs = System.nanoTime();
        // Each record gives one update. Reading them would take CPU time from the job; their offsets are nearly free.
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        IntStream.range(0, 6).forEach(partition -> ends.put(new TopicPartition(table, partition), OffsetSpec.latest()));
        process.await(
                POLL,
                () ->
                        admin
                                        .listOffsets(ends, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                                        .all()
                                        .get()
                                        .values()
                                        .stream()
                                        .mapToLong(end -> end.offset())
                                        .sum()
                                >= records);
        double rate = records * 1e9 / (System.nanoTime() - startedNs);
        process.await(
                POLL,
                () -> client.rows("SELECT SUM(n) AS n FROM " + table)
                        .get(0)
                        .get("n")
                        .toString()
                        .equals(Long.toString(records)));
        client.rows("TERMINATE ALL");
        return rate;
    }

    String lastTable() {
        return "totals_" + runs;
    }

    long records() {
        return records;
    }

    long residentMiB() throws IOException {
        return Files.readAllLines(
                        Path.of("/proc", Long.toString(process.handle().pid()), "status"))
                .stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
                .sum();
    }

    @Override
    public void close() {
        admin.close();
        process.close();
    }
}
