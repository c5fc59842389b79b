package io.lograft.server;

import io.lograft.base.Address;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Version;
import io.lograft.base.real.SystemClock;
import io.lograft.broker.request.Listener;
import io.lograft.dataplane.NodeDataPlane;
import io.lograft.dataplane.log.CleanerOptions;
import io.lograft.dataplane.log.LogStore;
import io.lograft.features.api.FeatureDefinition;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterLogLevelsResponse;
import io.lograft.proto.v1.DescribeConfigResponse;
import io.lograft.proto.v1.DescribeLogLevelsResponse;
import io.lograft.server.assembly.BrokerMonitoring;
import io.lograft.server.assembly.OpenBroker;
import io.lograft.server.console.TrafficService;
import io.lograft.server.console.WebApplication;
import io.lograft.server.feature.Features;
import io.lograft.server.grpc.GrpcServer;
import io.lograft.server.grpc.PortName;
import io.lograft.server.grpc.PortUnavailableException;
import io.lograft.server.health.CertificateProblems;
import io.lograft.server.health.DiskProblems;
import io.lograft.server.http.HttpAnswer;
import io.lograft.server.http.HttpEndpoint;
import io.lograft.server.http.HttpPage;
import io.lograft.server.http.ProcessPages;
import io.lograft.server.limit.ClientLimits;
import io.lograft.server.limit.ReachedLimits;
import io.lograft.server.metrics.ReplicaMetrics;
import io.lograft.server.metrics.TopicSettings;
import io.lograft.server.options.LimitOptions;
import io.lograft.server.options.LiveOptions;
import io.lograft.server.options.MetricsOptions;
import io.lograft.server.options.NamedListener;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.ReplicationOptions;
import io.lograft.server.options.SecurityOptions;
import io.lograft.server.rehearsal.Rehearsal;
import io.lograft.server.security.NodeSecurity;
import io.lograft.server.service.LogLevels;
import io.lograft.server.store.FileHandles;
import io.lograft.server.store.NodeStore;
import io.lograft.server.store.StorageService;
import io.lograft.server.store.StoreOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The life of one node: starts its parts in order, and stops them in the other. Started by one thread; stopped once, by
 * any.
 */
final class Node {
    private static final Logger LOG = LogManager.getLogger(Node.class);
    private static final long PORT_DRAIN_MS = 500;

    private static final long READINESS_INTERVAL_MS = 100;
    private static final long REHEARSAL_MS = 1_000;

    private final NodeParts parts;
    private final Readiness readiness;
    private final LiveOptions live;
    private final List<WebApplication> applications;
    private final CompletableFuture<NodeFailure> ended = new CompletableFuture<>();
    private final CompletableFuture<Void> inService = new CompletableFuture<>();
    private final Object stopping = new Object();

    private final List<GrpcServer> namedPorts = new CopyOnWriteArrayList<>();
    private NodeStore store;
    private GrpcServer clientPort;
    private ClientServices clientServices;

    private boolean rehearses;
    private boolean stopped;

    Node(NodeParts parts) {
        this.parts = parts;
        this.readiness = new Readiness(this::obstacle);
        this.live = new LiveOptions(parts.options(), this::adjust);
        this.applications = Stream.concat(
                        Stream.of(WebApplication.console(parts.options(), parts.security())),
                        Features.collect(FeatureDefinition::restServices).stream()
                                .map(service -> WebApplication.of(service, parts.options(), parts.security())))
                .toList();
        parts.failure().thenAccept(this::fail);
    }

    /** Starts everything, and returns once the node serves, apart from being put into service by the controller. */
    void start() throws NodeFailure {
        NodeOptions options = parts.options();
        warnOfPlaintext(options);
        parts.security().ifPresent(NodeSecurity::start);
        options.notice().ifPresent(LOG::warn);
        LOG.info("data.loops={}, {}.", options.dataLoops(), options.memory());
        try {
            openFirstPorts(options);
        } catch (PortUnavailableException taken) {
            throw new NodeFailure(taken.getMessage(), taken);
        }
        // The voter starts on its own loop as soon as it knows its quorum, while the logs recover on this thread.
        String clusterId =
                parts.broker().map(broker -> parts.directories().clusterId()).orElse("");
        CompletableFuture<Void> voting = parts.voter()
                .map(voter -> voter.start(clusterId))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
        if (parts.broker().isPresent()) {
            readiness.stage("recovering the logs");
            startBroker(parts.broker().get());
        }
        readiness.stage("looking for the other voters of the quorum");
        await(voting);
        readiness.started();
        if (rehearses) {
            CompletableFuture<Void> serving = parts.broker().isPresent() ? inService : voting;
            parts.voter().ifPresent(voter -> serving.thenRun(voter::warmUp));
        }
    }

    private void warnOfPlaintext(NodeOptions options) {
        if (SecurityOptions.enforcesAcls(options)
                && options.find(SecurityOptions.SUPER_USERS).orElse(Set.of()).isEmpty()) {
            LOG.warn(
                    "ACLs are enforced and super.users is empty: unless an ACL allows Alter on the cluster, no user can administer it.");
        }
        if (!options.isLoopback() && !SecurityOptions.requiresTls(options)) {
            LOG.warn(
                    "bind.address={} with allow.plaintext=true: anyone who can reach the ports {} to {}"
                            + " can read and change everything; keep them inside a trusted network.",
                    options.bindAddress(),
                    options.clientPort(),
                    options.httpPort());
        }
    }

    private void openFirstPorts(NodeOptions options) throws PortUnavailableException {
        if (parts.broker().isPresent()) {
            parts.ports().requireFree("client.port", options.clientPort());
        }
        if (parts.voter().isPresent()) {
            parts.ports().requireFree("raft.port", options.raftPort());
        }
        addPages(parts.http());
        applications.forEach(parts.http()::mount);
        parts.http().start();
        LOG.info("HTTP on {}:{}.", options.bindAddress(), options.httpPort());
        parts.voter().ifPresent(voter -> voter.serve(parts.nodePort()));
        parts.broker().ifPresent(broker -> broker.serve(parts.nodePort()));
        serveOwnSettings(parts.nodePort());
        parts.nodePort().start();
        LOG.info("Nodes on {}:{}.", options.bindAddress(), options.nodePort());
    }

    /** What only this node knows of its settings; the client port of any node passes questions on to here. */
    private void serveOwnSettings(GrpcServer nodePort) {
        LogLevels levels = new LogLevels();
        nodePort.serve(
                Rpc.DESCRIBE_CONFIG,
                (request, peer, loop, reply) -> reply.reply(DescribeConfigResponse.newBuilder()
                        .addAllEntries(request.getPlainValues() ? live.plainlyStartedWith() : live.startedWith())
                        .build()));
        nodePort.serve(
                Rpc.DESCRIBE_LOG_LEVELS,
                (request, peer, loop, reply) -> httpLoop().execute(() -> {
                    DescribeLogLevelsResponse described = levels.describe();
                    loop.execute(() -> reply.reply(described));
                }));
        nodePort.serve(
                Rpc.ALTER_LOG_LEVELS,
                (request, peer, loop, reply) -> httpLoop().execute(() -> {
                    AlterLogLevelsResponse altered = levels.alter(request);
                    loop.execute(() -> reply.reply(altered));
                }));
    }

    /** Options were changed while the node runs. On the intake loop, once everything is there. */
    private void adjust() {
        parts.memory().produce().limitTo(live.get(LimitOptions.IN_FLIGHT_BYTES_MAX));
        int connections = live.get(LimitOptions.CONNECTIONS_MAX);
        int perIp = live.get(LimitOptions.CONNECTIONS_PER_IP_MAX);
        Ports.limitNodes(parts.nodePort(), connections, perIp);
        clientPort.limitConnections(connections, perIp);
        store.adjust(cleaner());
    }

    private CleanerOptions cleaner() {
        return new CleanerOptions(
                live.get(ReplicationOptions.COMPACTION_MEMORY),
                live.get(ReplicationOptions.COMPACTION_RATE),
                live.get(ReplicationOptions.SCRUB_RATE));
    }

    private void addPages(HttpEndpoint http) {
        http.add(new HttpPage("/metrics", "metrics, in Prometheus' format", parts.metrics()));
        http.add(new HttpPage("/health/live", "200 while the process runs", () -> HttpAnswer.text(200, "live\n")));
        http.add(new HttpPage("/health/ready", "200 while the node serves, else 503 with the reason", readiness::page));
        http.add(new HttpPage(
                "/health/caught-up",
                "200 once it serves and its replicas are in sync again after its start, else 503 with the reason",
                () -> readiness.caughtUpPage(() -> parts.broker().flatMap(Broker::behind))));
        int id = parts.options().nodeId().value();
        http.add(new HttpPage(
                "/about", "versions, limits and the clock", () -> ProcessPages.about(id, new SystemClock())));
        http.add(new HttpPage("/threads", "a thread dump", ProcessPages::threads));
        NodeFigures figures = new NodeFigures(parts.metrics());
        figures.bind(parts.options());
        figures.bind(httpLoop().clock());
        parts.security().ifPresent(figures::bind);
        parts.voter().ifPresent(figures::bind);
        parts.broker().ifPresent(figures::bind);
    }

    /** Waits until this voter has started, or the node failed meanwhile. */
    private void await(CompletableFuture<Void> voting) throws NodeFailure {
        try {
            CompletableFuture.anyOf(voting, ended).get();
        } catch (ExecutionException refused) {
            throw new NodeFailure(refused.getCause().getMessage(), refused);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new NodeFailure("the start was interrupted", interrupted);
        }
    }

    private void startBroker(Broker broker) throws NodeFailure {
        NodeOptions options = parts.options();
        broker.follow();
        recover(broker.session().incarnation());
        LogStore logs = store.logs();
        OpenBroker open = broker.open(logs, store.disks(), live);
        NodeDataPlane dataPlane = open.dataPlane();
        NodeFigures figures = new NodeFigures(parts.metrics());
        figures.bind(broker, dataPlane.metrics());
        new ReplicaMetrics(dataPlane, httpLoop(), topicSettings(), broker.session()::live).bindTo(parts.metrics());
        figures.bind(dataPlane.groups());
        figures.bind(dataPlane.transactions());
        figures.bind(store);
        figures.bind(open.requests().partitions().racks(), options.rack());

        clientServices = new ClientServices(open, parts);
        clientPort = parts.ports().clientPort(parts.threads().data());
        clientPort.limitDescriptors(
                () -> FileHandles.forClients(dataPlane.metrics().replicas()));
        options.find(LimitOptions.CONNECTIONS_PER_IP_OVERRIDES)
                .ifPresent(hosts -> hosts.forEach(clientPort::limitHost));
        clientPort.reserveForAdmins();
        clientServices.serve(clientPort, Listener.DEFAULT);
        ReachedLimits limits = ClientLimits.watch(
                clientPort,
                parts.nodePort(),
                new ClientLimits.State(dataPlane, store, broker.view()::image),
                () -> parts.security()
                        .map(security -> security.logins().throttled())
                        .orElse(0L),
                parts.metrics(),
                live,
                httpLoop());
        broker.deferred().serve(Rpc.DESCRIBE_LIMITS, (request, peer, loop, reply) -> reply.reply(limits.describe()));
        checkHealth(open.monitoring(), limits);
        broker.deferred().serve(Rpc.TRAFFIC, new TrafficService(dataPlane.metrics()));
        applications.forEach(application -> application.attach(clientServices.forConsole()));
        broker.deferred()
                .serve(
                        Rpc.DESCRIBE_STORAGE,
                        new StorageService(
                                dataPlane,
                                logs,
                                store.disks(),
                                parts.directories()::unusable,
                                broker.view(),
                                open.monitoring()::addStorageOfFeatures));
        figures.bind(open.gateway());
        MemoryMetrics pools = new MemoryMetrics(parts.metrics(), live);
        pools.bind(parts.memory(), List.of(clientPort, parts.nodePort()));
        pools.bind(store, dataPlane, open.gateway());

        parts.voter().ifPresent(voter -> {
            broker.onControllerGone(voter::processGone);
            voter.listenTo(broker.session());
        });
        broker.onService(serving -> {
            httpLoop().execute(this::publishReadiness);
            if (serving) {
                sayReady(broker.view().image().topics().size());
                inService.complete(null);
            }
        });
        httpLoop().execute(this::followReadiness);
        broker.view().watch(delta -> live.apply(delta.to()), live::apply);
        try {
            clientPort.start();
            for (NamedListener listener : options.namedListeners()) {
                open(listener);
            }
        } catch (PortUnavailableException taken) {
            throw new NodeFailure(taken.getMessage(), taken);
        }
        LOG.info("Clients on {}:{}.", options.bindAddress(), options.clientPort());
        OwnAddress.look(options.clientAddress());
        if (rehearses) {
            rehearse(!logs.found().isEmpty() || !broker.view().image().topics().isEmpty());
        }
        synchronized (stopping) {
            if (!stopped) {
                broker.join(() -> store.fullDisks() + store.failedDisks()
                        >= options.dataDirs().size());
            }
        }
    }

    /** Adds the checks of what only a real node has. */
    private void checkHealth(BrokerMonitoring monitoring, ReachedLimits limits) {
        int id = parts.options().nodeId().value();
        monitoring.watch(new DiskProblems(id, store.disks(), parts.directories()::unusable));
        monitoring.add(() -> limits.findings(id));
        parts.security()
                .ifPresent(security -> monitoring.add(new CertificateProblems(
                        id, security::measurements, httpLoop().clock())));
    }

    /** An interrupted session has no event, and gRPC's health service pushes its status to those who watch it. */
    private void followReadiness() {
        publishReadiness();
        httpLoop().schedule(READINESS_INTERVAL_MS, this::followReadiness);
    }

    private void publishReadiness() {
        clientServices.setServing(() -> readiness.reason().isEmpty());
    }

    private void open(NamedListener listener) throws PortUnavailableException {
        GrpcServer port = clientPort.sibling(
                new PortName("listener " + listener.name(), "listeners"),
                new InetSocketAddress(listener.bind().host(), listener.bind().port()));
        clientServices.serve(port, new Listener(listener.name()));
        namedPorts.add(port);
        port.start();
        LOG.info("Listener {} on {}, advertised as {}.", listener.name(), listener.bind(), listener.advertised());
    }

    /** Has the JVM made ready for a change of leaders at the start; before it. For a process that is a node and nothing else. */
    void rehearseAtStart() {
        rehearses = true;
    }

    private void rehearse(boolean clusterWorks) {
        if (clusterWorks) {
            // Most often it has worked without this node until now, and loses less by waiting than by being kept
            // waiting.
            readiness.stage("warming up");
            Rehearsal.begin(new SystemClock())
                    .completeOnTimeout(false, REHEARSAL_MS, TimeUnit.MILLISECONDS)
                    .join();
        } else {
            inService.thenRun(() -> Rehearsal.begin(new SystemClock()));
        }
    }

    private EventLoop httpLoop() {
        return parts.threads().http().all().get(0);
    }

    private TopicSettings topicSettings() {
        NodeOptions options = parts.options();
        return new TopicSettings(options.get(MetricsOptions.TOPICS_MAX), options.get(MetricsOptions.PARTITIONS));
    }

    private void recover(byte[] incarnation) throws NodeFailure {
        NodeOptions options = parts.options();
        StoreOptions storeOptions = new StoreOptions(
                options.get(ReplicationOptions.TAIL_CACHE),
                options.get(ReplicationOptions.DISK_RESERVE),
                cleaner(),
                options.get(LimitOptions.PRODUCER_STATE_BYTES_MAX),
                options.get(LimitOptions.PRODUCER_ID_EXPIRATION),
                options.get(ReplicationOptions.DISK_STALL_TIMEOUT),
                options.machine().coldReaders(),
                options.get(ReplicationOptions.DIRECT_WRITES));
        try {
            store = parts.stores().open(parts.directories(), storeOptions);
            store.begin(incarnation);
        } catch (LograftException refused) {
            throw new NodeFailure(refused.getMessage(), refused);
        } catch (IOException failed) {
            throw new NodeFailure(
                    "the logs in " + options.dataDirs() + " cannot be read or written (" + failed
                            + "); check the disk and its permissions",
                    failed);
        }
    }

    private void sayReady(int topics) {
        Address clients = parts.options().clientAddress();
        LOG.info(
                "Node {} of Lograft {} is ready; clients reach it at {}; the cluster has {} topics.",
                parts.options().nodeId(),
                Version.current(),
                clients,
                topics);
    }

    private Optional<String> obstacle() {
        return parts.broker().isPresent()
                ? parts.broker().get().obstacle()
                : parts.voter().flatMap(Voter::obstacle);
    }

    /** Completes when the controller has put this broker into service for the first time. */
    CompletableFuture<Void> inService() {
        return inService;
    }

    /** Completes with the reason if the node cannot go on, and with null once it has stopped. */
    CompletableFuture<NodeFailure> ended() {
        return ended;
    }

    /** The node cannot go on; whoever waits for its end learns why. */
    void fail(NodeFailure why) {
        ended.complete(why);
    }

    /** Waits for the end: why the node failed, or null after a stop. */
    NodeFailure awaitEnd() throws InterruptedException {
        try {
            return ended.get();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Stops everything in good order, each step bounded. Harmless when repeated; a second caller waits for the first. */
    void stop() {
        synchronized (stopping) {
            if (stopped) {
                return;
            }
            stopped = true;
            LOG.info("Stopping.");
            readiness.stage("the node is stopping");
            if (clientServices != null) {
                publishReadiness();
            }
            parts.broker().ifPresent(Broker::leave);
            namedPorts.forEach(Node::stopPort);
            stopPort(clientPort);
            if (store != null) {
                store.close();
            }
            parts.voter().ifPresent(Voter::stop);
            stopPort(parts.nodePort());
            parts.http().stop();
            applications.forEach(WebApplication::close);
            parts.net().close();
            parts.threads().stop();
            parts.security().ifPresent(NodeSecurity::close);
            parts.locks().run();
            LOG.info("Stopped.");
            ended.complete(null);
        }
    }

    private static void stopPort(GrpcServer port) {
        if (port == null) {
            return;
        }
        try {
            port.stop(PORT_DRAIN_MS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
