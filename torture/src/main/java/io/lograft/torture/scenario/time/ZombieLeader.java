package io.lograft.torture.scenario.time;

import io.lograft.testkit.Await;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.load.LoyalProducer;
import io.lograft.torture.load.LoyalProducer.Acknowledged;
import io.lograft.torture.load.LoyalReader;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.NodeDeath;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Victim;
import java.util.Optional;

/**
 * A leader stands still, is replaced, and goes on as if it still led (row M07 of the matrix). Somebody believes it: records
 * that are sent to it after its successor's first acknowledgement must never be acknowledged, and what it serves must stay.
 */
public final class ZombieLeader implements RepeatedFault {
    private static final long[] STOPPED_MS = {5_000, 15_000};

    /** What was on its way when the leader stopped is its own, not its successor's. */
    private static final long SETTLED_MS = 200;

    @Override
    public String name() {
        return "zombie-leader";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M07");
    }

    @Override
    public String summary() {
        return "SIGSTOP of a leader for 5 s or 15 s, then SIGCONT (M07): it acknowledges nothing after its"
                + " successor has, what it served is in the log";
    }

    @Override
    public boolean breaksAnyBroker() {
        return true;
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        long stoppedMs = STOPPED_MS[round % STOPPED_MS.length];
        String label = "leader stopped " + stoppedMs / 1_000 + " s";
        ClusterState before = bench.describe();
        NodeProcess leader = Victim.LEADER.choose(bench, before);
        if (!bench.isLograft()) {
            long stoppedAt = bench.nowNs();
            leader.stop();
            bench.await().pass(stoppedMs);
            leader.resume();
            long recovered = bench.awaitFullIsr();
            bench.awaitService(bench.nowNs(), Await.HANG_MS);
            return new Round(label, NodeDeath.detail(before, leader), bench.gapMsSince(stoppedAt), recovered);
        }
        try (LoyalProducer believer = bench.loyalTo(leader, before);
                LoyalReader reader = bench.readingFrom(leader, before)) {
            bench.await()
                    .until(
                            "the leader acknowledges and serves",
                            Await.HANG_MS,
                            () -> believer.acknowledged().isEmpty() || reader.read() == 0 ? "nothing yet" : null);
            long stoppedAt = bench.nowNs();
            leader.stop();
            bench.await().pass(SETTLED_MS);
            long silentAt = bench.nowNs();
            bench.await().pass(stoppedMs - SETTLED_MS);
            leader.resume();
            long resumedAt = bench.nowNs();
            long recovered = bench.awaitFullIsr();
            bench.await()
                    .until(
                            "the resumed leader answers whoever believes it",
                            Await.HANG_MS,
                            () -> believer.hasAnsweredSince(resumedAt) ? null : "no answer yet");
            bench.await().pass(CALM_MS);
            believer.acknowledged().forEach(each -> judge(each, bench, silentAt, report));
            return new Round(label, NodeDeath.detail(before, leader), bench.gapMsSince(stoppedAt), recovered);
        }
    }

    private static void judge(Acknowledged record, Bench bench, long silentAt, Report report) {
        long successorAt = bench.workload().firstAcknowledgedAfter(record.partition(), silentAt);
        if (successorAt >= 0 && record.sentNs() > successorAt) {
            report.violated("partition " + record.partition() + ": the stopped leader acknowledged a record with epoch "
                    + record.leaderEpoch() + " that was sent " + (record.sentNs() - successorAt) / 1_000_000
                    + " ms after its successor's first acknowledgement");
        }
    }
}
