package io.lograft.torture.scenario.harness;

import io.lograft.base.Clock;
import io.lograft.base.TopicId;
import io.lograft.client.LograftClient;
import io.lograft.client.SecurityAdmin;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.testkit.Await;
import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.ClusterSecurity;
import io.lograft.testkit.cluster.Hosts;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.testkit.cluster.Site;
import io.lograft.testkit.tls.Grant;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.cluster.ClusterView;
import io.lograft.torture.cluster.NodeView;
import io.lograft.torture.history.HistoryWriter;
import io.lograft.torture.load.ClusterClient;
import io.lograft.torture.load.ImpatientProducer;
import io.lograft.torture.load.LoyalProducer;
import io.lograft.torture.load.LoyalReader;
import io.lograft.torture.load.Readers;
import io.lograft.torture.load.Workload;
import io.lograft.torture.network.Network;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A cluster under load with all that watches it: what a scenario acts on. Ends everything when closed. */
public final class Bench implements AutoCloseable {
    public static final String TOPIC = "torture";

    /** The load may join the groups whose names start with this. */
    public static final String GROUP_PREFIX = "torture-";

    /** Small segments, so that rolling, and recovery over several of them, happen within a run. */
    private static final Map<String, String> TOPIC_CONFIGS = Map.of("segment.bytes", "1048576");

    /** Nodes of a cluster, unless a scenario wants more. */
    public static final int NODES = 3;

    /** Above the processes of those who read all the time. */
    private static final int FIRST_MEANWHILE = 100_000;

    private static final long OUTCOME_LIMIT_MS = 150_000;
    private static final long READ_BACK_LIMIT_MS = 120_000;
    private static final long FULL_ISR_GIVE_UP_MS = 120_000;

    private final Settings settings;
    private final Clock clock;
    private final Consumer<String> progress;
    private final Await await;
    private final Path directory;
    private final Path historyFile;
    private final BrokerUnderTest broker;
    private final Hosts hosts;
    private final LocalCluster cluster;

    private final Map<String, String> topicConfigs;
    private final long warmUpMs;
    private ClusterView view;
    private WatchedCluster watched;
    private int readMeanwhile;
    private HistoryWriter history;
    private int loyalClients;
    private int impatientProducers;
    private ClusterClient client;
    private Workload workload;
    private Readers readers;

    Bench(Stage stage, Hosts hosts, BenchScenario scenario) throws IOException {
        this.settings = stage.settings();
        this.clock = stage.clock();
        this.progress = stage.progress();
        this.await = new Await(clock);
        this.directory = stage.directory();
        this.historyFile = stage.directory().resolve("history.jsonl");
        this.hosts = hosts;
        this.cluster = new LocalCluster(
                new Site(stage.directory(), hosts, settings.basePort()),
                scenario.nodes(),
                scenario.controllers(),
                stage.broker().nodes(scenario.firstCommand(settings)),
                scenario.options(),
                await);
        if (settings.secure() || scenario.alwaysSecure()) {
            cluster.secure();
        }
        if (settings.racks() || scenario.alwaysRacks()) {
            cluster.useRacks();
        }
        this.warmUpMs = settings.warmUpOr(scenario.warmUpMs());
        this.topicConfigs = new TreeMap<>(TOPIC_CONFIGS);
        topicConfigs.putAll(scenario.topicConfigs());
        this.broker = stage.broker();
        watch();
    }

    private void watch() {
        view = broker.view(clock, cluster.admin());
        watched = new WatchedCluster(cluster, view, await, broker.replicas());
    }

    /** Brings the cluster up, with load and readers, warmed up. */
    void begin(Report report) throws Exception {
        report.figure(
                "load average of the machine before, percent",
                Math.round(100 * ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage()));
        cluster.start();
        report.figure("ready after start, ms", cluster.awaitReady());
        if (cluster.security().clientsUseTls()) {
            // Before the topic: a node that knows the topic then also knows the user.
            admitLoad();
        }
        int replicas = cluster.nodes().size();
        await.until("topic created", FULL_ISR_GIVE_UP_MS, () -> {
            view.createTopic(cluster.node(1), TOPIC, settings.load().partitions(), replicas, topicConfigs);
            return null;
        });
        awaitFullIsr();
        history = new HistoryWriter(historyFile);
        client = broker.connect(cluster.load());
        workload = new Workload(client, TOPIC, settings.load(), history, clock);
        readers = newReaders(client);
        workload.start();
        readers.start();
        long start = clock.monotonicNs();
        await.until(
                "records flow",
                FULL_ISR_GIVE_UP_MS,
                () -> workload.allAcknowledgedSince(start) >= 0
                        ? null
                        : "not every partition has an acknowledgement; the latest failure: "
                                + workload.latestFailure());
        progress.accept("the load runs; warming up for " + warmUpMs / 1_000 + " s");
        await.pass(warmUpMs);
    }

    /** Creates the load's user, who may write and read the topic and join its own groups. */
    public void admitLoad() {
        String user = ClusterSecurity.LOAD_USER;
        Stream<Grant> grants = Stream.of(
                Grant.write(user, TOPIC),
                Grant.read(user, TOPIC),
                Grant.read(user, GROUP_PREFIX).prefixed().on(AclResourceType.ACL_RESOURCE_TYPE_GROUP));
        try (LograftClient operator = cluster.admin().connect()) {
            SecurityAdmin security = operator.admin().security();
            security.createUser(user, cluster.security().loadPassword()).join();
            security.createAcls(grants.map(Grant::forLograft).toList()).join();
        }
    }

    /** Replaces the clients by ones with the cluster's current security settings, without pausing the load. */
    public void reconnect() throws NotInTimeException {
        ClusterClient previous = client;
        client = newClient();
        readers.switchTo(client);
        workload.switchTo(client, await, OUTCOME_LIMIT_MS);
        previous.close();
        view.close();
        watch();
    }

    /**
     * Stops the load, reads everything back, ends the nodes and compares their replicas. A step that fails is noted, and
     * the next one taken.
     *
     * @return the history
     */
    Path finish(Report report) throws IOException {
        report.step("the load ends", () -> workload.stop(await, OUTCOME_LIMIT_MS));
        report.figure("records read while the load ran", readers.read());
        readers.close();
        report.step("all is read back", () -> readBack(report));
        report.step("full ISR in the end", this::awaitFullIsr);
        watched.checkNodes(report);
        report.step(
                "the replicas are compared",
                () -> watched.compareReplicas(TOPIC, settings.load().partitions(), report));
        history.close();
        return historyFile;
    }

    private void readBack(Report report) throws Exception {
        long records = 0;
        for (int partition = 0; partition < settings.load().partitions(); partition++) {
            records += readBack(partition, -1 - partition);
        }
        report.figure("records read back", records);
    }

    private long readBack(int partition, int process) throws Exception {
        return Readers.readBack(client, TOPIC, partition, process, history, clock, READ_BACK_LIMIT_MS);
    }

    /** Reads a partition from its beginning to its present end while the load goes on; how many records. */
    public long readMeanwhile(int partition) throws Exception {
        return readBack(partition, FIRST_MEANWHILE + readMeanwhile++);
    }

    /** As {@link #readMeanwhile(int)}, through another client. */
    public long readMeanwhile(ClusterClient other, int partition) throws Exception {
        return Readers.readBack(
                other, TOPIC, partition, FIRST_MEANWHILE + readMeanwhile++, history, clock, READ_BACK_LIMIT_MS);
    }

    public Settings settings() {
        return settings;
    }

    /** Where the run keeps its files. */
    public Path directory() {
        return directory;
    }

    public LocalCluster cluster() {
        return cluster;
    }

    /** What connects the nodes and the harness, if the scenario's {@link BenchScenario#hosts} are such a network. */
    public Network network() {
        return (Network) hosts;
    }

    public ClusterView view() {
        return view;
    }

    /** Whether the load runs through Kafka's Java client. */
    public boolean usesKafkaClient() {
        return broker.usesKafkaClient();
    }

    /** A further client of the load's kind; the caller closes it. */
    public ClusterClient newClient() {
        return broker.connect(cluster.load());
    }

    /** A further client in this rack; the caller closes it. */
    ClusterClient newClient(String rack) {
        return broker.connect(cluster.load().inRack(rack));
    }

    /** A further reader of all partitions, which writes to the history too; the caller starts and closes it. */
    Readers newReaders(ClusterClient through) {
        return new Readers(through, TOPIC, settings.load().partitions(), history, clock);
    }

    /** Whether the nodes understand what only Lograft's do. */
    public boolean isLograft() {
        return view instanceof NodeView;
    }

    /** For scenarios that say what only Lograft's nodes understand. */
    public NodeView nodeView() {
        return (NodeView) view;
    }

    public Workload workload() {
        return workload;
    }

    public Await await() {
        return await;
    }

    public void progress(String line) {
        progress.accept(line);
    }

    /** The clock of the run: times of others cannot be compared with its own. */
    public Clock clock() {
        return clock;
    }

    public long nowNs() {
        return clock.monotonicNs();
    }

    public long nowMs() {
        return clock.monotonicMs();
    }

    /** Wall-clock time, which other processes of this machine share. */
    public long wallMs() {
        return clock.wallMs();
    }

    /** The longest time without an acknowledgement on any partition since then, in ms. */
    public long gapMsSince(long fromNs) {
        return TimeUnit.NANOSECONDS.toMillis(workload.longestGapNanos(fromNs, clock.monotonicNs()));
    }

    /** As above, but of some partitions. */
    public long gapMsSince(long fromNs, Set<Integer> partitions) {
        return TimeUnit.NANOSECONDS.toMillis(workload.longestGapNanos(
                fromNs, clock.monotonicNs(), partitions.stream().mapToInt(Integer::intValue)));
    }

    /** The cluster as some running node describes it. */
    public ClusterState describe() throws IOException {
        return watched.describe();
    }

    /** Waits until all nodes are live and every partition has all its replicas in sync; how many ms that took. */
    public long awaitFullIsr() throws NotInTimeException {
        return watched.awaitFullIsr(TOPIC, FULL_ISR_GIVE_UP_MS);
    }

    /**
     * Waits until every partition has an acknowledgement after this point in time.
     *
     * @return how many ms after it the last of them had its first
     */
    public long awaitService(long sinceNs, long limitMs) throws NotInTimeException {
        await.until(
                "every partition takes records again",
                limitMs,
                () -> workload.allAcknowledgedSince(sinceNs) >= 0
                        ? null
                        : "the latest failure: " + workload.latestFailure());
        return TimeUnit.NANOSECONDS.toMillis(workload.allAcknowledgedSince(sinceNs) - sinceNs);
    }

    /** Somebody who goes on sending to this node as long as it lives, whoever leads; in the history, too. */
    public LoyalProducer loyalTo(NodeProcess node, ClusterState state) {
        return new LoyalProducer(loyalty(node, state), history, clock);
    }

    /** Somebody who goes on reading from this node, from now on, whoever leads; in the history, too. */
    public LoyalReader readingFrom(NodeProcess node, ClusterState state) throws Exception {
        LoyalProducer.Loyalty loyalty = loyalty(node, state);
        Map<Integer, Long> ends = new TreeMap<>();
        for (int partition : loyalty.epochs().keySet()) {
            ends.put(partition, client.endOffset(TOPIC, partition));
        }
        return new LoyalReader(loyalty, ends, history, clock);
    }

    private LoyalProducer.Loyalty loyalty(NodeProcess node, ClusterState state) {
        Map<Integer, Integer> epochs = new TreeMap<>();
        state.partitions(TOPIC).stream()
                .filter(partition -> partition.leader() == node.id())
                .forEach(partition -> epochs.put(partition.partition(), partition.leaderEpoch()));
        return new LoyalProducer.Loyalty(
                node.addresses().client(),
                cluster.load(),
                TopicId.parse(state.topics().get(TOPIC).id()),
                epochs,
                ++loyalClients);
    }

    /** Somebody who gives each record only so long; in the history, too. */
    public ImpatientProducer impatient(long deliveryTimeoutMs) {
        return new ImpatientProducer(
                cluster.load(),
                new ImpatientProducer.Target(TOPIC, deliveryTimeoutMs, ++impatientProducers),
                history,
                clock);
    }

    /** Waits until no partition is on its way to other nodes, and then for full ISR. */
    void awaitRest(long limitMs) throws NotInTimeException {
        watched.awaitRest(TOPIC, limitMs);
    }

    /**
     * Waits until this node, started just now, serves, and then for full ISR; how many ms that took. Without the first, a
     * cluster that has not noticed yet that the node was gone would pass for one that has it back.
     */
    public long awaitBack(NodeProcess node) throws NotInTimeException {
        long ready = await.until("node " + node.id() + " is ready again", FULL_ISR_GIVE_UP_MS, node::obstacle);
        return ready + awaitFullIsr();
    }

    @Override
    public void close() throws IOException {
        try {
            if (readers != null) {
                readers.close();
            }
            if (workload != null) {
                workload.close();
            }
            if (client != null) {
                client.close();
            }
            view.close();
        } finally {
            cluster.close();
            if (history != null) {
                history.close();
            }
        }
    }
}
