package io.lograft.dataplane.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimFailure;
import io.lograft.base.sim.SimRng;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupPhase;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.group.image.GroupImage;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Classic, KIP-848 and gRPC members come and go in one group, while replies are lost and the coordinator fails over. More seeds:
 * {@code -Dlograft.sim.seeds=5000 -Dlograft.sim.first=1000}.
 */
@Tag("integration")
class MixedGroupSimulationTest {
    private static final int SEEDS = Integer.getInteger("lograft.sim.seeds", 100);
    private static final long FIRST_SEED = Long.getLong("lograft.sim.first", 1);
    private static final int PARTITIONS = 7;
    private static final int SLOTS = 4;
    private static final List<SimKafkaMember.Kind> KINDS = List.of(SimKafkaMember.Kind.values());

    @Test
    void partitionsHaveOneOwnerCommitsSurviveAndGroupsConverge() {
        Set<GroupType> migratedTo = EnumSet.noneOf(GroupType.class);
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            Run run = new Run(seed, migratedTo);
            try {
                run.run();
            } catch (SimFailure failure) {
                throw new AssertionError("seed " + seed + ": " + run, failure);
            }
        }
        assertEquals(Set.of(GroupType.CONSUMER, GroupType.CLASSIC), migratedTo);
    }

    private static final class Run {
        private final GroupWorld world;
        private final SimRng rng;
        private final Set<GroupType> migratedTo;
        private final Map<TopicIdPartition, Long> acknowledged = new TreeMap<>();
        private final Map<Integer, SimKafkaMember> members = new TreeMap<>();
        private final SimMember grpc;
        private GroupImage previous = GroupImage.NONE;
        private int started;

        Run(long seed, Set<GroupType> migratedTo) {
            this.migratedTo = migratedTo;
            world = new GroupWorld(seed, GroupLimits.DEFAULTS);
            rng = world.scheduler.rng("chaos");
            grpc = new SimMember(
                    world, "grpc", "", new GroupSubscription(List.of(KafkaRequests.TOPIC), ""), acknowledged);
        }

        void run() {
            world.topics(world.topics.with(KafkaRequests.TOPIC, PARTITIONS));
            world.lead();
            world.scheduler.afterEachEvent(this::check);
            world.partition.commitDelayMs(rng.nextInt(30));
            while (world.scheduler.nowMs() < 120_000) {
                disturb();
                world.scheduler.runFor(rng.between(0, 3_000));
            }
            members.values().forEach(member -> member.losesReplies = false);
            // Shorter than the rebalance timeout, which would hide a stalled rebalance.
            world.scheduler.runUntil("the group converges", this::hasConverged, 50_000);

            world.scheduler.runFor(20_000);
            int generation = world.committed().generation();
            failOver();
            world.scheduler.runFor(20_000);
            world.scheduler.runUntil(
                    "a failover causes no rebalance",
                    () -> hasConverged() && world.committed().generation() == generation,
                    1);
            assertEquals(world.image().bytes(), world.groups.stateBytes());
        }

        private void disturb() {
            switch (rng.nextInt(9)) {
                case 0 -> failOver();
                case 1 -> {
                    world.partition.refuseAppends(ErrorCode.NOT_ENOUGH_REPLICAS);
                    world.scheduler.runFor(rng.between(0, 500));
                    world.partition.refuseAppends(ErrorCode.NONE);
                }
                case 2 -> {
                    world.partition.holdCommits();
                    world.scheduler.runFor(rng.between(0, 500));
                    world.partition.timeOut();
                    world.scheduler.runFor(rng.between(0, 500));
                    world.partition.commit();
                }
                case 3, 4 -> {
                    if (grpc.isRunning()) {
                        grpc.kill();
                    } else if (rng.chance(300)) {
                        grpc.start();
                    }
                }
                default -> replace(rng.nextInt(SLOTS));
            }
        }

        private void replace(int slot) {
            SimKafkaMember old = members.remove(slot);
            if (old != null) {
                old.stop(rng.chance(700));
            }
            if (rng.chance(700)) {
                SimKafkaMember.Kind kind = KINDS.get(rng.nextInt(5) / 2);
                members.put(
                        slot,
                        new SimKafkaMember(world, kind, "m" + ++started, slot == 0 ? "static" : "", acknowledged));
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

        private void check() {
            GroupImage group = world.committed();
            List<TopicIdPartition> read = read();
            assertEquals(Set.copyOf(read).size(), read.size(), "a partition has two owners");
            acknowledged.forEach(
                    (id, offset) -> assertTrue(group.offsets().get(id).offset() >= offset, "a commit was lost"));
            if (group.type() != previous.type() && !previous.members().isEmpty()) {
                migratedTo.add(group.type());
            }
            previous = group;
        }

        /** What current members consume. A member that has been removed cannot commit. */
        private List<TopicIdPartition> read() {
            Set<String> current = world.committed().members().ids();
            List<TopicIdPartition> read = new ArrayList<>(current.contains(grpc.id()) ? grpc.reading() : Set.of());
            members.values().stream()
                    .filter(member -> current.contains(member.id()))
                    .forEach(member -> read.addAll(member.reading()));
            return read;
        }

        private boolean hasConverged() {
            GroupImage group = world.committed();
            int running = members.size() + (grpc.isRunning() ? 1 : 0);
            boolean classic = !grpc.isRunning()
                    && members.values().stream().noneMatch(member -> member.kind == SimKafkaMember.Kind.CONSUMER);
            return group.members().size() == running
                    && (running == 0
                            || (group.phase() == GroupPhase.STABLE
                                    && group.isClassic() == classic
                                    && read().size() == PARTITIONS));
        }

        @Override
        public String toString() {
            return world.committed().phase() + " " + world.committed().members().ids() + " " + members + " " + grpc;
        }
    }
}
