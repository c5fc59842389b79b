package io.lograft.torture.scenario.harness;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;

/**
 * The process of a node dies (SIGKILL), and is started again later.
 *
 * @param kind what the round is called
 * @param downMs how long nobody starts it
 */
public record NodeDeath(String kind, long downMs) {
    /** How long a node stays away in the rows of the fault matrix: longer than any session. */
    public static final long LONG_MS = 10_000;

    /** What else is looked at while the node is away. */
    public interface Meanwhile {
        void watch(long killedAtNs) throws Exception;
    }

    public Round suffer(Bench bench, ClusterState before, NodeProcess node, Meanwhile meanwhile) throws Exception {
        long killedAt = bench.nowNs();
        node.kill();
        meanwhile.watch(killedAt);
        bench.await().pass(Math.max(0, downMs - (bench.nowNs() - killedAt) / 1_000_000));
        node.start();
        long recovered = bench.awaitBack(node);
        return new Round(kind, detail(before, node), bench.gapMsSince(killedAt), recovered);
    }

    public static String detail(ClusterState state, NodeProcess node) {
        return "node " + node.id() + ", leads " + state.ledBy(node.id(), Bench.TOPIC)
                + (state.controller() == node.id() ? ", controller" : "");
    }
}
