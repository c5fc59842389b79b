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
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.request.Authorizer;
import io.lograft.client.grpc.GrpcNet;
import io.lograft.features.api.Feature;
import io.lograft.metadata.balance.BrokerDisks;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.security.ClientSecurity;
import io.lograft.server.assembly.BrokerAssembly;
import io.lograft.server.assembly.BrokerPlatform;
import io.lograft.server.assembly.BrokerSettings;
import io.lograft.server.dir.DataDirectories;
import io.lograft.server.dir.DirectoryLock;
import io.lograft.server.dir.DirectoryRefusedException;
import io.lograft.server.feature.Features;
import io.lograft.server.feature.RealEnvironment;
import io.lograft.server.grpc.GrpcServer;
import io.lograft.server.grpc.PortGuard;
import io.lograft.server.http.HttpEndpoint;
import io.lograft.server.http.HttpGuard;
import io.lograft.server.metrics.Metric;
import io.lograft.server.metrics.NodeMetrics;
import io.lograft.server.options.LimitOptions;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.SecurityOptions;
import io.lograft.server.security.NodeSecurity;
import io.lograft.server.store.NodeStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Gives a node its real threads, disks and networks, on which {@link BrokerAssembly} builds the broker. */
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

        NodeMetrics metrics = new NodeMetrics();
        metrics.bind(Metric.DISK_SYNCS, disk::syncs);
        CompletableFuture<NodeFailure> failure = new CompletableFuture<>();
        Voter voter = options.isController() ? new Voter(options, threads, disk, net.control(), rng, fatal) : null;
        Broker broker = null;
        if (options.isBroker()) {
            List<Feature> features = Features.create(
                    new RealEnvironment(options, options.machine().heapBytes(), options.dataLoops(), rng, fatal));
            BrokerAssembly assembly = new BrokerAssembly(
                    BrokerSettings.of(options), platform(threads, net, rng, memory, security, metrics), features);
            broker = new Broker(options, threads, assembly, directories, failure::complete);
        }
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

    private static BrokerPlatform platform(
            NodeThreads threads,
            NodeNetworks net,
            Rng rng,
            NodeMemory memory,
            Optional<NodeSecurity> security,
            NodeMetrics metrics) {
        GrpcNet clients = net.clients();
        return new BrokerPlatform(
                new BrokerPlatform.Loops(
                        threads.data().all(),
                        threads.intake(),
                        threads.liveness(),
                        threads.planner(),
                        threads.background(),
                        threads.http().all().get(0)),
                new BrokerPlatform.Nets(
                        net.control(),
                        net.replication(),
                        clients,
                        clients.onBehalfOf(Peer.NODE),
                        clients::onBehalfOf,
                        new BrokerDisks(clients)),
                rng,
                memory,
                security.map(NodeSecurity::authorizer).orElse(Authorizer.ALLOW_ALL),
                changes -> security.map(parts -> parts.audit(changes)).orElse(changes),
                new BrokerPlatform.Observers(metrics, metrics.requests(), metrics.kafka(), metrics.groups()::show));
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
