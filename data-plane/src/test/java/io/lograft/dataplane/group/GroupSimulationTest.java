package io.lograft.dataplane.group;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimFailure;
import io.lograft.base.sim.SimRng;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.TopicCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Members that come, go, die, stand still and never release, topics that change, and coordinators that fail over; with
 * {@link GroupInvariants} after every event, and peace at the end. A failure names its seed. More seeds: {@code
 * -Dlograft.sim.seeds=5000 -Dlograft.sim.first=1000}.
 */
@Tag("integration")
class GroupSimulationTest {
    private static final int SEEDS = Integer.getInteger("lograft.sim.seeds", 100);
    private static final long FIRST_SEED = Long.getLong("lograft.sim.first", 1);
    private static final int MEMBERS = 6;
    private static final long CHAOS_MS = 60_000;
    private static final long PEACE_MS = 120_000;
    private static final List<GroupSubscription> SUBSCRIPTIONS = List.of(
            new GroupSubscription(List.of("orders"), ""),
            new GroupSubscription(List.of("orders", "payments"), ""),
            new GroupSubscription(List.of(), "pay.*|ship.*"));

    @Test
    void groupsSurviveWhatHappens() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            new Run(seed).run();
        }
    }

    private static final class Run {
        private final GroupWorld world;
        private final SimRng rng;
        private final List<SimMember> members = new ArrayList<>();
        private final GroupInvariants invariants;

        Run(long seed) {
            world = new GroupWorld(seed, GroupLimits.DEFAULTS);
            rng = world.scheduler.rng("chaos");
            Map<TopicIdPartition, Long> acknowledged = new TreeMap<>();
            for (int i = 0; i < MEMBERS; i++) {
                String instance = i % 3 == 0 ? "place" + i : "";
                members.add(new SimMember(world, "m" + i, instance, anySubscription(), acknowledged));
            }
            invariants = new GroupInvariants(world, members, acknowledged);
        }

        private GroupSubscription anySubscription() {
            return SUBSCRIPTIONS.get(rng.nextInt(SUBSCRIPTIONS.size()));
        }

        void run() {
            world.topics(world.topics.with("orders", 6).with("payments", 3));
            world.lead();
            world.scheduler.afterEachEvent(invariants::check);
            world.partition.commitDelayMs(rng.nextInt(10));
            while (world.scheduler.nowMs() < CHAOS_MS) {
                disturb();
                world.scheduler.runFor(rng.between(0, 1_000));
            }
            peace();
            try {
                world.scheduler.runUntil("EventuallyConverges", invariants::hasConverged, PEACE_MS);
            } catch (SimFailure failure) {
                throw new AssertionError(invariants.state(), failure);
            }
        }

        private void disturb() {
            SimMember member = members.get(rng.nextInt(MEMBERS));
            int what = rng.nextInt(14);
            world.scheduler.note("disturbance " + what + " of " + member.id());
            if (what >= 10) {
                disturbCoordinator(what);
            } else if (!member.isRunning()) {
                member.start();
            } else {
                disturb(member, what);
            }
        }

        private void disturb(SimMember member, int what) {
            switch (what) {
                case 0, 1 -> member.kill();
                case 2 -> member.leave();
                case 3, 4 -> member.loseConnection();
                case 5 -> member.stall();
                case 6 -> member.goOn();
                case 7 -> member.refuseToRelease();
                case 8 -> member.behave();
                default -> member.subscribe(anySubscription());
            }
        }

        private void disturbCoordinator(int what) {
            switch (what) {
                case 10 -> failOver();
                case 11 -> {
                    world.partition.refuseAppends(ErrorCode.NOT_ENOUGH_REPLICAS);
                    world.scheduler.runFor(rng.between(0, 500));
                    world.partition.refuseAppends(ErrorCode.NONE);
                }
                case 12 -> {
                    world.partition.holdCommits();
                    world.scheduler.runFor(rng.between(0, 500));
                    if (rng.chance(500)) {
                        world.partition.timeOut();
                        world.scheduler.runFor(rng.between(0, 500));
                    }
                    world.partition.commit();
                }
                default -> changeTopics();
            }
        }

        private void failOver() {
            world.endLeadership();
            world.scheduler.runFor(rng.between(0, 300));
            if (rng.chance(500)) {
                world.partition.loseUncommitted();
            }
            world.lead();
        }

        private void changeTopics() {
            switch (rng.nextInt(3)) {
                case 0 -> {
                    TopicCatalog.Entry before = world.topics.topic("shipments");
                    world.topics(world.topics.with("shipments", before == null ? 2 : before.partitions() + 1));
                }
                case 1 -> world.topics(world.topics.without("shipments"));
                default -> {
                    int partitions = world.topics.topic("orders").partitions();
                    world.topics(world.topics.with("orders", Math.min(12, partitions + 1)));
                }
            }
        }

        private void peace() {
            for (SimMember member : members) {
                member.behave();
                if (!member.isRunning()) {
                    member.start();
                }
            }
        }
    }
}
