package io.lograft.bench.compare;

import io.lograft.base.Address;
import io.lograft.client.Admin;
import io.lograft.client.PartitionDescription;
import io.lograft.testkit.Commands;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.cluster.LograftNodes;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.testkit.tls.ClusterKeys;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Three Lograft nodes as {@code lograft up} starts them; ended by {@link #close}, or when this process ends. */
public final class LograftCluster implements Closeable {
    private static final int NODES = 3;

    private static final Pattern LIVE_BYTES = Pattern.compile("Total +\\d+ +(\\d+)");
    private static final int METRICS_TIMEOUT_MS = 60_000;
    private static final Duration RESTORE_POLL = Duration.ofMillis(500);
    private static final int RESTORE_ATTEMPTS = 600;

    private final LocalCluster cluster;

    /** @param directory an absent directory of the cluster's own; whoever named it deletes it */
    public LograftCluster(Path directory, Path distribution) throws IOException {
        this(directory, distribution, null);
    }

    /** With keys, all ports use TLS and ACLs are enforced. */
    public LograftCluster(Path directory, Path distribution, @Nullable ClusterKeys keys) throws IOException {
        this(
                directory,
                NodeCommand.ofDistribution(distribution).through(List.of("env", "lograft_size=small")),
                keys,
                Map.of());
    }

    /** Nodes with the JVM options of {@code lograft server} and this heap option, instead of those of {@code lograft up}. */
    public static LograftCluster withHeap(
            String heapOption,
            Path directory,
            Path distribution,
            @Nullable ClusterKeys keys,
            Map<String, String> options)
            throws IOException {
        return new LograftCluster(
                directory, NodeCommand.ofDistribution(distribution).withHeap(heapOption), keys, options);
    }

    private LograftCluster(Path directory, NodeCommand command, @Nullable ClusterKeys keys, Map<String, String> options)
            throws IOException {
        cluster = LocalCluster.onFreePorts(
                directory,
                NODES,
                new LograftNodes(command.inheritingOnly("LOGRAFT_HEAP_OPTS", "LOGRAFT_JVM_OPTS"), options));
        if (keys != null) {
            cluster.secure(keys);
        }
        startStopped();
    }

    /** Starts the nodes that do not run, and waits until all are ready. */
    public void startStopped() throws IOException {
        cluster.bringUp();
    }

    /** Starts the stopped nodes, and waits until each partition has a full ISR and its preferred leader. */
    public void restore(Admin admin, String topic) throws IOException, InterruptedException {
        startStopped();
        for (int attempt = 0; attempt < RESTORE_ATTEMPTS; attempt++) {
            List<PartitionDescription> partitions =
                    admin.describeTopic(topic).join().partitions();
            if (partitions.stream()
                    .allMatch(partition ->
                            partition.isr().size() == partition.replicas().size())) {
                List<Integer> misplaced = partitions.stream()
                        .filter(partition ->
                                partition.leader() != partition.replicas().get(0))
                        .map(PartitionDescription::partition)
                        .toList();
                if (misplaced.isEmpty()) {
                    return;
                }
                admin.electLeaders(topic, misplaced).join();
            }
            Thread.sleep(RESTORE_POLL.toMillis());
        }
        throw new IOException("topic " + topic + " lacks a full ISR or a preferred leader after "
                + RESTORE_POLL.multipliedBy(RESTORE_ATTEMPTS).toSeconds() + " s; try fewer partitions");
    }

    Path directory() {
        return cluster.directory();
    }

    public String bootstrapServers() {
        return cluster.bootstrapServers();
    }

    public ClientAccess admin() {
        return cluster.admin();
    }

    public Address firstHttpPort() {
        return cluster.node(1).addresses().http();
    }

    Address firstNodePort() {
        return cluster.node(1).addresses().node();
    }

    public List<NodeProcess> nodes() {
        return cluster.nodes();
    }

    public List<ProcessHandle> processes() {
        return nodes().stream()
                .filter(NodeProcess::isAlive)
                .map(NodeProcess::handle)
                .toList();
    }

    /** The sum of a figure on the nodes' metrics pages. */
    public double figure(String name) throws IOException {
        double sum = 0;
        for (NodeProcess node : nodes()) {
            sum += node.figure(name, METRICS_TIMEOUT_MS);
        }
        return sum;
    }

    /** The heaps of all nodes after a full collection. */
    public long liveHeapBytes() throws IOException {
        long bytes = 0;
        for (ProcessHandle node : processes()) {
            String output = Commands.run(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                    Long.toString(node.pid()),
                    "GC.class_histogram"));
            Matcher total = LIVE_BYTES.matcher(output);
            if (!total.find()) {
                throw new IOException("jcmd gave no histogram: " + output);
            }
            bytes += Long.parseLong(total.group(1));
        }
        return bytes;
    }

    @Override
    public void close() {
        try {
            cluster.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
