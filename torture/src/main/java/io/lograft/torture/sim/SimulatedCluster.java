package io.lograft.torture.sim;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.lograft.base.Address;
import io.lograft.base.sim.SimFailure;
import io.lograft.base.sim.SimNetwork;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import io.lograft.broker.access.AclAuthorizer;
import io.lograft.broker.request.Authorizer;
import io.lograft.dataplane.api.DataPlaneOptions;
import io.lograft.dataplane.api.IndexLimits;
import io.lograft.metadata.identity.QuorumVoters;
import io.lograft.metadata.identity.Voter;
import io.lograft.metadata.image.AclTable;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.session.SessionSettings;
import io.lograft.metadata.sim.SimLogFaults;
import io.lograft.metadata.sim.SimMetadataQuorum;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Nodes, their quorum and the network between them. */
final class SimulatedCluster {
    private static final int NODES = 3;

    private final SimScheduler scheduler;
    private final boolean kafka;
    private final SimNetwork network;
    private final SimMetadataQuorum quorum;
    private final boolean stallingQuorum;
    private final QuorumVoters voters;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<SimNode> clients = new ArrayList<>();
    private final Map<Fault.Kind, Integer> faults = new EnumMap<>(Fault.Kind.class);
    private int losses;
    private ClusterImage newest = ClusterImage.EMPTY;
    private boolean sourceUpgraded;
    private boolean enforcesAcls;

    private final SimulatedStore store;
    private SimulatedStore restorable;

    /** @param kafka whether Kafka clients will connect */
    SimulatedCluster(SimScheduler scheduler, boolean kafka) {
        this(scheduler, kafka, "n", null, null);
    }

    /** A cluster that runs links. Its nodes' names begin with the prefix, and it is on the neighbour's network unless that is null. */
    static SimulatedCluster linked(SimScheduler scheduler, String prefix, SimulatedCluster neighbour) {
        return new SimulatedCluster(scheduler, false, prefix, neighbour, null);
    }

    /** A cluster with tiered storage, whose restores read the other store. */
    static SimulatedCluster tiered(
            SimScheduler scheduler, String prefix, SimulatedStore store, SimulatedStore restorable) {
        return tiered(scheduler, prefix, store, restorable, null);
    }

    /** As above, on the neighbour's network unless that is null. */
    static SimulatedCluster tiered(
            SimScheduler scheduler,
            String prefix,
            SimulatedStore store,
            SimulatedStore restorable,
            SimulatedCluster neighbour) {
        SimulatedCluster cluster = new SimulatedCluster(scheduler, false, prefix, neighbour, store);

        cluster.restorable = restorable;
        return cluster;
    }

    private SimulatedCluster(
            SimScheduler scheduler, boolean kafka, String prefix, SimulatedCluster neighbour, SimulatedStore store) {
        this.store = store;
        this.kafka = kafka;
        this.scheduler = scheduler;
        SimRng rng = scheduler.rng("cluster");
        this.network = neighbour == null ? newNetwork(scheduler, rng) : neighbour.network;
        this.stallingQuorum = rng.chance(300);
        this.quorum = new SimMetadataQuorum(
                scheduler,
                NODES,
                stallingQuorum ? SimLogFaults.MANY : SimLogFaults.NONE,
                (one, other) -> !network.isCut(one, other) && !network.isCut(other, one));
        int loops = 1 + rng.nextInt(2);
        for (int id = 1; id <= NODES; id++) {
            nodes.add(new SimulatedNode(this, prefix, id, loops));
        }
        this.voters = new QuorumVoters(IntStream.range(0, NODES)
                .mapToObj(i -> new Voter(
                        i + 1, new Address(prefix + (i + 1), 9094), nodes.get(i).nodeAddress()))
                .toList());
        scheduler.note(loops + " loops for each node");
        scheduler.describeOnFailure(this::describe);
    }

    private static SimNetwork newNetwork(SimScheduler scheduler, SimRng rng) {
        SimNetwork network = new SimNetwork(scheduler, SimulatedCluster::sizeOf)
                .copying(SimulatedCluster::copy)
                .silenceTimeoutMs(1_500)
                .connectTimeoutMs(500)
                .delayMicros(50, new int[] {400, 400, 2_000, 10_000}[rng.nextInt(4)]);
        network.lossPerMille(new int[] {0, 0, 2, 10}[rng.nextInt(4)]);
        return network;
    }

    /** Null without tiered storage. */
    SimulatedStore store() {
        return store;
    }

    SimulatedStore restorable() {
        return restorable;
    }

    /** A message is Kafka's frame, or one of gRPC. */
    private static long sizeOf(Object message) {
        return message instanceof byte[] frame ? frame.length : ((MessageLite) message).getSerializedSize();
    }

    /** Brokers write into the batches that they get, and so must not get the sender's own. */
    private static Object copy(Object message) {
        if (message instanceof byte[] frame) {
            return frame.clone();
        }
        try {
            MessageLite sent = (MessageLite) message;
            return sent.getParserForType().parseFrom(sent.toByteArray());
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    SimScheduler scheduler() {
        return scheduler;
    }

    Profile profile() {
        // Only the profiles of even seeds maintain their logs often enough to evict.
        return Profile.of(store == null ? scheduler.seed() : 2 * scheduler.seed());
    }

    /** Whether every life of a node must use the newest files. Without those, an evicted Kafka producer's retry can be written twice. */
    boolean needsEvictedState() {
        return kafka && profile() == Profile.EVICTION;
    }

    SimNetwork network() {
        return network;
    }

    SimMetadataQuorum quorum() {
        return quorum;
    }

    /** Whether some metadata entries take seconds to commit, also after healing. */
    boolean hasStallingQuorum() {
        return stallingQuorum;
    }

    QuorumVoters voters() {
        return voters;
    }

    /** With every third seed each node has a rack of its own, and consumers read from followers. Otherwise empty. */
    String rack(int node) {
        return scheduler.seed() % NODES == 0 ? "rack" + node : "";
    }

    String rackOfClient(String name) {
        return rack(1 + Math.floorMod(name.hashCode() + scheduler.seed() / NODES, NODES));
    }

    List<SimulatedNode> nodes() {
        return nodes;
    }

    /** A machine for a client. */
    SimNode newClient(String name) {
        SimNode client = new SimNode(scheduler, name);
        clients.add(client);
        return client;
    }

    void killClients() {
        clients.stream().filter(SimNode::isAlive).forEach(SimNode::kill);
    }

    List<Integer> nodeIds() {
        return nodes.stream().map(SimulatedNode::id).toList();
    }

    List<Address> clientAddresses() {
        return nodes.stream().map(SimulatedNode::clientAddress).toList();
    }

    /** Small windows and short times, so that limits are met often. */
    DataPlaneOptions dataPlaneOptions(int id) {
        return new DataPlaneOptions(
                id,
                3_000,
                800,
                100,
                SessionSettings.DEFAULTS.sessionTimeoutMs(),
                32 << 10,
                8 << 10,
                128 << 10,
                1 << 20,
                2,
                new IndexLimits(1 << 20, 128));
    }

    void start() {
        SimRng rng = scheduler.rng("start");
        nodes.forEach(node -> scheduler.schedule(rng.between(0, 100), "start", node::start));
    }

    /** The newest committed metadata that any voter ever had. */
    ClusterImage newestImage() {
        for (SimulatedNode node : nodes) {
            ClusterImage image = quorum.image(node.id());
            if (image != null && image.version() > newest.version()) {
                newest = image;
            }
        }
        return newest;
    }

    /** Whether every node is up, has the newest metadata, and every partition is led with all its replicas in sync. */
    boolean isHealed() {
        newestImage();
        // Asked after every event: what is told at a glance comes first.
        return nodes.stream().allMatch(node -> node.image().version() == newest.version())
                && newest.topics().stream()
                        .allMatch(topic -> topic.partitions().stream().allMatch(SimulatedCluster::isWhole))
                && nodes.stream()
                        .allMatch(
                                node -> node.isInService(newest) && node.image().equals(newest));
    }

    /** From their next start on, the nodes enforce ACLs. Clients that have not logged in are super users. */
    void enforceAcls() {
        enforcesAcls = true;
    }

    Authorizer authorizer(Supplier<ClusterImage> images) {
        return enforcesAcls
                ? new AclAuthorizer(images, Set.of(AclTable.ANONYMOUS), false, Authorizer.ALLOW_ALL.certificates())
                : Authorizer.ALLOW_ALL;
    }

    /** From their next start on, the nodes see topic IDs at their link's source. */
    void upgradeSource() {
        sourceUpgraded = true;
    }

    boolean isSourceUpgraded() {
        return sourceUpgraded;
    }

    private static boolean isWhole(PartitionImage partition) {
        return partition.hasLeader()
                && partition.isr().size() == partition.replicas().size();
    }

    /** Runs until the condition holds, which is checked every 100 ms. If that takes too long, the invariant is violated. */
    void await(String invariant, BooleanSupplier condition, Supplier<String> state) {
        long deadlineMs = scheduler.nowMs() + Simulation.WAIT_MS;
        while (!condition.getAsBoolean()) {
            if (scheduler.nowMs() > deadlineMs) {
                throw violated(invariant, "not within " + Simulation.WAIT_MS + " ms; " + state.get());
            }
            scheduler.runFor(100);
        }
    }

    SimFailure violated(String invariant, String what) {
        return scheduler.failure(invariant + " violated: " + what, null);
    }

    void countFault(Fault.Kind kind) {
        faults.merge(kind, 1, Integer::sum);
    }

    /** A disk was replaced by an empty one, or the files of a replica were removed. */
    void countLoss() {
        losses++;
    }

    /** The leader changes of the partitions that exist now. */
    long leaderEpochs() {
        return newestImage().topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .mapToLong(PartitionImage::leaderEpoch)
                .sum();
    }

    /** Adds what the nodes have been through to the counts that only a workload knows. */
    Coverage coverage(
            long committedBatches,
            long acknowledgedBatches,
            long acknowledgedRecords,
            long readRecords,
            long leaderChanges,
            long elrElections) {
        return new Coverage(
                0,
                faults,
                committedBatches,
                acknowledgedBatches,
                acknowledgedRecords,
                readRecords,
                leaderChanges,
                nodes.stream().mapToLong(SimulatedNode::truncations).sum(),
                losses + nodes.stream().mapToLong(node -> node.disk().lossy()).sum(),
                elrElections,
                nodes.stream().mapToLong(node -> node.disk().duplicates()).sum(),
                quorum.snapshots(),
                0);
    }

    /** Where everybody stands, into the text of a failure. */
    private void describe(Consumer<String> out) {
        newestImage();
        out.accept("metadata version " + newest.version() + ", quorum led by " + quorum.leader());
        newest.topics()
                .forEach(topic -> IntStream.range(0, topic.partitions().size())
                        .forEach(i -> out.accept(topic.name() + "-" + i + ": " + topic.partition(i))));
        for (SimulatedNode node : nodes) {
            out.accept(node.node() + (node.node().isAlive() ? " lives" : " is down")
                    + (node.isServing() ? ", serves" : "") + ", metadata version "
                    + node.image().version() + ", fenced: "
                    + (newest.broker(node.id()) == null
                            ? "unknown"
                            : newest.broker(node.id()).fenced()));
            node.forEachPartition(partition -> out.accept(node.node() + " "
                    + partition.id() + ": " + partition.role() + " in epoch " + partition.leaderEpoch()
                    + ", log " + partition.log().logStartOffset() + ".."
                    + partition.log().endOffset() + ", position "
                    + partition.log().positionOffset() + ", high watermark " + partition.highWatermark()));
        }
    }
}
