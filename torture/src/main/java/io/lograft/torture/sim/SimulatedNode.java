package io.lograft.torture.sim;

import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.Net;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNetServer;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.UnsyncedFate;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Listener;
import io.lograft.dataplane.NodeDataPlane;
import io.lograft.dataplane.ReplicaPeek;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.replica.Partition;
import io.lograft.features.api.Feature;
import io.lograft.features.links.copy.Links;
import io.lograft.features.links.copy.Source;
import io.lograft.features.links.kafka.KafkaSource;
import io.lograft.features.queues.QueuesFeature;
import io.lograft.features.registry.calls.Registry;
import io.lograft.features.registry.calls.SchemaResources;
import io.lograft.features.tiering.backup.TierResources;
import io.lograft.features.tiering.backup.TieredStorage;
import io.lograft.features.tiering.partition.PartitionStatus;
import io.lograft.features.tiering.partition.RemoteStorage;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.session.BrokerStorage;
import io.lograft.metadata.session.ControllerEndpoint;
import io.lograft.metadata.session.SessionListener;
import io.lograft.server.assembly.BrokerAssembly;
import io.lograft.server.assembly.BrokerLifecycle;
import io.lograft.server.assembly.BrokerPlatform;
import io.lograft.server.assembly.BrokerSettings;
import io.lograft.server.assembly.ControllerAssembly;
import io.lograft.server.assembly.OpenBroker;
import io.lograft.server.bridge.RecoveredReplicas;
import io.lograft.server.feature.Features;
import io.lograft.server.options.LiveOptions;
import io.lograft.server.options.Machine;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.OptionsException;
import io.lograft.torture.sim.kafka.AcceptedConnection;
import io.lograft.torture.sim.kafka.SimulatedWire;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A voter that is a broker too, built by the assembly of a real node over simulated parts. Each restart is a new incarnation. */
final class SimulatedNode {
    private static final int JOURNAL_PER_MILLE = 750;

    /** Small, so that the files fill up and are reused. */
    private static final int JOURNAL_FILE_BYTES = 32 << 10;

    private static final long HEAP_BYTES = 1L << 30;
    private static final long IN_FLIGHT_BYTES = 4 << 20;

    private final SimulatedCluster cluster;
    private final int id;
    private final int loopCount;
    private final SimNode node;
    private final SimulatedDisk disk;

    // Of the present life.
    private ControllerEndpoint endpoint;
    private MetadataView view;
    private NodeDataPlane dataPlane;
    private BrokerLifecycle lifecycle;
    private RemoteStorage remote;
    private NodeMemory memory;
    private SimNetServer clientPort;
    private List<SimLoop> dataLoops = List.of();
    private String incarnation;
    private boolean serving;
    private boolean ended;

    // Over all lives.
    private long truncations;

    SimulatedNode(SimulatedCluster cluster, String prefix, int id, int loopCount) {
        this.cluster = cluster;
        this.id = id;
        this.loopCount = loopCount;
        this.node = new SimNode(cluster.scheduler(), prefix + id);
        this.disk = new SimulatedDisk(node, cluster.profile());
    }

    int id() {
        return id;
    }

    SimNode node() {
        return node;
    }

    SimulatedDisk disk() {
        return disk;
    }

    Address nodeAddress() {
        return new Address(node.name(), 9093);
    }

    Address clientAddress() {
        return new Address(node.name(), 9092);
    }

    /** The metadata as this life of the node knows it; empty while it is down. */
    ClusterImage image() {
        return node.isAlive() && view != null ? view.image() : ClusterImage.EMPTY;
    }

    /** The pools of the latest life that served clients. */
    NodeMemory memory() {
        return memory;
    }

    /** Whether the node answers clients, and has not begun to shut down. */
    boolean isServing() {
        return serving && node.isAlive();
    }

    /** Whether the cluster knows the node as it is now, and has it in service. */
    boolean isInService(ClusterImage newest) {
        BrokerImage broker = newest.broker(id);
        return isServing() && broker != null && broker.incarnation().equals(incarnation) && !broker.fenced();
    }

    /** Whether the process ended without anybody having ended it. */
    boolean endedByItself() {
        return !node.isAlive() && !ended;
    }

    /** Every replica that is open here, none while the node is down. */
    void forEachPartition(Consumer<Partition> action) {
        if (dataPlane != null && node.isAlive()) {
            ReplicaPeek.forEach(dataPlane, loopCount, action);
        }
    }

    /** Every replica that this loop owns: nothing else can change them. */
    void forEachPartitionOf(SimLoop loop, Consumer<Partition> action) {
        int index = dataLoops.indexOf(loop);
        if (dataPlane != null && node.isAlive() && index >= 0) {
            ReplicaPeek.forEachOf(dataPlane, index, action);
        }
    }

    /** Runs the action later for every replica, on the loop that owns it. */
    void visitPartitions(Consumer<Partition> action) {
        dataLoops.forEach(loop -> loop.execute(() -> forEachPartitionOf(loop, action)));
    }

    /** Truncations that cut records, over all lives. */
    long truncations() {
        return truncations + (dataPlane == null ? 0 : dataPlane.metrics().truncations());
    }

    void kill() {
        ended = true;
        node.kill();
        gone();
    }

    void crash(SimRng rng) {
        ended = true;
        disk.losePower(UnsyncedFate.values()[rng.nextInt(UnsyncedFate.values().length)]);
        node.crash();
        gone();
    }

    /**
     * Begins a graceful shutdown of a node that serves. Neither task runs if the process dies first.
     *
     * @param onLeft runs when the broker has left the cluster
     * @param exit runs when the logs are closed, and must end the process
     */
    void shutDown(Runnable onLeft, Runnable exit) {
        serving = false;
        new GracefulShutdown(cluster, node, disk.real(), exit).start(lifecycle, () -> {
            onLeft.run();
            clientPort.close();
        });
    }

    void restart() {
        gone();
        ended = false;
        node.restart();
        start();
    }

    /** Starts a new incarnation of the process. */
    void start() {
        int life = node.life();
        List<SimLoop> data = new ArrayList<>();
        for (int i = 0; i < loopCount; i++) {
            data.add(node.newDataLoop("data-" + i));
        }
        dataLoops = data;
        NodeOptions options = options();
        Net net = cluster.network().net(node);
        SimNetServer nodePort = cluster.network().server(node, nodeAddress(), data);
        BrokerPlatform platform = platform(net);
        startController(options, nodePort, platform);

        // Some incarnations run without a journal, as below its feature level.
        boolean journals = node.rng("journal").chance(JOURNAL_PER_MILLE) || cluster.needsEvictedState();
        BrokerAssembly assembly = new BrokerAssembly(
                new BrokerSettings(options, cluster.dataPlaneOptions(id), journals ? JOURNAL_FILE_BYTES : 0),
                platform,
                features(platform));
        RecoveredReplicas replicas = assembly.replicas();
        lifecycle = new BrokerLifecycle(
                assembly,
                "",
                () -> new BrokerStorage(List.of(disk.directoryIdBytes()), 0, replicas.all(), replicas.histories()),
                new Silent());
        lifecycle.serve(nodePort);
        nodePort.start();
        view = assembly.view();
        lifecycle.session().startFollowing();
        disk.open(lifecycle.session().incarnation(), store -> {
            if (node.lives(life)) {
                serve(store, options, platform);
            }
        });
    }

    private NodeOptions options() {
        List<String> overrides = List.of(
                "node.id=" + id,
                "advertised.host=" + node.name(),
                "quorum.voters=" + cluster.voters(),
                "rack=" + cluster.rack(id),
                "data.loops=" + loopCount);
        try {
            return NodeOptions.read(
                    null,
                    Map.of(),
                    overrides,
                    Path.of("/"),
                    new Machine(HEAP_BYTES, HEAP_BYTES, HEAP_BYTES, 2 * loopCount));
        } catch (OptionsException refused) {
            throw new IllegalStateException(refused);
        }
    }

    private BrokerPlatform platform(Net net) {
        SimLoop background = node.newLoop("background");
        return new BrokerPlatform(
                new BrokerPlatform.Loops(
                        dataLoops,
                        node.newLoop("intake"),
                        node.newLoop("liveness"),
                        node.newLoop("planner"),
                        background,
                        node.newLoop("monitoring")),
                BrokerPlatform.Nets.all(net),
                node.rng("broker"),
                // The response pool is small enough that fetches wait for each other.
                new NodeMemory(IN_FLIGHT_BYTES, 256 << 10, IN_FLIGHT_BYTES, IN_FLIGHT_BYTES),
                cluster.authorizer(this::image),
                UnaryOperator.identity(),
                BrokerPlatform.Observers.NONE);
    }

    private void startController(NodeOptions options, SimNetServer nodePort, BrokerPlatform platform) {
        ControllerAssembly assembly = new ControllerAssembly(
                options,
                node.newLoop("controller"),
                node.newLoop("feed"),
                platform.nets().control(),
                node.rng("controller"));
        endpoint = assembly.endpoint();
        endpoint.serve(nodePort);
        assembly.open(
                        cluster.quorum().newLog(id, node),
                        platform.loops().planner(),
                        platform.nets().disks())
                .start();
    }

    /** The features of a real broker, in its order, on simulated connections and stores. */
    private List<Feature> features(BrokerPlatform platform) {
        boolean oldSource = LinkWorkload.hasOldSource(node.seed()) && !cluster.isSourceUpgraded();
        Source.Factory sources = (bootstrap, properties) -> new KafkaSource(
                new SimulatedWire(platform.nets().clients(), platform.loops().background(), oldSource), bootstrap);
        Executor workers =
                cluster.store() == null ? Runnable::run : cluster.store().workers(node);
        remote = new RemoteStorage(cluster.store(), SimulatedStore.SETTINGS, workers, workers, node.rng("objects"));
        List<Feature> features = List.of(
                new QueuesFeature(),
                new Links(host -> sources, host -> new NoSchemas()),
                new TieredStorage(new TierResources(remote, "simulated", url -> cluster.restorable(), () -> {})),
                new Registry(SchemaResources.on(platform.loops().planner())));
        if (features.size() != Features.collect(List::of).size()) {
            throw new IllegalStateException("a real broker has other features than the simulated one");
        }
        return features;
    }

    private void serve(LogStore store, NodeOptions options, BrokerPlatform platform) {
        incarnation = lifecycle.incarnation();
        disk.registeredBy(incarnation);
        OpenBroker broker = lifecycle.open(store, List.of(disk.real()), new LiveOptions(options, () -> {}));
        dataPlane = broker.dataPlane();
        memory = platform.memory();
        clientPort = cluster.network().server(node, clientAddress(), dataLoops);
        broker.serveGrpc(clientPort, Listener.DEFAULT);
        AcceptedConnection.serve(clientPort, broker.kafka().apply(Listener.DEFAULT));
        clientPort.start();
        lifecycle.session().startSession();
        serving = true;
    }

    /** Those that it leads. */
    List<PartitionStatus> tieredPartitions() {
        return dataPlane != null && node.isAlive() ? remote.partitions() : List.of();
    }

    private void gone() {
        if (dataPlane != null) {
            truncations += dataPlane.metrics().truncations();
        }
        disk.closed();
        dataPlane = null;
        view = null;
        serving = false;
    }

    /** The invariants look at images and replicas themselves. */
    private final class Silent implements SessionListener {
        @Override
        public void onRegistered(long brokerEpoch, String clusterId) {
            cluster.scheduler().note(node + " registered with epoch " + brokerEpoch);
        }

        @Override
        public void onFenced(boolean fenced) {
            cluster.scheduler().note(node + (fenced ? " is fenced" : " is in service"));
        }

        @Override
        public void onRefused(ErrorCode code, String message) {
            cluster.scheduler().note(node + " is refused: " + code + " " + message);
        }

        @Override
        public void onControllerGone(int nodeId) {
            endpoint.controllerGone(nodeId);
        }
    }
}
