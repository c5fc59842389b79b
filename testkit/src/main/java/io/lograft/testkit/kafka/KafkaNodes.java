package io.lograft.testkit.kafka;

import io.lograft.base.Address;
import io.lograft.testkit.Commands;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeKind;
import io.lograft.testkit.cluster.NodeProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Kafka's nodes, each in the place of one of Lograft's: at its addresses, with its directories. */
@NullMarked
public final class KafkaNodes implements NodeKind {
    private static final int CONNECT_MS = 1_000;

    private final KafkaJava java;
    private final Map<String, String> options;
    private final String clusterId = Uuid.randomUuid().toString();

    public KafkaNodes(KafkaJava java, Map<String, String> options) {
        this.java = java;
        this.options = options;
    }

    @Override
    public NodeCommand command() {
        return new NodeCommand(java.serverCommand());
    }

    @Override
    public void prepare(NodeProcess node, Map<String, String> settings) throws IOException {
        Files.write(node.configFile(), settings(node, Objects.requireNonNull(settings.get("quorum.voters"))));
        Commands.run(java.command(
                List.of(),
                List.of(
                        "kafka.tools.StorageTool",
                        "format",
                        "-t",
                        clusterId,
                        "-c",
                        node.configFile().toString())));
        sync(logs(node));
    }

    private static Path logs(NodeProcess node) {
        return node.dataDirectory().resolve("logs");
    }

    /** Kafka does not sync what it formats. Nodes are formatted long before anything happens to them, so it is on the disk then. */
    private static void sync(Path formatted) throws IOException {
        List<Path> files;
        try (Stream<Path> walk = Files.walk(formatted)) {
            files = walk.toList();
        }
        for (Path file : files) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }

    private List<String> settings(NodeProcess node, String voters) {
        int size = voters.split(",", -1).length;
        Map<String, String> all = new TreeMap<>(Map.of(
                "offsets.topic.replication.factor",
                Integer.toString(Math.min(3, size)),
                "transaction.state.log.replication.factor",
                Integer.toString(Math.min(3, size)),
                "transaction.state.log.min.isr",
                Integer.toString(Math.min(2, size)),
                "listeners",
                "PLAINTEXT://" + node.addresses().client() + ",CONTROLLER://"
                        + node.addresses().raft(),
                "advertised.listeners",
                "PLAINTEXT://" + node.addresses().client(),
                "controller.listener.names",
                "CONTROLLER",
                "inter.broker.listener.name",
                "PLAINTEXT"));
        all.put("process.roles", "broker,controller");
        all.put("node.id", Integer.toString(node.id()));
        all.put("controller.quorum.voters", voters);
        // One level down: Kafka refuses a directory that holds others than its own, as that of a whole disk does.
        all.put("log.dirs", logs(node).toString());
        all.putAll(options);
        List<String> lines = new ArrayList<>();
        all.forEach((name, value) -> lines.add(name + "=" + value));
        return lines;
    }

    /** It listens to clients once it has joined the cluster. */
    @Override
    public @Nullable String obstacle(NodeProcess node) {
        Address client = node.addresses().client();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(client.host(), client.port()), CONNECT_MS);
            return null;
        } catch (IOException notYet) {
            return notYet.toString();
        }
    }
}
