package io.lograft.torture.sim;

import io.lograft.base.Address;
import io.lograft.base.BrokerId;
import io.lograft.base.ErrorCode;
import io.lograft.base.Net;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNetServer;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.UnsyncedFate;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.ClusterAccess;
import io.lograft.broker.audit.ChangeLog;
import io.lograft.broker.link.LinkResources;
import io.lograft.broker.link.Source;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Authorizer;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Quotas;
import io.lograft.broker.request.RequestChain;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.RequestListener;
import io.lograft.broker.tier.TierResources;
import io.lograft.dataplane.NodeDataPlane;
import io.lograft.dataplane.ReplicaPeek;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.replica.Partition;
import io.lograft.dataplane.tier.PartitionStatus;
import io.lograft.dataplane.tier.RemoteStorage;
import io.lograft.gateway.Gateway;
import io.lograft.gateway.GatewaySettings;
import io.lograft.kafka.KafkaFrontEnd;
import io.lograft.kafka.source.KafkaSource;
import io.lograft.metadata.balance.Balancer;
import io.lograft.metadata.controller.Controller;
import io.lograft.metadata.controller.ControllerSettings;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.session.BrokerProfile;
import io.lograft.metadata.session.BrokerSession;
import io.lograft.metadata.session.BrokerStorage;
import io.lograft.metadata.session.ControllerEndpoint;
import io.lograft.metadata.session.SessionListener;
import io.lograft.metadata.session.SessionSettings;
import io.lograft.proto.Rpc;
import io.lograft.server.bridge.CatchUpFeed;
import io.lograft.server.bridge.ControllerMailbox;
import io.lograft.server.bridge.DataPlaneFeed;
import io.lograft.server.bridge.DeferredServices;
import io.lograft.server.bridge.DirectoryMarks;
import io.lograft.server.bridge.JournalSwitch;
import io.lograft.server.bridge.RecoveredReplicas;
import io.lograft.server.bridge.TopicCatalogFeed;
import io.lograft.server.service.GrpcFrontEnd;
import io.lograft.torture.sim.kafka.AcceptedConnection;
import io.lograft.torture.sim.kafka.SimulatedWire;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A voter that is a broker too, wired as {@code server} wires it, over simulated parts; a life after the other. */
final class SimulatedNode {
    private static final int JOURNAL_PER_MILLE = 750;

    /** Small, so that the files fill up and are reused. */
    private static final int JOURNAL_FILE_BYTES = 32 << 10;

    private static final SessionSettings SESSIONS = SessionSettings.DEFAULTS;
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
    private RemoteStorage remote = RemoteStorage.ABSENT;
    private NodeMemory memory;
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

    /** Whether the node answers clients. */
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

    void restart() {
        gone();
        ended = false;
        node.restart();
        start();
    }

    /** A new life of the process. */
    void start() {
        int life = node.life();
        List<SimLoop> data = new ArrayList<>();
        for (int i = 0; i < loopCount; i++) {
            data.add(node.newDataLoop("data-" + i));
        }
        dataLoops = data;
        Net net = cluster.network().net(node);
        SimNetServer nodePort = cluster.network().server(node, nodeAddress(), data);
        serveVoter(nodePort, net);
        SimLoop intake = node.newLoop("intake");
        MetadataView newView = new MetadataView(intake);
        RecoveredReplicas replicas = new RecoveredReplicas();
        BrokerSession session = new BrokerSession(
                profile(),
                () -> new BrokerStorage(List.of(disk.directoryIdBytes()), 0, replicas.all(), replicas.histories()),
                cluster.voters(),
                net,
                node.newLoop("liveness"),
                intake,
                node.rng("session"),
                SESSIONS,
                new Silent(),
                (delta, complete) -> newView.publish(delta));
        session.serve(nodePort);
        DeferredServices deferred = new DeferredServices();
        deferred.defer(nodePort, Rpc.REPLICATE);
        deferred.defer(nodePort, Rpc.RUN_TRANSACTION_STEPS);
        deferred.defer(nodePort, Rpc.LINK_PROGRESS);
        deferred.defer(nodePort, Rpc.MIRROR_OFFSETS);
        deferred.defer(nodePort, Rpc.COPIED_OFFSETS);
        if (cluster.runsGateways()) {
            List.of(Rpc.PRODUCE, Rpc.FETCH, Rpc.LEASE, Rpc.WATCH_METADATA, Rpc.JOIN_GROUP)
                    .forEach(type -> deferred.defer(nodePort, type));
            GrpcFrontEnd.GATEWAY_CALLS.forEach(type -> deferred.defer(nodePort, type));
        }
        nodePort.start();
        view = newView;
        session.startFollowing();
        disk.open(session.incarnation(), store -> {
            if (node.lives(life)) {
                serve(store, session, replicas, deferred, data, intake, net);
            }
        });
    }

    private void serveVoter(SimNetServer nodePort, Net net) {
        SimLoop loop = node.newLoop("controller");
        endpoint =
                new ControllerEndpoint(id, loop, node.newLoop("feed"), node.clock(), node.rng("topics"), net, SESSIONS);
        endpoint.serve(nodePort);
        Balancer balancer = new Balancer(loop, node.newLoop("planner"), (image, asking, then) -> then.accept(Map.of()));
        Controller controller = new Controller(
                id,
                loop,
                cluster.quorum().newLog(id, node),
                node.rng("controller"),
                ControllerSettings.DEFAULTS,
                List.of(endpoint, balancer));
        endpoint.attach(controller);
        balancer.attach(controller);
        controller.start();
    }

    private BrokerProfile profile() {
        return new BrokerProfile(id, "", clientAddress(), nodeAddress(), cluster.rack(id));
    }

    private void serve(
            LogStore store,
            BrokerSession session,
            RecoveredReplicas replicas,
            DeferredServices deferred,
            List<SimLoop> data,
            SimLoop intake,
            Net net) {
        replicas.recovered(store, List.of(disk.real()));
        NodeDataPlane made = new NodeDataPlane(
                cluster.dataPlaneOptions(id),
                data,
                store,
                net,
                new ControllerMailbox(session::control, replicas, intake),
                session::lastContactMs);
        made.serveReplication(deferred);
        remote = remoteStorage();
        made.useRemoteStorage(remote);
        incarnation = Base64.getUrlEncoder().withoutPadding().encodeToString(session.incarnation());
        disk.registeredBy(incarnation);
        DataPlaneFeed feed = new DataPlaneFeed(new BrokerId(id), incarnation, update -> {
            made.apply(update);
            if (update.complete()) {
                session.ready();
            }
        });
        // Some lives run without a journal, as below its feature level.
        if (node.rng("journal").chance(JOURNAL_PER_MILLE) || cluster.needsEvictedState()) {
            JournalSwitch journal = new JournalSwitch(store, JOURNAL_FILE_BYTES);
            view.watch(journal, journal::begin);
        }
        TopicCatalogFeed topics = new TopicCatalogFeed(made.groups()::apply);
        view.watch(topics, topics::begin);
        view.watch(feed, feed::begin);
        DirectoryMarks marks = new DirectoryMarks(id, incarnation, List.of(disk.real()), session::control, intake);
        view.watch(marks, marks::check);
        CatchUpFeed catchUp = new CatchUpFeed(id, made::throttleCatchUp);
        view.watch(catchUp, catchUp::begin);
        dataPlane = made;
        SimNetServer clientPort = cluster.network().server(node, clientAddress(), data);
        BrokerApi broker = requests(made, session, intake, net);
        broker.servePeers(deferred);
        if (cluster.runsLinks()) {
            SimLoop loop = node.newLoop("links");
            boolean oldSource = LinkSimulation.hasOldSource(node.seed()) && !cluster.isSourceUpgraded();
            Source.Factory sources =
                    (bootstrap, properties) -> new KafkaSource(new SimulatedWire(net, loop, oldSource), bootstrap);
            broker.links().start(new LinkResources(id, loop, made, sources, new NoSchemas()), deferred);
            broker.tiers().start(new TierResources(id, loop, remote, "simulated", url -> cluster.restorable()));
        }
        GrpcFrontEnd frontEnd = new GrpcFrontEnd(broker, Listener.DEFAULT);
        frontEnd.serveClients(clientPort);
        if (cluster.runsGateways()) {
            new GrpcFrontEnd(broker, Listener.NODE).serveGateways(deferred);
            GatewaySettings settings = new GatewaySettings(
                    List.of(nodeAddress()), IN_FLIGHT_BYTES, memory.subscriberResponses(), (int) IN_FLIGHT_BYTES);
            new Gateway(settings, (principal, subject, host) -> net, false, node.rng("gateway"), new Uncounted())
                    .serve(
                            clientPort,
                            frontEnd.acceptor(Rpc.INIT_PRODUCER),
                            broker.partitions().schemas()::check,
                            frontEnd::reserveState);
        }
        AcceptedConnection.serve(
                clientPort, new KafkaFrontEnd(broker, id, Listener.DEFAULT, (api, latencyNs, error) -> {}));
        clientPort.start();
        session.startSession();
        serving = true;
    }

    /** Those that it leads. */
    List<PartitionStatus> tieredPartitions() {
        return dataPlane != null && node.isAlive() ? remote.partitions() : List.of();
    }

    private RemoteStorage remoteStorage() {
        if (cluster.store() == null) {
            return RemoteStorage.ABSENT;
        }
        Executor workers = cluster.store().workers(node);
        return new RemoteStorage(cluster.store(), SimulatedStore.SETTINGS, workers, workers, node.rng("objects"));
    }

    private BrokerApi requests(NodeDataPlane plane, BrokerSession session, SimLoop intake, Net net) {

        // The response pool is small enough that fetches wait for each other.
        memory = new NodeMemory(IN_FLIGHT_BYTES, 256 << 10, IN_FLIGHT_BYTES, IN_FLIGHT_BYTES);
        RequestChain chain =
                new RequestChain(Authorizer.ALLOW_ALL, Quotas.UNLIMITED, memory, new ChangeLog(view), new Uncounted());
        ClusterAccess access = new ClusterAccess(
                view,
                session::control,
                net,
                (image, asking, then) -> then.accept(Map.of()),
                cluster::nodeIds,
                cluster::nodeIds);
        return new BrokerApi(chain, plane, access, intake, intake);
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

    private static final class Uncounted implements RequestListener {
        @Override
        public void onAnswered(RequestKind kind, long latencyNs, ErrorCode error) {}

        @Override
        public void onBytes(RequestKind kind, long bytes) {}
    }
}
