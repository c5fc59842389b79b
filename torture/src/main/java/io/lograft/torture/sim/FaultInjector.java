package io.lograft.torture.sim;

import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimNetwork;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.session.SessionSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;

/** Does to a cluster what a plan says, and brings it back to health at the end. */
final class FaultInjector {
    private static final long SUPERVISOR_MS = 300;
    private static final long SILENCE_MS = 1_500;
    private static final long COPY_LOOK_MS = 5;
    private static final int COPY_LOOKS = 300;

    private final SimulatedCluster cluster;
    private final TopicAdmin admin;
    private final ToLongFunction<TopicIdPartition> committedEnd;
    private final BooleanSupplier topicRenewal;
    private final LongConsumer silence;
    private final SimScheduler scheduler;
    private final SimNetwork network;

    private boolean over;

    FaultInjector(
            SimulatedCluster cluster,
            TopicAdmin admin,
            ToLongFunction<TopicIdPartition> committedEnd,
            BooleanSupplier topicRenewal,
            LongConsumer silence) {
        this.cluster = cluster;
        this.admin = admin;
        this.committedEnd = committedEnd;
        this.topicRenewal = topicRenewal;
        this.silence = silence;
        this.scheduler = cluster.scheduler();
        this.network = cluster.network();
    }

    void start(List<Fault> faults) {
        faults.forEach(fault -> scheduler.schedule(fault.atMs(), "fault", () -> inject(fault)));
        supervise();
    }

    /** No more faults, and everything works again. */
    void heal() {
        over = true;
        network.healAll();
        for (SimulatedNode node : cluster.nodes()) {
            for (SimulatedNode other : cluster.nodes()) {
                network.slowDown(node.node(), other.node(), 0);
            }
            node.node().resume();
            if (node.node().isAlive()) {
                node.disk().mend();
            } else {
                node.restart();
            }
            cluster.quorum().releaseWithSnapshot(node.id());
        }
    }

    /** As an init system does: a node that ended by itself is started again. */
    private void supervise() {
        scheduler.schedule(SUPERVISOR_MS, "supervisor", () -> {
            for (SimulatedNode node : cluster.nodes()) {
                if (node.endedByItself()) {
                    scheduler.note(node.node() + " is started again by its supervisor");
                    node.restart();
                }
            }
            supervise();
        });
    }

    private void inject(Fault fault) {
        if (over) {
            return;
        }
        scheduler.note("fault: " + fault);
        SimulatedNode node = cluster.nodes().get(fault.node());
        SimulatedNode other = cluster.nodes().get(fault.other());
        SimRng rng = scheduler.rng("fault " + fault.salt());
        boolean came = switch (fault.kind()) {
            case CRASH -> down(node, fault, rng, false);
            case KILL -> kill(node, fault);
            case WIPE -> canSpare(node) && down(node, fault, rng, true);
            case CRASH_ALL -> crashAll(fault, rng);
            case CUT, CUT_ONE_WAY -> node != other && cut(node, other, fault, rng);
            case SWIZZLE -> swizzle(fault, rng);
            case PAUSE -> pause(node, fault);
            case RESET -> node != other && reset(node, other);
            case SLOW -> node != other && slowDown(node, other, fault, rng);
            case FULL -> fill(node, fault);
            case EIO -> breakDown(node);
            case SLUGGISH -> holdUpSyncs(node, fault.forMs());
            case ELECT -> elect(node, fault, rng);
            case QUORUM -> loseQuorumLeader();
            case SNAPSHOT -> fallBehind(node, fault);
            case CONFIG -> changeConfig(rng);
            case REASSIGN -> reassign(rng);
            case RENEW -> renewTopic(node, fault, rng);
            case LOSE -> canSpare(node) && lose(node, fault, rng);
            case RELAPSE -> canSpare(node) && relapse(node, rng);
            case OVERTAKE -> overtake(node, fault, rng);
            case ESTRANGE -> estrange(node, rng);
            case SHUT_DOWN -> shutDown(node, fault);
        };
        if (came) {
            cluster.countFault(fault.kind());
        }
    }

    private boolean down(SimulatedNode node, Fault fault, SimRng rng, boolean wiped) {
        return down(node, fault.forMs(), rng, wiped);
    }

    private boolean down(SimulatedNode node, long forMs, SimRng rng, boolean wiped) {
        if (!node.node().isAlive()) {
            return false;
        }
        // With flush=async a power cut loses records, which is only safe while other replicas have them.
        if (cluster.profile() == Profile.ASYNC_FLUSH && !canSpare(node)) {
            node.kill();
        } else {
            node.crash(rng);
        }
        if (wiped) {
            restartEmpty(node, forMs, rng);
        } else {
            restart(node, forMs);
        }
        return true;
    }

    private void restart(SimulatedNode node, long afterMs) {
        restart(node, afterMs, () -> {});
    }

    private void restartEmpty(SimulatedNode node, long afterMs, SimRng rng) {
        restart(node, afterMs, () -> {
            if (canSpare(node)) {
                cluster.countLoss();
                scheduler.note(node.node() + " gets an empty disk");
                node.disk().replace(rng);
            }
        });
    }

    /** @param before what happens to its disk first */
    private void restart(SimulatedNode node, long afterMs, Runnable before) {
        scheduler.schedule(afterMs, "restart", () -> {
            if (!node.node().isAlive()) {
                before.run();
                node.restart();
            }
        });
    }

    private boolean kill(SimulatedNode node, Fault fault) {
        if (!node.node().isAlive()) {
            return false;
        }
        node.kill();
        restart(node, fault.forMs());
        return true;
    }

    private boolean shutDown(SimulatedNode node, Fault fault) {
        if (!node.isServing()) {
            return false;
        }
        node.shutDown(() -> {}, () -> kill(node, fault));
        return true;
    }

    private boolean crashAll(Fault fault, SimRng rng) {
        for (SimulatedNode node : cluster.nodes()) {
            Fault own = new Fault(
                    fault.atMs(),
                    Fault.Kind.CRASH,
                    node.id() - 1,
                    0,
                    rng.between(30, fault.forMs() + 31),
                    rng.nextLong());
            down(node, own, rng, false);
        }
        return true;
    }

    private boolean cut(SimulatedNode node, SimulatedNode other, Fault fault, SimRng rng) {
        if (fault.kind() == Fault.Kind.CUT) {
            network.cut(node.node(), other.node());
        } else {
            network.cutOneWay(node.node(), other.node());
        }
        healLater(node, other, fault.forMs(), rng);
        return true;
    }

    private void healLater(SimulatedNode node, SimulatedNode other, long afterMs, SimRng rng) {
        boolean broken = rng.chance(300);
        scheduler.schedule(afterMs, "heal", () -> {
            if (broken) {
                network.healWithReset(node.node(), other.node());
            } else {
                network.heal(node.node(), other.node());
            }
        });
    }

    private boolean swizzle(Fault fault, SimRng rng) {
        long atMs = 0;
        for (SimulatedNode node : shuffled(rng)) {
            for (SimulatedNode other : shuffled(rng)) {
                if (node.id() < other.id()) {
                    atMs += rng.between(10, 300);
                    scheduler.schedule(atMs, "cut", () -> {
                        if (!over) {
                            network.cut(node.node(), other.node());
                        }
                    });
                    healLater(node, other, atMs + rng.between(20, fault.forMs() + 21), rng);
                }
            }
        }
        return true;
    }

    private List<SimulatedNode> shuffled(SimRng rng) {
        List<SimulatedNode> left = new ArrayList<>(cluster.nodes());
        List<SimulatedNode> order = new ArrayList<>();
        while (!left.isEmpty()) {
            order.add(left.remove(rng.nextInt(left.size())));
        }
        return order;
    }

    private boolean pause(SimulatedNode node, Fault fault) {
        if (!node.node().isAlive() || node.node().isPaused()) {
            return false;
        }
        node.node().pause();
        scheduler.schedule(fault.forMs(), "resume", () -> node.node().resume());
        return true;
    }

    private boolean reset(SimulatedNode node, SimulatedNode other) {
        network.reset(node.node(), other.node());
        return true;
    }

    private boolean slowDown(SimulatedNode node, SimulatedNode other, Fault fault, SimRng rng) {
        slowDown(node, other, rng.between(5, 200), fault.forMs());
        return true;
    }

    private boolean fill(SimulatedNode node, Fault fault) {
        if (!node.isServing()) {
            return false;
        }
        node.disk().fill();
        scheduler.schedule(fault.forMs(), "room", () -> node.disk().makeRoom());
        return true;
    }

    private boolean breakDown(SimulatedNode node) {
        if (!node.isServing()) {
            return false;
        }
        node.disk().breakDown();
        return true;
    }

    /** What was written waits long for its sync, while leaders change and logs are cut. */
    private boolean holdUpSyncs(SimulatedNode node, long forMs) {
        if (!node.isServing()) {
            return false;
        }
        node.disk().holdUpSyncs();
        scheduler.schedule(forMs, "syncs as before", () -> node.disk().syncAsBefore());
        return true;
    }

    private boolean overtake(SimulatedNode leader, Fault fault, SimRng rng) {
        if (!leader.isServing()) {
            return false;
        }
        List<SimulatedNode> followers = shuffled(rng);
        followers.remove(leader);
        slowDown(leader, followers.get(0), rng.between(100, 400), 500);
        // Until another is elected: the cut itself is not held up.
        holdUpSyncs(followers.get(1), SessionSettings.DEFAULTS.sessionTimeoutMs());
        scheduler.schedule(rng.between(50, 200), "the leader dies", () -> {
            if (!over) {
                kill(leader, fault);
            }
        });
        return true;
    }

    private boolean estrange(SimulatedNode replica, SimRng rng) {
        SimulatedNode controller = quorumLeader();
        if (controller == null || controller == replica || !replica.isServing()) {
            return false;
        }
        replica.kill();
        restart(replica, rng.between(30, 100));
        for (SimulatedNode leader : cluster.nodes()) {
            if (leader != controller && leader != replica) {
                slowDown(controller, leader, rng.between(200, 500), 2_500);
                scheduler.schedule(rng.between(400, 1_500), "cut off", () -> {
                    if (!over) {
                        network.reset(leader.node(), replica.node());
                        network.cut(leader.node(), replica.node());
                        healLater(leader, replica, 500, rng);
                    }
                });
            }
        }
        return true;
    }

    private boolean elect(SimulatedNode late, Fault fault, SimRng rng) {
        hearsLate(late, fault, rng);
        admin.electLeaders();
        return true;
    }

    /** The node gets its metadata later than others. */
    private void hearsLate(SimulatedNode node, Fault fault, SimRng rng) {
        SimulatedNode controller = quorumLeader();
        if (controller != null && controller != node) {
            slowDown(controller, node, rng.between(5, 200), fault.forMs());
        }
    }

    private boolean loseQuorumLeader() {
        cluster.quorum().loseLeader();
        return true;
    }

    private boolean fallBehind(SimulatedNode node, Fault fault) {
        if (!node.node().isAlive()) {
            return false;
        }
        cluster.quorum().holdBack(node.id());
        scheduler.schedule(fault.forMs(), "snapshot", () -> cluster.quorum().releaseWithSnapshot(node.id()));
        return true;
    }

    private boolean changeConfig(SimRng rng) {
        admin.changeConfig(1 + rng.nextInt(2));
        return true;
    }

    private boolean renewTopic(SimulatedNode late, Fault fault, SimRng rng) {
        hearsLate(late, fault, rng);
        return topicRenewal.getAsBoolean();
    }

    private boolean relapse(SimulatedNode node, SimRng rng) {
        if (!node.node().isAlive()) {
            return false;
        }
        boolean twice = rng.chance(500);
        if (!twice) {
            slowDown(node, null, rng.between(200, 900), rng.between(50, 200));
        }
        scheduler.schedule(rng.between(10, 60), "silence", () -> silence.accept(SILENCE_MS));
        scheduler.schedule(rng.between(50, 200), "first loss", () -> {
            loseDisk(node, rng);
            if (twice) {
                loseOnceCopied(node, rng, COPY_LOOKS);
            }
        });
        SimulatedNode controller = quorumLeader();
        for (SimulatedNode other : cluster.nodes()) {
            if (controller != null && other != node && other != controller) {
                slowDown(other, node, twice ? 0 : rng.between(20, 300), 2_500);
                slowDown(other, controller, twice ? rng.between(300, 800) : 0, 2_000);
            }
        }
        return true;
    }

    /** The disk is lost again while its leaders' word that a replica is whole is on its way to the controller. */
    private void loseOnceCopied(SimulatedNode node, SimRng rng, int looks) {
        scheduler.schedule(COPY_LOOK_MS, "second loss", () -> {
            if (over) {
                return;
            }
            if (isCopiedUnheard(node) && canSpare(node)) {
                // Killed, not cut off: its connections close, so the controller need not wait for its session to end.
                node.kill();
                restartEmpty(node, rng.between(10, 40), rng);
            } else if (looks > 1) {
                loseOnceCopied(node, rng, looks - 1);
            }
        });
    }

    /** Whether the node has all of a partition, and the controller does not know. */
    private boolean isCopiedUnheard(SimulatedNode node) {
        if (!node.isServing()) {
            return false;
        }
        for (TopicImage topic : cluster.newestImage().topics()) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                TopicIdPartition id = new TopicIdPartition(topic.id(), i);
                PartitionImage partition = topic.partition(i);
                long end = committedEnd.applyAsLong(id);
                if (end > 0
                        && partition.hasReplicaOn(node.id())
                        && !partition.isr().contains(node.id())
                        && node.disk().durableEnd(id) >= end) {
                    return true;
                }
            }
        }
        return false;
    }

    private void loseDisk(SimulatedNode node, SimRng rng) {
        if (!over && canSpare(node)) {
            down(node, rng.between(10, 40), rng, true);
        }
    }

    /** Slows what the node sends to another, or to all where that is null, by so much for so long. */
    private void slowDown(SimulatedNode node, SimulatedNode to, long byMs, long forMs) {
        for (SimulatedNode other : cluster.nodes()) {
            if (other != node && (to == null || to == other)) {
                network.slowDown(node.node(), other.node(), byMs);
                scheduler.schedule(forMs, "as fast as before", () -> network.slowDown(node.node(), other.node(), 0));
            }
        }
    }

    /** Null if there is none. */
    private SimulatedNode quorumLeader() {
        int id = cluster.quorum().leader();
        return id < 0 ? null : cluster.nodes().get(id - 1);
    }

    private boolean reassign(SimRng rng) {
        admin.reassign(rng);
        return true;
    }

    private boolean lose(SimulatedNode node, Fault fault, SimRng rng) {
        if (!node.node().isAlive()) {
            return false;
        }
        node.kill();
        restart(node, fault.forMs(), () -> {
            if (canSpare(node) && node.disk().loseReplica(rng)) {
                cluster.countLoss();
            }
        });
        return true;
    }

    /**
     * Whether the node's disk may be lost: all the others that may be elected have everything that is committed. That one of
     * them has is not enough: it may leave the ISR while the controller does not know of what the rest have lost.
     */
    private boolean canSpare(SimulatedNode node) {
        for (TopicImage topic : cluster.newestImage().topics()) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                TopicIdPartition id = new TopicIdPartition(topic.id(), i);
                PartitionImage partition = topic.partition(i);
                List<SimulatedNode> electable = cluster.nodes().stream()
                        .filter(other -> other != node)
                        .filter(other -> partition.isr().contains(other.id())
                                || partition.elr().contains(other.id()))
                        .toList();
                long end = committedEnd.applyAsLong(id);
                if (electable.isEmpty()
                        || electable.stream().anyMatch(other -> other.disk().durableEnd(id) < end)) {
                    return false;
                }
            }
        }
        return true;
    }
}
