package io.lograft.server;

import io.lograft.base.Clock;
import io.lograft.base.Disk;
import io.lograft.base.FatalHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Peer;
import io.lograft.base.Rng;
import io.lograft.base.real.RealDisk;
import io.lograft.base.real.SystemClock;
import io.lograft.base.real.SystemRng;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.ClusterAccess;
import io.lograft.broker.access.ClientQuotas;
import io.lograft.broker.audit.ChangeLog;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.request.Audit;
import io.lograft.broker.request.Authorizer;
import io.lograft.broker.request.RequestChain;
import io.lograft.broker.schema.SchemaResources;
import io.lograft.client.grpc.GrpcNet;
import io.lograft.dataplane.DataPlane;
import io.lograft.gateway.Gateway;
import io.lograft.gateway.GatewaySettings;
import io.lograft.metadata.balance.BrokerDisks;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.session.SessionSettings;
import io.lograft.proto.batch.RecordDecompressor;
import io.lograft.security.ClientSecurity;
import io.lograft.server.dir.DataDirectories;
import io.lograft.server.dir.DirectoryLock;
import io.lograft.server.dir.DirectoryRefusedException;
import io.lograft.server.grpc.GrpcServer;
import io.lograft.server.grpc.PortGuard;
import io.lograft.server.http.HttpEndpoint;
import io.lograft.server.http.HttpGuard;
import io.lograft.server.metrics.Metric;
import io.lograft.server.metrics.NodeMetrics;
import io.lograft.server.options.LimitOptions;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.ReplicationOptions;
import io.lograft.server.options.SecurityOptions;
import io.lograft.server.options.TopicOptions;
import io.lograft.server.options.TransactionOptions;
import io.lograft.server.security.NodeSecurity;
import io.lograft.server.store.NodeStore;
import io.lograft.server.tier.NodeTier;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Builds a node, constructor by constructor. The one place that knows which part gets which. */
final class Wiring {
    private Wiring() {}

    /**
     * @param fatal told when the node must not go on as it is
     */
    static NodeParts wire(NodeOptions options, FatalHandler fatal) throws NodeFailure {
        Clock clock = new SystemClock();
        Rng rng = new SystemRng();
        RealDisk disk = new RealDisk();
        // The parts that hold the metadata need the network, which needs the certificates.
        AtomicReference<Supplier<ClusterImage>> images = new AtomicReference<>();
        Optional<NodeSecurity> security = security(options, () -> images.get().get(), clock);
        List<AutoCloseable> held = new ArrayList<>();
        DataDirectories directories = claim(options, disk, rng, held);
        NodeThreads threads = NodeThreads.start(options.dataLoops(), clock, fatal);
        NodeMemory memory = new NodeMemory(
                options.get(LimitOptions.UNFINISHED_BYTES_MAX),
                options.get(LimitOptions.RESPONSE_BYTES_MAX),
                options.get(LimitOptions.IN_FLIGHT_BYTES_MAX),
                options.get(LimitOptions.CONNECTION_STATE_BYTES_MAX),
                options.machine().batchBytesMax());
        Ports ports = new Ports(options, memory);
        NodeNetworks net = NodeNetworks.on(
                threads,
                ports.methodTable(),
                security.map(NodeSecurity::dialling).orElse(ClientSecurity.PLAINTEXT));
        SessionSettings sessions = sessions(options);
        NodeMetrics metrics = new NodeMetrics();
        metrics.bind(Metric.DISK_SYNCS, disk::syncs);
        CompletableFuture<NodeFailure> failure = new CompletableFuture<>();
        Voter voter = options.isController()
                ? new Voter(options, threads, disk, net.control(), rng, clock, sessions, fatal)
                : null;
        Broker broker = options.isBroker()
                ? new Broker(
                        options,
                        threads,
                        net,
                        rng,
                        sessions,
                        directories,
                        new NodeTier(options, rng, fatal),
                        failure::complete)
                : null;
        images.set(broker != null ? broker.view()::image : voter::image);
        GrpcServer nodePort = ports.nodePort(threads.data(), threads.control());
        HttpEndpoint http =
                new HttpEndpoint(ports.bind(options.httpPort()), threads.http(), "Lograft node " + options.nodeId());
        security.ifPresent(parts -> {
            nodePort.secure(PortGuard.ofNodes(parts));
            http.secure(new HttpGuard(parts));
            Optional.ofNullable(voter).ifPresent(own -> own.useTls(parts.nodes()));
        });
        return new NodeParts(
                options,
                threads,
                net,
                ports,
                nodePort,
                http,
                metrics,
                memory,
                security,
                Optional.ofNullable(voter),
                Optional.ofNullable(broker),
                Optional.ofNullable(broker).map(made -> gateway(options, net.clients(), rng, memory, metrics)),
                directories,
                (claimed, store) -> NodeStore.open(claimed, store, disk, clock, rng, fatal),
                () -> giveBack(held),
                failure);
    }

    private static Optional<NodeSecurity> security(NodeOptions options, Supplier<ClusterImage> images, Clock clock)
            throws NodeFailure {
        try {
            return SecurityOptions.isOn(options)
                    ? Optional.of(new NodeSecurity(options, images, clock))
                    : Optional.empty();
        } catch (LograftException unusable) {
            throw new NodeFailure("TLS cannot be set up: " + unusable.getMessage(), unusable);
        }
    }

    private static Gateway gateway(NodeOptions options, GrpcNet net, Rng rng, NodeMemory memory, NodeMetrics metrics) {

        GatewaySettings settings = new GatewaySettings(
                List.of(options.nodeAddress()),
                options.get(LimitOptions.GATEWAY_BYTES_MAX),
                memory.subscriberResponses(),
                (int) Math.min(
                        RecordDecompressor.DEFAULT_LIMIT_BYTES,
                        options.machine().heapBytes() / 8 / options.dataLoops()));
        return new Gateway(settings, net::onBehalfOf, SecurityOptions.enforcesAcls(options), rng, metrics.requests());
    }

    /** The request layer, which exists once the logs are recovered. */
    static BrokerApi requests(NodeParts parts, Broker broker, DataPlane dataPlane) {
        ClientQuotas quotas =
                new ClientQuotas(broker.view()::image, parts.threads().intake().clock());
        parts.metrics().bindAll(Metric.QUOTA_DELAY, into -> into.value(quotas.pausedMs() / 1e3));
        Audit changes = new ChangeLog(broker.view());
        RequestChain chain = new RequestChain(
                parts.security().map(NodeSecurity::authorizer).orElse(Authorizer.ALLOW_ALL),
                quotas,
                parts.memory(),
                parts.security().map(security -> security.audit(changes)).orElse(changes),
                parts.metrics().requests());
        // If this node has both roles, the other voters are taken for brokers too, even before they have started.
        ClusterAccess cluster = new ClusterAccess(
                broker.view(),
                broker.session()::control,
                parts.net().clients(),
                new BrokerDisks(parts.net().clients()),
                broker::voterIds,
                parts.options().isController() ? broker::voterIds : List::of,
                TopicOptions.defaults(parts.options()),
                TransactionOptions.limits(parts.options()),
                parts.net().clients().onBehalfOf(Peer.NODE));
        return new BrokerApi(
                chain,
                dataPlane,
                cluster,
                parts.threads().intake(),
                parts.threads().planner(),
                schemaResources(parts.options()));
    }

    private static SchemaResources schemaResources(NodeOptions options) {
        int threads = Math.max(2, options.dataLoops());
        return SchemaResources.of(
                workers("schemas", SchemaResources.REGISTRY_THREADS),
                workers("validation", threads),
                threads,
                options.machine().heapBytes());
    }

    /** Its threads end when they are idle, so it needs no shutdown. */
    private static Executor workers(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory(name, true));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private static SessionSettings sessions(NodeOptions options) {
        SessionSettings defaults = SessionSettings.DEFAULTS;
        return new SessionSettings(
                options.get(ReplicationOptions.SESSION_TIMEOUT),
                options.get(ReplicationOptions.HEARTBEAT_INTERVAL),
                defaults.probeTimeoutMs(),
                defaults.findMs(),
                defaults.feedBytesMax(),
                2 * options.get(ReplicationOptions.ELECTION_TIMEOUT));
    }

    private static DataDirectories claim(NodeOptions options, Disk disk, Rng rng, List<AutoCloseable> held)
            throws NodeFailure {
        try {
            if (options.isController()) {
                held.add(DirectoryLock.take(disk, options.metadataDir()));
            }
            if (!options.isBroker()) {
                return null;
            }
            DataDirectories claimed = DataDirectories.claim(
                    disk, options.dataDirs(), options.nodeId().value(), rng);
            held.add(claimed);
            return claimed;
        } catch (DirectoryRefusedException refused) {
            giveBack(held);
            throw new NodeFailure(refused.getMessage(), refused);
        } catch (IOException failed) {
            giveBack(held);
            throw new NodeFailure(
                    "the directories of this node cannot be used (" + failed + "); check data.dir=" + options.dataDir()
                            + ", its disk and its permissions",
                    failed);
        }
    }

    private static void giveBack(List<AutoCloseable> held) {
        List<AutoCloseable> reversed = new ArrayList<>(held);
        Collections.reverse(reversed);
        for (AutoCloseable one : reversed) {
            try {
                one.close();
            } catch (Exception processEnds) {
                // The system gives locks back when the process ends, which is what follows.
                continue;
            }
        }
    }
}
