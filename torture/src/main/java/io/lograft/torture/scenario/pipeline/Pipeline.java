package io.lograft.torture.scenario.pipeline;

import io.lograft.service.command.CommandFailure;
import io.lograft.service.connect.ConnectClient;
import io.lograft.service.sql.SqlClient;
import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.torture.cluster.ServiceProcess;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A file, a source connector, the topic {@link #LINES}, a persistent query, the topic {@link #COPIED}, a sink connector and another file. Both
 * topics must have each line exactly once, and the last file at least once. Used by one thread.
 */
public final class Pipeline implements AutoCloseable {
    public static final String LINES = "lines";
    public static final String COPIED = "copied";

    private static final int PARTITIONS = 3;
    private static final long LIMIT_MS = 300_000;
    private static final long POLL_MS = 500;
    private static final String STRINGS = "org.apache.kafka.connect.storage.StringConverter";

    /** How the query writes its results. */
    public enum Format {
        JSON,
        AVRO_SR
    }

    private final Bench bench;
    private final Format format;
    private final Path input;
    private final Path output;
    private final ServiceProcess worker;
    private final ServiceProcess sql;
    private final NumberedLines lines;

    public Pipeline(Bench bench, Format format) throws IOException {
        this.bench = bench;
        this.format = format;
        Path directory = bench.directory();
        this.input = directory.resolve("input.txt");
        this.output = Files.createFile(directory.resolve("output.txt"));
        // The offsets of a local cluster's services, which no node uses.
        int basePort = bench.settings().basePort();
        this.worker = new ServiceProcess(
                bench.cluster(), List.of("connect", "worker"), basePort + 4, directory.resolve("connect"), List.of());
        this.sql = new ServiceProcess(
                bench.cluster(),
                List.of("sql", "server"),
                basePort + 5,
                directory.resolve("sql"),
                List.of("state.dir=" + directory.resolve("sql/state")));
        this.lines = new NumberedLines(input);
    }

    public ServiceProcess worker() {
        return worker;
    }

    public ServiceProcess sql() {
        return sql;
    }

    /** Starts the services from this distribution, and creates the query and the connectors. */
    public void start(NodeCommand command) throws Exception {
        startServices(command, List.of(worker, sql));
        var unused = new SqlClient(sql.url(), bench.cluster().admin().security())
                .rows("CREATE STREAM " + LINES + " (n INT) WITH (partitions = " + PARTITIONS
                        + "); SET 'auto.offset.reset' = 'earliest';" + " CREATE STREAM " + COPIED
                        + " WITH (value_format = '" + format + "') AS SELECT n FROM " + LINES + ";");
        connect()
                .create(
                        "source",
                        Map.of(
                                "connector.class",
                                "FileStreamSource",
                                "file",
                                input.toString(),
                                "topic",
                                LINES,
                                "key.converter",
                                STRINGS,
                                "value.converter",
                                STRINGS),
                        "RUNNING");
        connect()
                .create(
                        "sink",
                        Map.of(
                                "connector.class",
                                "FileStreamSink",
                                "file",
                                output.toString(),
                                "topics",
                                COPIED,
                                "key.converter",
                                STRINGS,
                                "value.converter",
                                format == Format.JSON ? STRINGS : "AvroRegistryConverter"),
                        "RUNNING");
        awaitProgress();
    }

    private ConnectClient connect() throws CommandFailure {
        return new ConnectClient(worker.url(), bench.cluster().admin().security());
    }

    /** Ends these services, and starts them from this distribution. */
    public void restart(NodeCommand command, boolean gracefully, List<ServiceProcess> services) throws Exception {
        for (ServiceProcess service : services) {
            service.end(gracefully);
        }
        startServices(command, services);
    }

    private void startServices(NodeCommand command, List<ServiceProcess> services) throws Exception {
        for (ServiceProcess service : services) {
            service.start(command);
        }
        for (ServiceProcess service : services) {
            bench.await().until(service.url() + " is ready", LIMIT_MS, service::blocker);
        }
    }

    /** Waits until all lines that are written by now have reached the last file; returns how many ms that took. */
    public long awaitProgress() throws Exception {
        int count = lines.written();
        long startMs = bench.nowMs();
        for (int missing = 0; missing < count; missing = NumberedLines.firstMissing(Files.readString(output))) {
            if (bench.nowMs() - startMs > LIMIT_MS) {
                throw new NotInTimeException("line " + missing + " has not reached the sink's file within " + LIMIT_MS
                        + " ms: "
                        + connect().statuses() + ", "
                        + new SqlClient(sql.url(), bench.cluster().admin().security()).rows("SHOW QUERIES"));
            }
            bench.await().pass(POLL_MS);
        }
        return bench.nowMs() - startMs;
    }

    /** Stops writing, and checks the file and both topics. */
    public void finish(Report report) throws Exception {
        report.figure("lines through the connectors and the query", lines.stop());
        awaitProgress();
        anomaly(bench.cluster()).ifPresent(report::violated);
    }

    /** What is wrong with the topics in this cluster, after {@link #finish}. */
    public Optional<String> anomaly(LocalCluster cluster) throws IOException {
        for (String topic : List.of(LINES, COPIED)) {
            List<String> consume = new ArrayList<>(List.of(
                    "consume", topic, "--from-beginning", "--exit-at-end", "--isolation-level", "read_committed"));
            if (format == Format.AVRO_SR) {
                consume.add("--decode");
            }
            Optional<String> found = NumberedLines.anomaly(
                    cluster.commandLine(bench.settings().command()).run(consume), lines.written());
            if (found.isPresent()) {
                return Optional.of("topic " + topic + " at " + cluster.bootstrapServers() + ": " + found.get());
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        lines.close();
        worker.close();
        sql.close();
    }
}
