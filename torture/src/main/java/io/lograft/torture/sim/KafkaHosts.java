package io.lograft.torture.sim;

import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimNetwork;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.dataplane.replica.ReplicaState;
import io.lograft.torture.sim.kafka.ClientHost;
import io.lograft.torture.sim.kafka.ClientRelease;
import io.lograft.torture.sim.kafka.LogFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The machines of a run's Kafka clients, and the faults of their connections. */
@NullMarked
final class KafkaHosts {
    private static final int FAULT_PER_MILLE = 400;
    private static final long LOOK_MS = 2;
    private static final int LOOKS = 150;
    private static final long RELEASE_MS = 5_000;
    /** The gateways' own metadata watches outlast their callers by minutes. */
    private static final long GATEWAY_BYTES = 640;

    private final SimulatedCluster cluster;
    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final List<ClientHost> hosts = new ArrayList<>();

    KafkaHosts(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.network = cluster.network();
    }

    /** A new machine, whose client has one of these releases. */
    ClientHost add(String name, ClientRelease... releases) {
        ClientRelease release = releases[scheduler.rng("release of " + name).nextInt(releases.length)];
        ClientHost host = new ClientHost(
                scheduler,
                network,
                cluster.clientAddresses(),
                cluster.newClient(name),
                release,
                cluster.rackOfClient(name));
        hosts.add(host);
        return host;
    }

    /** Each fault of the plan also hits some clients' connections to its node, so fewer faults mean fewer of these too. */
    void start(List<Fault> faults) {
        for (Fault fault : faults) {
            scheduler.schedule(fault.atMs(), "client faults", () -> {
                SimRng rng = scheduler.rng("client faults " + fault.salt());
                for (ClientHost host : hosts) {
                    if (rng.chance(FAULT_PER_MILLE)) {
                        whenInFlight(host, fault, rng, LOOKS);
                    }
                }
            });
        }
    }

    private void whenInFlight(ClientHost host, Fault fault, SimRng rng, int looks) {
        SimulatedNode broker = cluster.nodes().get(fault.node());
        if (host.awaits(broker.id())) {
            inject(host.node(), broker.node(), fault.forMs(), rng);
        } else if (looks > 0) {
            scheduler.schedule(LOOK_MS, "client fault", () -> whenInFlight(host, fault, rng, looks - 1));
        }
    }

    private void inject(SimNode client, SimNode broker, long forMs, SimRng rng) {
        switch (rng.nextInt(4)) {
            case 0 -> {
                network.cutOneWay(broker, client);
                scheduler.schedule(forMs, "heal", () -> network.healWithReset(client, broker));
            }
            case 1 -> {
                // Requests that time out arrive after their retries.
                scheduler.note("slow " + client + " -> " + broker);
                network.slowDown(client, broker, forMs);
                scheduler.schedule(
                        rng.between(20, 200), "as fast as before", () -> network.slowDown(client, broker, 0));
            }
            default -> network.reset(client, broker);
        }
    }

    LogFacts facts(ToLongFunction<TopicIdPartition> committedEnd, BiPredicate<TopicIdPartition, Long> deleted) {
        return new LogFacts() {
            @Override
            public @Nullable Bounds boundsAt(int broker, TopicIdPartition id, int leaderEpoch) {
                List<Bounds> found = new ArrayList<>(1);
                cluster.nodes().get(broker - 1).forEachPartition(replica -> {
                    if (replica.id().equals(id)
                            && replica.role() == ReplicaState.LEADING
                            && replica.leaderEpoch() == leaderEpoch) {
                        found.add(new Bounds(
                                replica.highWatermark(),
                                replica.log().lastStableOffset(replica.highWatermark()),
                                replica.log().logStartOffset()));
                    }
                });
                return found.isEmpty() ? null : found.get(0);
            }

            @Override
            public boolean isOneGap(int broker, String topic, TopicIdPartition id, long first, long last) {
                return cluster.nodes().get(broker - 1).disk().isOneGap(topic, id, first, last);
            }

            @Override
            public long end(TopicIdPartition id) {
                return committedEnd.applyAsLong(id);
            }

            @Override
            public boolean mayBeDeleted(TopicIdPartition id, long offset) {
                return deleted.test(id, offset);
            }
        };
    }

    /** Kills all clients of a healed cluster. The nodes must then release all that they held for them. */
    void killAll() {
        cluster.killClients();
        scheduler.runFor(RELEASE_MS);
        for (SimulatedNode node : cluster.nodes()) {
            NodeMemory memory = node.memory();
            List<Long> held = List.of(
                    memory.clientRequests().usedBytes(),
                    memory.produce().usedBytes(),
                    memory.responses().usedBytes(),
                    Math.max(0, memory.connections().bytesInFlight() - GATEWAY_BYTES),
                    (long) memory.fetchers().get());
            if (held.stream().anyMatch(amount -> amount != 0)) {
                throw scheduler.failure(
                        "MemoryIsReleased violated: node " + node.id()
                                + " has these bytes of requests, batches, responses and connections, and fetchers: "
                                + held,
                        null);
            }
        }
    }
}
