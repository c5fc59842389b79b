package io.lograft.dataplane;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimFailure;
import io.lograft.base.sim.SimNetwork;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.coordinator.Accounts;
import io.lograft.dataplane.coordinator.Accounts.Entry;
import io.lograft.dataplane.coordinator.HostedPeek;
import io.lograft.dataplane.coordinator.Shard;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.store.LogContents;
import io.lograft.dataplane.replica.Partition;
import io.lograft.proto.batch.EmptyBatch;
import io.lograft.proto.batch.RecordBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Three brokers with {@link Accounts} on two partitions, clients, and what happens to them, from one seed. Held after each
 * event: equal images at equal offsets, nothing half applied; and whenever a node begins to lead: everything is there that was
 * confirmed before.
 */
final class ShardCluster {
    private static final int BROKERS = 3;
    private static final int PARTITIONS = 2;
    private static final int TELLERS = 4;

    private final SimScheduler scheduler;
    private final SimRng rng;
    private final List<SimBroker> brokers;
    private final TinyController controller;
    private final SimFaults trouble;
    private final boolean compacting;
    private final int faultGapMaxMs;
    private final List<TopicIdPartition> ids = new ArrayList<>();
    private final List<SimTeller> tellers = new ArrayList<>();
    private final Map<Integer, SimHost> hosts = new HashMap<>();

    /** The image at each offset, as it was first seen there. */
    private final List<Map<Long, Object>> images = new ArrayList<>();

    /** What was last seen of each replica. */
    private final Map<Partition, Long> seen = new HashMap<>();

    private boolean healing;
    private int leaderships;
    private int faults;

    ShardCluster(long seed, Function<SimNode, SimBroker.StorePlan> plans, LogConfig config) {
        scheduler = new SimScheduler(seed);
        rng = scheduler.rng("scenario");
        SimNetwork network = SimBroker.network(scheduler, rng);
        compacting = config.compact();
        // Logs are looked at every 30 s: compaction needs nodes that live longer than that.
        faultGapMaxMs = compacting ? 40_000 : new int[] {150, 700, 2_000}[rng.nextInt(3)];
        brokers = SimBroker.several(BROKERS, scheduler, network, 1 + rng.nextInt(2), plans);
        TopicId topic = new TopicId(rng.nextLong(), rng.nextLong());
        for (int i = 0; i < PARTITIONS; i++) {
            ids.add(new TopicIdPartition(topic, i));
            images.add(new HashMap<>());
        }
        controller = new TinyController(scheduler, brokers, ids, 1 + rng.nextInt(2), config);
        trouble = new SimFaults(scheduler, rng, network, brokers, controller, true);
        for (SimBroker broker : brokers) {
            broker.join(controller);
            broker.fitOut(plane -> {
                SimHost host = new SimHost(shard -> onLead(broker, shard));
                hosts.put(broker.id(), host);
                plane.host("t", host);
            });
        }
        for (int i = 0; i < PARTITIONS * TELLERS; i++) {
            tellers.add(new SimTeller(scheduler, this, i % PARTITIONS, i / PARTITIONS, compacting ? 200 : 20));
        }
        scheduler.afterEachEvent(this::check);
    }

    /** Runs the scenario: start, faults for so long, then health, and everything must be there. */
    void run(long faultyMs) {
        start();
        scheduler.schedule(rng.between(50, 500), "fault", this::nextFault);
        scheduler.runFor(faultyMs);
        healing = true;
        trouble.heal();
        try {
            converge();
        } catch (SimFailure stuck) {
            throw scheduler.failure("did not converge", stuck);
        }
    }

    void start() {
        brokers.forEach(broker -> scheduler.schedule(rng.between(0, 100), "start", broker::start));
        scheduler.runUntil("all partitions are led at first", this::allLed, 5_000);
    }

    private void converge() {
        scheduler.runUntil("all replicas are in sync after healing", controller::allInSync, 30_000);
        scheduler.runUntil("all partitions are led after healing", this::allLed, 10_000);
        scheduler.runFor(200);
        tellers.forEach(SimTeller::stop);
        scheduler.runUntil("all transfers are answered", () -> tellers.stream().allMatch(SimTeller::isDone), 30_000);
        scheduler.runUntil("all replicas have the same image", this::allEqual, 10_000);
    }

    /** Clients end what they have begun. */
    void stop() {
        tellers.forEach(SimTeller::stop);
        scheduler.runUntil("all transfers are answered", () -> tellers.stream().allMatch(SimTeller::isDone), 30_000);
    }

    /** Records that were applied on all nodes, in the lives that they are in. */
    int applied() {
        return hosts.values().stream().mapToInt(SimHost::applied).sum();
    }

    SimHost hostOf(SimBroker broker) {
        return hosts.get(broker.id());
    }

    /** Who leads the partition, or leads it in the eyes of a client that knows no better. */
    SimBroker anyLeader(int partition, SimRng by) {
        SimBroker leader = leader(partition);
        SimBroker chosen = leader == null || by.chance(100) ? brokers.get(by.nextInt(BROKERS)) : leader;
        return chosen.dataPlane() == null ? null : chosen;
    }

    SimBroker leader(int partition) {
        int leader = controller.leader(ids.get(partition));
        return leader < 0 ? null : brokers.get(leader - 1);
    }

    SimScheduler scheduler() {
        return scheduler;
    }

    /** Faults, leaderships, confirmed transfers, refused ones, batches of which compaction has left nothing. */
    int[] coverage() {
        return new int[] {
            faults,
            leaderships,
            (int) tellers.stream().mapToLong(SimTeller::confirmed).sum(),
            tellers.stream().mapToInt(teller -> teller.refused).sum(),
            compacting ? emptyBatches() : 0
        };
    }

    private int emptyBatches() {
        int empty = 0;
        for (SimBroker broker : brokers) {
            for (TopicIdPartition id : ids) {
                empty += (int) LogContents.of(broker.node().disk(), DiskPlan.DIRECTORY, id).stream()
                        .filter(batch -> EmptyBatch.is(RecordBatch.of(batch)))
                        .count();
            }
        }
        return empty;
    }

    /** A client was told so: the current leader knows it. */
    void onConfirmed(SimTeller teller) {
        SimBroker leader = leader(teller.partition());
        SimHost.Led led = leader == null || leader.dataPlane() == null
                ? null
                : hostOf(leader).led(teller.partition());
        if (led != null && isNewest(leader, teller.partition())) {
            checkHolds(leader, led.shard(), teller);
        }
    }

    private void onLead(SimBroker broker, Shard<Map<String, Entry>> shard) {
        leaderships++;
        scheduler.note(broker.node() + " coordinates partition " + shard.partition());
        if (isNewest(broker, shard.partition())) {
            tellers.stream()
                    .filter(teller -> teller.partition() == shard.partition())
                    .forEach(teller -> checkHolds(broker, shard, teller));
            checkSum(broker, shard.partition(), shard.committed());
        }
    }

    /** Whether nobody was elected since the broker was. */
    private boolean isNewest(SimBroker broker, int partition) {
        TopicIdPartition id = ids.get(partition);
        boolean[] newest = {false};
        broker.forEachPartition(it -> newest[0] |= it.id().equals(id)
                && it.leaderEpoch() == controller.leaderEpoch(id)
                && controller.leader(id) == broker.id());
        return newest[0];
    }

    private void checkHolds(SimBroker broker, Shard<Map<String, Entry>> shard, SimTeller teller) {
        long held = Accounts.valueOf(shard.committed(), teller.name());
        if (held < teller.confirmed() || held > teller.possible()) {
            throw scheduler.failure(
                    broker.node() + " leads partition " + shard.partition() + " with " + held + " transfers of "
                            + teller.name() + "; " + teller.confirmed() + " were confirmed, at most "
                            + teller.possible() + " can be there",
                    null);
        }
    }

    private void checkSum(SimBroker broker, int partition, Map<String, Entry> image) {
        if (Accounts.sum(image) != 0) {
            throw scheduler.failure(
                    broker.node() + " has half a transfer on partition " + partition + ": " + image, null);
        }
    }

    /** After each event. What a compacted log leads to halfway is nobody's image. */
    private void check() {
        if (!compacting) {
            brokers.forEach(broker -> broker.forEachPartition(partition -> check(broker, partition)));
        }
    }

    @SuppressWarnings("unchecked")
    private void check(SimBroker broker, Partition partition) {
        if (isEnded(partition)) {
            return;
        }
        long end = HostedPeek.endOffset(partition);
        Long before = seen.put(partition, end);
        if (before != null && before == end) {
            return;
        }
        int index = partition.id().partition();
        Map<String, Entry> image = (Map<String, Entry>) HostedPeek.image(partition);
        Object first = images.get(index).putIfAbsent(end, image);
        if (first != null && !first.equals(image)) {
            throw scheduler.failure(
                    broker.node() + " has at offset " + end + " of partition " + index + " " + image
                            + ", before it was " + first,
                    null);
        }
        checkSum(broker, index, image);
    }

    private static boolean isEnded(Partition partition) {
        return switch (partition.role()) {
            case OFFLINE, CLOSED -> true;
            default -> false;
        };
    }

    boolean allLed() {
        for (int i = 0; i < PARTITIONS; i++) {
            SimBroker leader = leader(i);
            if (leader == null || leader.dataPlane() == null || hostOf(leader).led(i) == null) {
                return false;
            }
        }
        return true;
    }

    private boolean allEqual() {
        Map<Integer, List<Object>> states = new LinkedHashMap<>();
        brokers.forEach(broker -> broker.forEachPartition(
                partition -> states.computeIfAbsent(partition.id().partition(), none -> new ArrayList<>())
                        .add(List.of(HostedPeek.endOffset(partition), HostedPeek.image(partition)))));
        return states.values().stream()
                .allMatch(
                        all -> all.size() == BROKERS && all.stream().distinct().count() == 1);
    }

    private void nextFault() {
        if (healing) {
            return;
        }
        faults++;
        SimBroker victim = brokers.get(rng.nextInt(BROKERS));
        SimBroker other = brokers.get(rng.nextInt(BROKERS));
        int kind = rng.nextInt(SimFaults.KINDS + 3);
        if (kind < SimFaults.KINDS) {
            trouble.strike(kind, victim, other);
        } else {
            controller.moveLeader(ids.get(rng.nextInt(PARTITIONS)));
        }
        scheduler.schedule(rng.between(20, faultGapMaxMs), "fault", this::nextFault);
    }
}
