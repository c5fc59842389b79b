package io.lograft.bench.kafka;

import io.lograft.bench.tls.ClientAccess;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Uuid;

/**
 * Kafka nodes 1 to N on free loopback ports, in KRaft's combined mode and with Kafka's own defaults. Whatever happens, what was
 * started is ended: by {@link #close}, or when this process ends.
 *
 * <pre>{@code
 * KafkaJava java = new KafkaJava(Path.of("bench/kafka/target/lib"), KafkaJava.AS_SHIPPED);
 * try (KafkaCluster cluster = new KafkaCluster(directory, 3, java, Map.of())) {
 *     cluster.start();
 *     … cluster.bootstrapServers() …
 *     cluster.node(2).kill();
 * }
 * }</pre>
 */
public final class KafkaCluster implements Closeable {
    private static final int PORTS_PER_NODE = 2;
    private static final long READY_LIMIT_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int REQUEST_TIMEOUT_MS = 5_000;

    private final Path directory;
    private final List<KafkaNode> nodes = new ArrayList<>();
    private final Thread lastResort = new Thread(this::killAll, "end-of-kafka");

    /**
     * Prepares directories and configurations; starts nothing.
     *
     * @param directory an empty or absent directory of the cluster's own; whoever made it deletes it
     * @param options further options of every node, and in place of those that are set here
     */
    public KafkaCluster(Path directory, int size, KafkaJava java, Map<String, String> options) throws IOException {
        this.directory = directory;
        List<KafkaStorage> storages = new ArrayList<>();
        List<Integer> ports = freePorts(PORTS_PER_NODE * size);
        for (int i = 0; i < size; i++) {
            int clientPort = ports.get(PORTS_PER_NODE * i);
            int controllerPort = ports.get(PORTS_PER_NODE * i + 1);
            Path node = directory.resolve("node-" + (i + 1));
            storages.add(new KafkaStorage(
                    i + 1,
                    "127.0.0.1:" + clientPort,
                    "127.0.0.1:" + controllerPort,
                    node.resolve("server.properties"),
                    node.resolve("data"),
                    java));
        }
        String voters = storages.stream().map(KafkaStorage::voter).collect(Collectors.joining(","));
        String clusterId = Uuid.randomUuid().toString();
        for (KafkaStorage storage : storages) {
            storage.format(clusterId, voters, size, options);
            nodes.add(new KafkaNode(storage));
        }
        Runtime.getRuntime().addShutdownHook(lastResort);
    }

    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                ServerSocket socket = new ServerSocket();
                held.add(socket);
                socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            }
            return held.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : held) {
                socket.close();
            }
        }
    }

    public Path directory() {
        return directory;
    }

    public List<KafkaNode> nodes() {
        return List.copyOf(nodes);
    }

    /** The node with this id, from 1. */
    public KafkaNode node(int id) {
        return nodes.get(id - 1);
    }

    /** Every node's client address, as a client takes it. */
    public String bootstrapServers() {
        return nodes.stream().map(KafkaNode::clientAddress).collect(Collectors.joining(","));
    }

    /** Starts the nodes that do not run, and waits until all have joined the cluster. */
    public void start() throws IOException {
        start(Map.of());
    }

    /** As {@link #start()}, asking the nodes with these security properties. */
    public void start(Map<String, String> login) throws IOException {
        for (KafkaNode node : nodes) {
            if (!node.isAlive()) {
                node.start();
            }
        }
        long deadlineNs = System.nanoTime() + READY_LIMIT_NS;
        try (Admin admin = Admin.create(new ClientAccess(bootstrapServers(), login)
                .kafka(Map.of(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MS)))) {
            while (liveNodes(admin) < nodes.size()) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new IOException("Kafka's nodes have not found each other within "
                            + TimeUnit.NANOSECONDS.toSeconds(READY_LIMIT_NS) + " s; see their node.log");
                }
                LockSupport.parkNanos(POLL_NS);
            }
        }
    }

    private static int liveNodes(Admin admin) throws IOException {
        try {
            return admin.describeCluster().nodes().get().size();
        } catch (ExecutionException notYet) {
            return 0;
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", stop);
        }
    }

    private void killAll() {
        for (KafkaNode node : nodes) {
            if (node.isAlive()) {
                node.handle().destroyForcibly();
            }
        }
    }

    /** Ends all nodes at once, and waits until they are gone. */
    @Override
    public void close() throws IOException {
        for (KafkaNode node : nodes) {
            node.kill();
        }
        Runtime.getRuntime().removeShutdownHook(lastResort);
    }
}
