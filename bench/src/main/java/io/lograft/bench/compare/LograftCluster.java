package io.lograft.bench.compare;

import io.lograft.base.Address;
import io.lograft.base.Clock;
import io.lograft.bench.tls.ClientAccess;
import io.lograft.bench.tls.ClusterKeys;
import io.lograft.bench.tls.NodePages;
import io.lograft.cli.local.LocalCluster;
import io.lograft.cli.local.LocalNode;
import io.lograft.cli.local.NodeProcess;
import io.lograft.cli.local.NodeStarter;
import io.lograft.client.Admin;
import io.lograft.client.PartitionDescription;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Three Lograft nodes as {@code lograft up} starts them; ended by {@link #close}, or when this process ends. */
public final class LograftCluster implements Closeable {
    private static final int NODES = 3;
    private static final int FROM_PORT = 24_000;
    private static final int TO_PORT = 31_000;
    private static final Pattern LIVE_BYTES = Pattern.compile("Total +\\d+ +(\\d+)");
    private static final int STEP = 100;
    private static final long READY_LIMIT_MS = 120_000;
    private static final Duration END_LIMIT = Duration.ofSeconds(30);
    private static final Duration RESTORE_POLL = Duration.ofMillis(500);
    private static final int RESTORE_ATTEMPTS = 600;

    private final Path directory;
    private final LocalCluster cluster;
    private final Map<String, String> adminLogin;
    private final NodePages pages;
    private final NodeStarter starter;
    private final Thread lastResort = new Thread(this::killAll, "end-of-lograft");

    /** @param directory an absent directory of the cluster's own; whoever named it deletes it */
    public LograftCluster(Path directory, Path distribution, Clock clock) throws IOException {
        this(directory, distribution, clock, null);
    }

    /** With keys, all ports use TLS and ACLs are enforced. */
    public LograftCluster(Path directory, Path distribution, Clock clock, @Nullable ClusterKeys keys)
            throws IOException {
        this(directory, clock, keys, distribution.resolve("bin").resolve("lograft"), List.of());
    }

    /** Nodes with the JVM options of {@code lograft server} and this heap option, instead of those of {@code lograft up}. */
    public static LograftCluster withHeap(
            String heapOption,
            Path directory,
            Path distribution,
            Clock clock,
            @Nullable ClusterKeys keys,
            String... options)
            throws IOException {
        Path launcher = Files.writeString(
                Path.of(directory + "-launcher"),
                "#!/bin/sh\nunset lograft_size\nexport LOGRAFT_HEAP_OPTS=" + heapOption + "\nexec '"
                        + distribution.toAbsolutePath().toString().replace("'", "'\\''") + "/bin/lograft' \"$@\"\n");
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        return new LograftCluster(directory, clock, keys, launcher, List.of(options));
    }

    private LograftCluster(Path directory, Clock clock, @Nullable ClusterKeys keys, Path launcher, List<String> options)
            throws IOException {
        this.directory = directory;
        this.adminLogin = keys == null ? Map.of() : keys.certificateLogin(ClusterKeys.ADMIN);
        this.pages = keys == null ? NodePages.PLAINTEXT : new NodePages(keys.tls(ClusterKeys.ADMIN));
        int basePort = IntStream.iterate(FROM_PORT, port -> port < TO_PORT, port -> port + STEP)
                .filter(port -> isFree(LocalCluster.planned(directory, NODES, port)))
                .findFirst()
                .orElseThrow(() -> new IOException("no free ports within " + FROM_PORT + ".." + TO_PORT));
        cluster = LocalCluster.planned(directory, NODES, basePort);
        cluster.record();
        for (LocalNode node : cluster.nodes()) {
            Files.write(node.configFile(), options, StandardOpenOption.APPEND);
            if (keys != null) {
                secure(node, keys);
            }
        }
        Runtime.getRuntime().addShutdownHook(lastResort);
        starter = new NodeStarter(launcher, clock);
        startStopped();
    }

    /** Starts the nodes that do not run, and waits until all are ready. */
    public void startStopped() throws IOException {
        starter.bringUp(cluster.nodes(), READY_LIMIT_MS, state -> {});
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

    private static void secure(LocalNode node, ClusterKeys keys) throws IOException {
        String name = "node-" + node.id();
        keys.issueNode(name, node.clientAddress().host());
        // NodeStarter does not have these keys, and asks for readiness in plaintext.
        List<String> lines = new ArrayList<>(List.of("plaintext.listeners=http"));
        keys.nodeOptions(name).forEach((option, value) -> lines.add(option + "=" + value));
        Files.write(node.configFile(), lines, StandardOpenOption.APPEND);
    }

    private static boolean isFree(LocalCluster planned) {
        try {
            NodeStarter.refuseTakenPorts(planned.nodes());
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    Path directory() {
        return directory;
    }

    public String bootstrapServers() {
        return cluster.bootstrapServer();
    }

    public ClientAccess admin() {
        return new ClientAccess(bootstrapServers(), adminLogin);
    }

    public Address firstHttpPort() {
        return cluster.node(1).httpAddress();
    }

    Address firstNodePort() {
        return cluster.node(1).nodeAddress();
    }

    public List<ProcessHandle> processes() {
        return cluster.nodes().stream()
                .map(NodeProcess::of)
                .flatMap(Optional::stream)
                .flatMap(process -> ProcessHandle.of(process.pid()).stream())
                .toList();
    }

    /** The sum of a figure on the nodes' metrics pages. */
    public double figure(String name) throws IOException {
        double sum = 0;
        for (LocalNode node : cluster.nodes()) {
            sum += figure(node.httpAddress(), name);
        }
        return sum;
    }

    private double figure(Address http, String name) throws IOException {
        try (InputStream body = pages.open(http, "/metrics").getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(name + " "))
                    .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
                    .findFirst()
                    .orElseThrow(() -> new IOException(http + " has no figure " + name));
        }
    }

    /** The heaps of all nodes after a full collection. */
    public long liveHeapBytes() throws IOException {
        long bytes = 0;
        for (ProcessHandle node : processes()) {
            Process jcmd = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "jcmd")
                                    .toString(),
                            Long.toString(node.pid()),
                            "GC.class_histogram")
                    .redirectErrorStream(true)
                    .start();
            String output = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            Matcher total = LIVE_BYTES.matcher(output);
            if (!total.find()) {
                throw new IOException("jcmd gave no histogram: " + output);
            }
            bytes += Long.parseLong(total.group(1));
        }
        return bytes;
    }

    private void killAll() {
        cluster.nodes().forEach(node -> NodeProcess.of(node).ifPresent(NodeProcess::kill));
    }

    @Override
    public void close() {
        for (LocalNode node : cluster.nodes()) {
            NodeProcess.of(node).ifPresent(process -> {
                process.terminate();
                if (!process.awaitEnd(END_LIMIT)) {
                    process.kill();
                }
            });
        }
        Runtime.getRuntime().removeShutdownHook(lastResort);
    }
}
