package io.lograft.torture.scenario.crash;

import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.MetadataRules;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** All nodes die at once, and come back; what the system had not written to disk yet it still has (row M05 of the matrix). */
public final class AllNodes implements RepeatedFault {
    private static final long DOWN_MS = 1_000;
    private static final long SERVICE_GIVE_UP_MS = 120_000;

    private final boolean async;

    /** @param async whether records are acknowledged before they are synced */
    public AllNodes(boolean async) {
        this.async = async;
    }

    @Override
    public String name() {
        return async ? "all-nodes-async" : "all-nodes";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M05");
    }

    @Override
    public boolean breaksAnyBroker() {
        return !async;
    }

    @Override
    public String summary() {
        return "kill -9 of all nodes at once under load, and restart (M05" + (async ? ", flush=async" : "")
                + "): nothing acknowledged is lost, topics, configs and epochs are the same, every partition takes"
                + " records again";
    }

    @Override
    public Map<String, String> topicConfigs() {
        return async ? Map.of("flush", "async") : Map.of();
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        ClusterState before = bench.describe();
        long killedAt = bench.nowNs();
        bench.cluster().killAll();
        bench.await().pass(DOWN_MS);
        long restartedAt = bench.nowNs();
        bench.cluster().start();
        long backMs = bench.awaitService(restartedAt, SERVICE_GIVE_UP_MS);
        report.time("time until available after the restart, ms", backMs);
        bench.awaitFullIsr();
        MetadataRules.checkLater("after the restart of all nodes", before, bench.describe(), report);
        long recoveredMs = TimeUnit.NANOSECONDS.toMillis(bench.nowNs() - restartedAt);
        return new Round("all nodes", "available after " + backMs + " ms", bench.gapMsSince(killedAt), recoveredMs);
    }
}
