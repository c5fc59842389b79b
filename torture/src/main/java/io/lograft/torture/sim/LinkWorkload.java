package io.lograft.torture.sim;

import io.lograft.base.sim.SimNetwork;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import io.lograft.metadata.image.LinksImage;
import io.lograft.proto.v1.AlterLinkRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** One seed of two linked clusters. Both suffer faults while a topic is copied; then it is moved, its source is lost, or its source changes. */
@NullMarked
final class LinkWorkload implements Simulation.Script {
    private static final long PHASE_MS = 12_000;
    private static final String READERS = "readers";

    /** A group that has begun to commit in the copy's cluster. */
    private static final String MOVED = "moved";

    private final SimScheduler scheduler;
    private final SimRng rng;
    private final Region source;
    private final Region copy;
    private final TransactionHistory history;
    private final List<Fault> faults;
    private List<RawTransactor> transactors = List.of();
    private boolean transacting = true;
    private long movedOffset = -1;

    LinkWorkload(SimScheduler scheduler, List<Fault> faults) {
        this.scheduler = scheduler;
        this.faults = faults;
        this.rng = scheduler.rng("links");
        this.source = new Region(SimulatedCluster.linked(scheduler, "a", null), 'a');
        this.copy = new Region(SimulatedCluster.linked(scheduler, "b", source.cluster()), 'b');
        this.history = new TransactionHistory(source.cluster());
    }

    /** There is no way back to a source without topic IDs, so only seeds that change their source have one. */
    static boolean hasOldSource(long seed) {
        return seed % 9 == 2;
    }

    static List<Fault> plan(long seed) {
        return FaultPlan.of(seed, Simulation.NODES, 2 * PHASE_MS);
    }

    @Override
    public Coverage coverage() {
        return source.coverage().plus(copy.coverage());
    }

    @Override
    public void run() {
        TransactionalReplicas transactions = new TransactionalReplicas(source.cluster(), history);
        scheduler.afterEachEvent(() -> {
            if (transacting) {
                transactions.check();
            }
            source.invariants().check();
            copy.invariants().check();
        });
        source.start();
        copy.start();
        source.createTopic();
        source.commit(READERS, 0);
        transactors = source.partitions().stream()
                .map(id -> new RawTransactor(source.cluster(), history, id, false))
                .toList();
        transactors.forEach(RawTransactor::start);
        source.startWriting();
        scheduler.runFor(500);
        copy.linkFrom(source);
        copy.await(
                "Progress", () -> !copy.partitions().isEmpty() && copy.cluster().isHealed());
        copy.startWriting();
        mirrorUnderFaults();
        switch ((int) (scheduler.seed() % 3)) {
            case 0 -> move();
            case 1 -> loseSource();
            default -> changeSource();
        }
    }

    private void mirrorUnderFaults() {
        inject(0);
        for (long untilMs = scheduler.nowMs() + PHASE_MS; scheduler.nowMs() < untilMs; ) {
            scheduler.runFor(300);
            followGroups();
        }
        heal();
        if (rng.chance(400)) {
            // Long enough for retention to delete records, and for compaction to remove markers.
            copy.alterLink(AlterLinkRequest.newBuilder().setPaused(true));
            scheduler.runFor(Profile.DELETE_RETENTION_MS + 5_000);
            copy.alterLink(AlterLinkRequest.newBuilder().setPaused(false));
        }
        List<Long> ends = source.ends();
        awaitCopy(copy, ends);
    }

    private void followGroups() {
        source.commit(READERS, source.ends().get(0));
        source.commit(MOVED, source.ends().get(0) % 5);
        long offset = copy.committed(READERS);
        if (offset > copy.ends().get(0)) {
            throw copy.invariants()
                    .violated(
                            "GroupOffsetsStayInTheCopy",
                            READERS + " has offset " + offset + ", and the copy ends at " + copy.ends());
        }
        if (movedOffset < 0 && copy.ends().get(0) > 10) {
            movedOffset = copy.ends().get(0);
            copy.commit(MOVED, movedOffset);
        }
        if (copy.committed(MOVED) < movedOffset) {
            throw copy.invariants()
                    .violated(
                            "GroupOffsetsStayInTheCopy",
                            "the link replaced the offset " + movedOffset + " that " + MOVED + " had committed here");
        }
    }

    /** The promotion is requested while the copy is behind. */
    private void move() {
        copy.alterLink(AlterLinkRequest.newBuilder().setPaused(true));
        scheduler.runFor(1_500);
        quiet();
        List<Long> ends = source.ends();
        source.commit(READERS, ends.get(0));
        copy.alterLink(AlterLinkRequest.newBuilder()
                .setPaused(false)
                .setKeepDeletedKeys(true)
                .setRateBytes(2_000));
        copy.inject(during(1, 1));
        copy.promote(false);
        if (!reaches(copy, ends) || copy.committed(READERS) != ends.get(0)) {
            throw copy.invariants()
                    .violated(
                            "PromotionIsComplete",
                            "the copy ends at " + copy.ends() + " with group offset " + copy.committed(READERS)
                                    + ", and the source at " + ends);
        }
        heal();
        goBack();
    }

    private void loseSource() {
        source.cluster()
                .nodes()
                .forEach(one -> copy.cluster()
                        .nodes()
                        .forEach(other -> source.cluster().network().cut(one.node(), other.node())));
        scheduler.runFor(rng.between(0, 1_000));
        copy.promote(true);
        quiet();
        heal();
        goBack();
    }

    private void goBack() {
        int before = copy.acknowledged();
        copy.await(
                "PromotionEndsTheCopy",
                () -> copy.acknowledged() > before
                        && copy.ledgers().stream().noneMatch(LogLedger::hasOpenTransactions));
        copy.invariants().checkReplicas("NoAbortedRecordIsRead", copy.ledgers()::get);
        source.linkFrom(copy);
        inject(1);
        scheduler.runFor(PHASE_MS);
        heal();
        copy.stopWriting();
        source.await("Progress", () -> !source.mirror().getLink().isEmpty());
        awaitCopy(source, copy.ends());
        // Before the promotion, which would abort them.
        source.await(
                "WayBackKeepsOnlyCommonRecords",
                () -> source.ledgers().stream().noneMatch(LogLedger::hasOpenTransactions));
        copy.invariants().mirrors(source.ledgers()::get);
        source.promote(false);
        source.await("Progress", source.cluster()::isHealed);
        source.invariants().checkReplicas("WayBackKeepsOnlyCommonRecords", copy.ledgers()::get);
        copy.await("Progress", () -> !copy.mirror().getLink().isEmpty());
    }

    /** The source loses its records, or its topic, and gets others while the link is not looking. */
    private void changeSource() {
        quiet();
        List<Long> ends = source.ends();
        awaitCopy(copy, ends);
        copy.invariants().checkReplicas("NoAbortedRecordIsRead", source.ledgers()::get);
        copy.alterLink(AlterLinkRequest.newBuilder().setPaused(true));
        boolean oldSource = hasOldSource(scheduler.seed());
        if (oldSource && scheduler.seed() % 4 == 0) {
            copy.cluster().upgradeSource();
            copy.cluster().nodes().forEach(SimulatedNode::kill);
            copy.cluster().nodes().forEach(SimulatedNode::restart);
        }
        copy.await("Progress", copy.cluster()::isHealed);
        if (rng.chance(500)) {
            source.deleteTopic();
            source.createTopic();
        } else {
            source.cluster().nodes().forEach(SimulatedNode::kill);
            source.cluster().nodes().forEach(node -> node.disk().replace(rng));
            source.cluster().nodes().forEach(SimulatedNode::restart);
            source.acceptLoss();
        }
        source.writeBatches(rng.chance(500) ? 20 : ends.get(0) + ends.get(1));
        copy.alterLink(AlterLinkRequest.newBuilder().setPaused(false).setKeepDeletedKeys(true));
        // Where retention has passed the copy's end in the same topic, the copy starts over and has nothing left that
        // could differ.
        copy.await(
                "NeverContinuesAnotherLog",
                () -> IntStream.range(0, ends.size())
                        .allMatch(index -> !LinksImage.partition(copy.mirror(), index)
                                        .getStopped()
                                        .isEmpty()
                                || (!oldSource && copy.ledgers().get(index).start() >= ends.get(index))));
    }

    private void quiet() {
        transactors.forEach(RawTransactor::stop);
        source.stopWriting();
        source.await(
                "Progress",
                () -> transactors.stream().allMatch(RawTransactor::isStopped) && !history.hasOpenTransactions());
        scheduler.runFor(RawTransactor.TIMEOUT_MS);
        transacting = false;
    }

    /** An operator accepts missed tombstones, and retention or compaction at a source without topic IDs. No other stop may occur. */
    private void awaitCopy(Region region, List<Long> ends) {
        region.await("Progress", () -> {
            for (String reason : region.stops()) {
                boolean skipped = hasOldSource(scheduler.seed()) && reason.contains("--skip-deleted-records");
                if (!skipped && !reason.contains("--keep-deleted-keys")) {
                    throw region.invariants().violated("StopsOnlyForAReason", reason);
                }
                region.alterLink(AlterLinkRequest.newBuilder()
                        .setPaused(false)
                        .setKeepDeletedKeys(true)
                        .setSkipDeletedRecords(skipped));
            }
            return reaches(region, ends) && region.cluster().isHealed();
        });
    }

    private static boolean reaches(Region region, List<Long> ends) {
        List<Long> own = region.ends();
        return !own.isEmpty() && IntStream.range(0, ends.size()).allMatch(index -> own.get(index) >= ends.get(index));
    }

    /** A third of the phase's faults each go to the source, to the copy, and between them. */
    private void inject(int phase) {
        source.inject(during(phase, 0));
        copy.inject(during(phase, 1));
        SimNetwork network = source.cluster().network();
        for (Fault fault : during(phase, 2)) {
            SimNode one = source.cluster().nodes().get(fault.node()).node();
            SimNode other = copy.cluster().nodes().get(fault.other()).node();
            scheduler.schedule(fault.atMs(), "cut between the clusters", () -> network.cut(one, other));
            scheduler.schedule(
                    Math.min(PHASE_MS, fault.atMs() + fault.forMs()), "heal", () -> network.heal(one, other));
        }
    }

    private List<Fault> during(int phase, int share) {
        return faults.stream()
                .filter(fault -> fault.atMs() / PHASE_MS == phase && Math.floorMod(fault.salt(), 3) == share)
                .map(fault -> new Fault(
                        fault.atMs() % PHASE_MS,
                        fault.kind(),
                        fault.node(),
                        fault.other(),
                        fault.forMs(),
                        fault.salt()))
                .toList();
    }

    private void heal() {
        source.heal();
        copy.heal();
        source.await(
                "Progress", () -> source.cluster().isHealed() && copy.cluster().isHealed());
    }
}
