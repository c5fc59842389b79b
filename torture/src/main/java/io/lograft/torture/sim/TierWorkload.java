package io.lograft.torture.sim;

import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.replica.Partition;
import io.lograft.dataplane.replica.ReplicaState;
import io.lograft.features.tiering.partition.PartitionObjects;
import io.lograft.metadata.op.TierConfigs;
import io.lograft.proto.Rpc;
import io.lograft.proto.tier.v1.Manifest;
import io.lograft.proto.v1.RestoreRequest;
import io.lograft.proto.v1.RestoreResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** One seed of a tiered topic. Its cluster and its store suffer faults; then a disk is replaced, all disks are, or the cluster is restored. */
@NullMarked
final class TierWorkload implements Simulation.Script {
    private static final long PHASE_MS = 12_000;
    private static final long RESTORE_MS_MAX = 120_000;
    private static final long FAULT_MS_MAX = 3_000;

    private static final String READERS = "readers";
    private static final long INTERVAL_MS = SimulatedStore.SETTINGS.uploadIntervalMs();

    private final SimScheduler scheduler;
    private final SimRng rng;
    private final SimulatedStore store;
    private final Region region;
    private final TierInvariants invariants;
    private final List<Fault> faults;
    private List<RawTransactor> transactors = List.of();
    private boolean followsLog = true;

    TierWorkload(SimScheduler scheduler, List<Fault> faults) {
        this.scheduler = scheduler;
        this.faults = faults;
        this.rng = scheduler.rng("tiers");
        this.store = new SimulatedStore(scheduler, "old");
        this.region = new Region(SimulatedCluster.tiered(scheduler, "a", store, store), 'a');
        this.invariants = new TierInvariants(region, store);
    }

    static List<Fault> plan(long seed) {
        return FaultPlan.of(seed, Simulation.NODES, PHASE_MS);
    }

    @Override
    public Coverage coverage() {
        return region.coverage();
    }

    @Override
    public void run() {
        boolean retains = region.cluster().profile() != Profile.RETENTION;
        TransactionHistory history = new TransactionHistory(region.cluster());
        TransactionalReplicas transactions = new TransactionalReplicas(region.cluster(), history);
        scheduler.afterEachEvent(() -> {
            if (followsLog) {
                transactions.check();
                region.invariants().check();
            }
            invariants.check(retains);
        });
        region.start();
        awaitStore(region);
        region.createTopic(
                Map.of(TierConfigs.ENABLE, "true", "local.retention.ms", Long.toString(rng.between(0, 1_500))));
        invariants.watch(region.partitions());
        transactors = region.partitions().stream()
                .map(id -> new RawTransactor(region.cluster(), history, id, false))
                .toList();
        transactors.forEach(RawTransactor::start);
        region.startWriting();
        runUnderFaults();
        switch ((int) (scheduler.seed() % 3)) {
            case 0 -> replaceOneDisk();
            case 1 -> replaceAllDisks();
            default -> restore();
        }
    }

    static void awaitStore(Region region) {
        region.await(
                "Progress",
                () -> region.cluster().isHealed()
                        && region.cluster().nodeIds().stream()
                                .allMatch(id ->
                                        TierConfigs.hasStore(region.cluster().newestImage(), id)));
    }

    private void runUnderFaults() {
        store.setFaultsPerMille(new int[] {0, 20, 100}[rng.nextInt(3)]);
        region.inject(faults);
        scheduler.runFor(PHASE_MS);
        region.heal();
        region.await("Progress", region.cluster()::isHealed);
        // The restarts that faults have scheduled must not end what follows.
        scheduler.runFor(FAULT_MS_MAX);
        store.setFaultsPerMille(0);
    }

    /** Also fails over while the store is down. */
    private void replaceOneDisk() {
        store.setDown(true);
        SimulatedNode victim = region.cluster().nodes().get(rng.nextInt(Simulation.NODES));
        victim.kill();
        scheduler.runFor(FAULT_MS_MAX);
        victim.restart();
        region.await("OutageDelaysNoProducer", region.cluster()::isHealed);
        int before = region.acknowledged();
        region.await("OutageDelaysNoProducer", () -> region.acknowledged() > before + 20);
        store.setDown(false);
        quiet();
        awaitUploads();
        scheduler.runFor(2_500);
        victim.kill();
        victim.disk().replace(rng);
        victim.restart();
        scheduler.runFor(500);
        region.await("Progress", region.cluster()::isHealed);
        checkProducers(victim);
        awaitStoreChecks();
        checkReads(region, "ReadsAsWithoutTiering", region.ledgers());
        region.await("OrphansAreDeleted", () -> !invariants.hasOrphans());
        invariants.watch(List.of());
        region.deleteTopic();
        region.await(
                "OrphansAreDeleted", () -> store.below(PartitionObjects.TOPICS).isEmpty());
    }

    /** Every replica must recognize a retry of what a recent producer wrote last. */
    private void checkProducers(SimulatedNode replaced) {
        Map<TopicIdPartition, Set<Long>> known = new HashMap<>();
        replaced.forEachPartition(replica -> known.put(replica.id(), producers(replica, 0)));
        for (SimulatedNode node : region.cluster().nodes()) {
            long recentMs = node.node().clock().wallMs() - Profile.PRODUCER_EXPIRATION_MS + 1_000;
            node.forEachPartition(replica -> {
                Set<Long> copied = known.get(replica.id());
                if (replica.role() == ReplicaState.LEADING
                        && copied != null
                        && replica.log().hasEvicted()
                        && !copied.containsAll(producers(replica, recentMs))) {
                    throw region.invariants()
                            .violated(
                                    "NewReplicaKnowsProducers",
                                    "the new replica of " + replica.id() + " knows " + copied + " of "
                                            + replica.log().producers().describe(100));
                }
            });
        }
    }

    private static Set<Long> producers(Partition replica, long sinceMs) {
        return replica.log().producers().describe(100).stream()
                .filter(producer -> producer.getLastWriteMs() >= sinceMs)
                .map(producer -> producer.getProducerId())
                .collect(Collectors.toSet());
    }

    private void replaceAllDisks() {
        List<LogLedger> written = region.ledgers();
        List<Manifest> uploaded = lose();
        region.cluster().nodes().forEach(node -> node.disk().replace(rng));
        store.setFaultsPerMille(50);
        region.cluster().nodes().forEach(SimulatedNode::restart);
        region.acceptLoss();
        scheduler.runFor(2_000);
        region.await("ManifestWins", region.cluster()::isHealed);
        store.setFaultsPerMille(0);
        requireEnds("ManifestWins", region, uploaded);
        awaitStoreChecks();
        checkReads(region, "ReadsAsWithoutTiering", written);
    }

    private void restore() {
        long offset = rng.between(0, region.ends().get(0));
        awaitStore(region);
        region.commit(READERS, offset);
        scheduler.runFor(INTERVAL_MS + SimulatedStore.LATE_MS_MAX);
        List<Manifest> uploaded = lose();
        long changes = store.changes();
        SimulatedStore fresh = new SimulatedStore(scheduler, "new");
        Region restored = new Region(SimulatedCluster.tiered(scheduler, "b", fresh, store), 'b');
        restored.start();
        awaitStore(restored);
        fresh.setFaultsPerMille(rng.chance(500) ? 10 : 0);
        RestoreRequest.Builder request = RestoreRequest.newBuilder().setFrom("old");
        long deadlineMs = scheduler.nowMs() + RESTORE_MS_MAX;
        do {
            if (scheduler.nowMs() > deadlineMs) {
                throw restored.invariants().violated("Progress", "the restore has not ended");
            }
            request.setCursor(restored.call(Rpc.RESTORE, request.build(), RestoreResponse::getError)
                    .getCursor());
        } while (!request.getCursor().isEmpty());
        fresh.setFaultsPerMille(0);
        restored.await("Progress", restored.cluster()::isHealed);
        requireEnds("RestoreIsComplete", restored, uploaded);
        awaitStoreChecks();
        checkReads(restored, "RestoreIsComplete", region.ledgers());
        if (restored.committed(READERS) != Math.min(offset, uploaded.get(0).getEndOffset())
                || store.changes() != changes) {
            throw restored.invariants()
                    .violated(
                            "RestoreIsComplete",
                            READERS + " has offset " + restored.committed(READERS) + " after " + offset
                                    + ", and the old store had " + (store.changes() - changes) + " changes");
        }
    }

    /** Kills all nodes, in half of the seeds after a quiet time. Returns the manifests. */
    private List<Manifest> lose() {
        if (rng.chance(500)) {
            quiet();
            awaitUploads();
        } else {
            transactors.forEach(RawTransactor::stop);
            region.stopWriting();
        }
        region.cluster().nodes().forEach(SimulatedNode::kill);
        region.cluster().killClients();
        followsLog = false;
        scheduler.runFor(SimulatedStore.LATE_MS_MAX + 1);
        invariants.onLoss();
        return region.partitions().stream().map(invariants::manifest).toList();
    }

    private static void checkReads(Region region, String invariant, List<LogLedger> expected) {
        region.invariants().checkReplicas(invariant, expected::get);
        UncommittedScan.ofAllReplicas(region, invariant, expected);
    }

    /** Each log has its manifest's records, and a marker for each transaction that spans their end. */
    private static void requireEnds(String invariant, Region region, List<Manifest> manifests) {
        List<Long> ends = manifests.stream()
                .map(manifest -> manifest.getEndOffset() + manifest.getTransactionsCount())
                .toList();
        region.cluster().scheduler().runFor(500);
        region.cluster()
                .nodes()
                .forEach(node -> node.forEachPartition(replica -> {
                    if (replica.metadata().topic().equals(Workload.TOPIC)
                            && replica.log().endOffset()
                                    != ends.get(replica.id().partition())) {
                        throw region.invariants()
                                .violated(
                                        invariant,
                                        "a replica of " + replica.id() + " ends at "
                                                + replica.log().endOffset() + ", and the manifests at " + ends);
                    }
                }));
    }

    /** A broker that has just started refuses remote reads, with a retriable error, until it has checked its store. */
    private void awaitStoreChecks() {
        scheduler.runFor(SimulatedStore.SETTINGS.settleMs());
    }

    private void quiet() {
        transactors.forEach(RawTransactor::stop);
        region.stopWriting();
        region.await(
                "Progress",
                () -> transactors.stream().allMatch(RawTransactor::isStopped)
                        && region.ledgers().stream().noneMatch(LogLedger::hasOpenTransactions));
    }

    /** The store may just have come back, so the leaders' longest pause between attempts is allowed for. */
    private void awaitUploads() {
        List<Long> ends = region.ends();
        long deadlineMs = scheduler.nowMs() + 2 * INTERVAL_MS + SimulatedStore.LATE_MS_MAX;
        while (region.partitions().stream()
                .anyMatch(id -> invariants.manifest(id).getEndOffset() < ends.get(id.partition()))) {
            if (scheduler.nowMs() > deadlineMs) {
                throw region.invariants().violated("QuietTopicsAreUploaded", "the logs end at " + ends);
            }
            scheduler.runFor(100);
        }
    }
}
