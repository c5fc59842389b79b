package io.lograft.torture.sim;

import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Shuts down and starts each node of a healed cluster in turn. Some machines also lose their power in between. */
@NullMarked
final class RollingRestart {
    private final SimulatedCluster cluster;
    private final SimScheduler scheduler;
    private final SimRng rng;

    RollingRestart(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.rng = scheduler.rng("rolling restart");
    }

    void run() {
        awaitSync();
        cluster.nodes().forEach(this::restart);
    }

    private void restart(SimulatedNode node) {

        int lossyStarts = node.disk().lossy();
        Map<TopicIdPartition, Long> ends = new TreeMap<>();
        cluster.countFault(Fault.Kind.SHUT_DOWN);
        node.shutDown(() -> requireHandedOver(node), () -> {
            partitions().keySet().forEach(id -> ends.put(id, node.disk().durableEnd(id)));
            if (rng.chance(500)) {
                node.crash(rng);
            } else {
                node.kill();
            }
        });
        scheduler.runUntil(node.node() + " has ended", () -> !node.node().isAlive(), Simulation.WAIT_MS);
        scheduler.runFor(rng.between(10, 1_000));
        node.restart();
        awaitSync();
        if (node.disk().lossy() != lossyStarts) {
            throw cluster.violated(
                    "ShutdownKeepsLogs", node.node() + " cannot trust its logs after a graceful shutdown");
        }
        ends.forEach((id, end) -> {
            if (node.disk().recoveredEnd(id) < end) {
                throw cluster.violated(
                        "ShutdownKeepsLogs",
                        node.node() + " closed " + id + " at " + end + ", and recovered it up to "
                                + node.disk().recoveredEnd(id));
            }
        });
    }

    /** A quorum that stalls may not agree within the time that a shutdown waits for it. */
    private void requireHandedOver(SimulatedNode node) {
        if (cluster.hasStallingQuorum()) {
            return;
        }
        partitions().forEach((id, partition) -> {
            if (!partition.hasLeader() || partition.leader() == node.id()) {
                throw cluster.violated(
                        "LeadershipsMoveFirst",
                        node.node() + " has left, and no other node leads " + id + ": " + partition);
            }
        });
    }

    private Map<TopicIdPartition, PartitionImage> partitions() {
        Map<TopicIdPartition, PartitionImage> all = new TreeMap<>();
        for (TopicImage topic : cluster.newestImage().topics()) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                all.put(new TopicIdPartition(topic.id(), i), topic.partition(i));
            }
        }
        return all;
    }

    private void awaitSync() {
        scheduler.runUntil("all replicas are in sync for a rolling restart", cluster::isHealed, Simulation.WAIT_MS);
    }
}
