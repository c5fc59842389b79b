package io.lograft.bench.connect;

import io.lograft.base.Address;
import io.lograft.service.connect.ConnectClient;
import io.lograft.testkit.ChildProcess;
import io.lograft.testkit.FreePorts;
import io.lograft.testkit.cluster.NodeCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** A worker with a 512 MB heap that copies a file through a topic with three replicas into another file. */
final class FilePipeline implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(10);

    private final Path input;
    private final Path output;
    private final Path log;
    private final Address address;
    private final ChildProcess worker;

    FilePipeline(Path directory, Path distribution, String servers, Map<String, String> settings) throws IOException {
        input = Files.createFile(Files.createDirectories(directory).resolve("in"));
        output = Files.createFile(directory.resolve("out"));
        log = directory.resolve("log");
        address = new Address("127.0.0.1", FreePorts.one());
        List<String> arguments = new ArrayList<>(List.of(
                "connect",
                "worker",
                "--bootstrap-server=" + servers,
                "--port=" + address.port(),
                "--plugin-dir=" + directory.resolve("none")));
        Map<String, String> all = new TreeMap<>(settings);
        all.put("value.converter", "org.apache.kafka.connect.storage.StringConverter");
        List.of("config", "offset", "status").forEach(store -> all.put(store + ".storage.replication.factor", "3"));
        all.forEach((key, value) -> arguments.add("--set=" + key + "=" + value));
        worker = new ChildProcess(
                NodeCommand.ofDistribution(distribution)
                        .withHeap("-Xms512m -Xmx512m")
                        .other(arguments),
                log);
    }

    void start(String servers) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            admin.createTopics(List.of(new NewTopic("lines", 1, (short) 3).configs(Map.of("min.insync.replicas", "2"))))
                    .all()
                    .get();
        }
        worker.await(POLL, () -> Files.readString(log).contains("the worker listens on"));
        ConnectClient client = new ConnectClient(address.toString());
        client.put("source", Map.of("connector.class", "FileStreamSource", "file", input.toString(), "topic", "lines"));
        client.put("sink", Map.of("connector.class", "FileStreamSink", "file", output.toString(), "topics", "lines"));
    }

    /** Appends the lines and returns their rate in bytes per second. It counts from the first output, because an idle source polls once a second. */
    double copy(byte[] lines, int times) throws Exception {
        long before = Files.size(output);
        for (int i = 0; i < times; i++) {
            Files.write(input, lines, StandardOpenOption.APPEND);
        }
        worker.await(POLL, () -> Files.size(output) > before);
        long startedNs = System.nanoTime();
        long remaining = Files.size(input) - Files.size(output);
        worker.await(POLL, () -> Files.size(output) >= Files.size(input));
        return remaining * 1e9 / (System.nanoTime() - startedNs);
    }

    void verify() throws IOException {
        long position = Files.mismatch(input, output);
        if (position >= 0) {
            throw new IOException(output + " differs from the input at byte " + position);
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
