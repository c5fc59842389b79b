package io.lograft.server.assembly;

import io.lograft.base.NetServer;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.BrokerCore;
import io.lograft.broker.ClusterAccess;
import io.lograft.broker.access.ClientQuotas;
import io.lograft.broker.audit.ChangeLog;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.RequestChain;
import io.lograft.dataplane.NodeDataPlane;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.store.DiskLogs;
import io.lograft.features.api.Feature;
import io.lograft.gateway.Gateway;
import io.lograft.gateway.LocalLeader;
import io.lograft.kafka.KafkaFrontEnd;
import io.lograft.kafka.Routes;
import io.lograft.proto.Rpc;
import io.lograft.server.bridge.CatchUpFeed;
import io.lograft.server.bridge.ControllerMailbox;
import io.lograft.server.bridge.DataPlaneFeed;
import io.lograft.server.bridge.DeferredServices;
import io.lograft.server.bridge.DirectoryMarks;
import io.lograft.server.bridge.JournalSwitch;
import io.lograft.server.bridge.ListenerPublisher;
import io.lograft.server.bridge.LossWatch;
import io.lograft.server.bridge.OptionPublisher;
import io.lograft.server.bridge.RecoveredReplicas;
import io.lograft.server.bridge.TopicCatalogFeed;
import io.lograft.server.metrics.Metric;
import io.lograft.server.options.ClusterOptions;
import io.lograft.server.options.LiveOptions;
import io.lograft.server.options.NamedListener;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.TopicOptions;
import io.lograft.server.options.TransactionOptions;
import io.lograft.server.service.GrpcFrontEnd;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Builds a broker, constructor by constructor. It is the one place that knows which part gets which. The parts that need no logs exist from the
 * start, and {@link #open} builds the others once the logs are recovered. Used by one thread.
 */
public final class BrokerAssembly {
    private final BrokerSettings settings;
    private final BrokerPlatform platform;
    private final BrokerPlatform.Loops loops;
    private final List<Feature> features;
    private final MetadataView view;
    private final RecoveredReplicas replicas = new RecoveredReplicas();
    private final DeferredServices nodePort = new DeferredServices();
    private final LossWatch losses;
    private volatile String incarnation = "";

    public BrokerAssembly(BrokerSettings settings, BrokerPlatform platform, List<Feature> features) {
        this.settings = settings;
        this.platform = platform;
        this.loops = platform.loops();
        this.features = List.copyOf(features);
        this.view = new MetadataView(loops.intake());
        this.losses = new LossWatch(settings.brokerId(), () -> incarnation);
    }

    /** Registers what a broker serves on the node port. Until {@link #open}, callers are asked to retry. */
    public void serve(NetServer port) {
        List.of(Rpc.REPLICATE, Rpc.PRODUCE, Rpc.FETCH, Rpc.WATCH_METADATA, Rpc.RUN_TRANSACTION_STEPS, Rpc.JOIN_GROUP)
                .forEach(type -> nodePort.defer(port, type));
        List.of(Rpc.DESCRIBE_STORAGE, Rpc.DESCRIBE_LIMITS, Rpc.DESCRIBE_PROBLEMS, Rpc.TRAFFIC, Rpc.MIRROR_OFFSETS)
                .forEach(type -> nodePort.defer(port, type));
        GrpcFrontEnd.GATEWAY_CALLS.forEach(type -> nodePort.defer(port, type));
        for (Feature feature : features) {
            feature.nodePortCalls().forEach(type -> nodePort.defer(port, type));
            feature.nodePortStreams().forEach(type -> nodePort.defer(port, type));
        }
    }

    /** The logs are recovered. From now on the replicas follow the metadata, and the node port is served. */
    public OpenBroker open(Membership membership, LogStore store, List<DiskLogs> disks, LiveOptions live) {
        incarnation = membership.incarnation();
        replicas.recovered(store, disks);
        NodeDataPlane dataPlane = dataPlane(membership, store, live);
        feed(dataPlane, membership, store);
        DirectoryMarks marks = publish(membership, disks);

        ClientQuotas quotas = new ClientQuotas(view::image, loops.intake().clock());
        platform.observers()
                .metrics()
                .bindAll(Metric.QUOTA_DELAY.definition(), into -> into.value(quotas.pausedMs() / 1e3));
        BrokerCore core = core(dataPlane, membership, quotas);
        BrokerMonitoring monitoring = new BrokerMonitoring(settings.brokerId(), core, platform, losses, live);
        Installation installed = new Installation(settings.brokerId(), core, dataPlane, nodePort, monitoring);
        BrokerApi requests = installed.install(features);

        monitoring.serve(nodePort);
        new GrpcFrontEnd(requests, Listener.NODE).serveGateways(nodePort);
        requests.servePeers(nodePort);
        nodePort.requireAllDeferred();
        Gateway gateway = new Gateway(
                settings.gateway(platform.memory()),
                new LocalLeader(
                        settings.options().nodeAddress(),
                        nodePort.stream(Rpc.PRODUCE),
                        nodePort.stream(Rpc.FETCH),
                        platform.memory(),
                        platform.nets().callers()),
                platform.authorizer().enforcesAcls(),
                platform.rng(),
                platform.observers().requests());
        Routes routes = installed.kafkaRoutes();
        return new OpenBroker(
                dataPlane,
                requests,
                gateway,
                listener -> new KafkaFrontEnd(
                        requests,
                        routes,
                        settings.brokerId(),
                        listener,
                        platform.observers().kafka()),
                monitoring,
                marks);
    }

    private NodeDataPlane dataPlane(Membership membership, LogStore store, LiveOptions live) {
        NodeDataPlane dataPlane = new NodeDataPlane(
                settings.replicas(),
                loops.data(),
                store,
                platform.nets().replication(),
                new ControllerMailbox(membership, replicas, loops.intake()),
                membership::lastContactMs,
                () -> settings.groupLimits(live));
        dataPlane.extendReplicas(features.stream()
                .flatMap(feature -> feature.replicaExtensions().stream())
                .toList());
        dataPlane.serveReplication(nodePort);
        return dataPlane;
    }

    /** Passes each change of the metadata on to the data plane. */
    private void feed(NodeDataPlane dataPlane, Membership membership, LogStore store) {
        if (settings.journalFileBytes() > 0) {
            JournalSwitch journal = new JournalSwitch(store, settings.journalFileBytes());
            view.watch(journal, journal::begin);
        }
        // Groups first: a new coordinator must not know fewer topics than the one before it.
        TopicCatalogFeed topics = new TopicCatalogFeed(dataPlane.groups()::apply);
        view.watch(topics, topics::begin);
        DataPlaneFeed feed = new DataPlaneFeed(settings.options().nodeId(), incarnation, update -> {
            dataPlane.apply(update);
            if (update.complete()) {
                membership.onReplicasReady();
            }
        });
        view.watch(feed, feed::begin);
        view.watch(losses, losses::begin);
        CatchUpFeed catchUp = new CatchUpFeed(settings.brokerId(), dataPlane::throttleCatchUp);
        view.watch(catchUp, catchUp::begin);
    }

    /** Keeps what the metadata says about this broker current. */
    private DirectoryMarks publish(Membership membership, List<DiskLogs> disks) {
        int id = settings.brokerId();
        NodeOptions options = settings.options();
        DirectoryMarks marks = new DirectoryMarks(id, incarnation, disks, membership, loops.intake());
        view.watch(marks, marks::check);
        ListenerPublisher listeners = new ListenerPublisher(
                id,
                options.namedListeners().stream()
                        .collect(Collectors.toMap(NamedListener::name, NamedListener::advertised)),
                membership,
                loops.intake());
        view.watch(listeners, listeners::check);
        OptionPublisher published =
                new OptionPublisher(id, ClusterOptions.published(options), membership, loops.intake());
        view.watch(published, published::check);
        return marks;
    }

    private BrokerCore core(NodeDataPlane dataPlane, Membership membership, ClientQuotas quotas) {
        NodeOptions options = settings.options();
        RequestChain chain = new RequestChain(
                platform.authorizer(),
                quotas,
                platform.memory(),
                platform.audit().apply(new ChangeLog(view)),
                platform.observers().requests());
        // If this node has both roles, the other voters are taken for brokers too, even before they have started.
        ClusterAccess cluster = new ClusterAccess(
                view,
                membership,
                platform.nets().clients(),
                platform.nets().disks(),
                membership::voterIds,
                options.isController() ? membership::voterIds : List::of,
                TopicOptions.defaults(options),
                TransactionOptions.limits(options),
                platform.nets().asNode());
        return BrokerCore.of(chain, dataPlane, cluster, loops.intake(), loops.planner(), loops.background());
    }

    public MetadataView view() {
        return view;
    }

    /** What recovery has found, for the broker's registration. */
    public RecoveredReplicas replicas() {
        return replicas;
    }

    public LossWatch losses() {
        return losses;
    }

    /** Takes the services that {@link #serve} has announced, and that only a real node has. */
    public NetServer nodePort() {
        return nodePort;
    }

    BrokerSettings settings() {
        return settings;
    }

    BrokerPlatform platform() {
        return platform;
    }

    List<Feature> features() {
        return features;
    }
}
