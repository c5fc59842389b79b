package io.lograft.features.queues.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.diagnostics.health.Finding;
import io.lograft.features.api.monitoring.RecentGrowth;
import io.lograft.proto.v1.QueuePartition;
import java.util.List;
import org.junit.jupiter.api.Test;

final class QueueProblemsTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private QueueStatus queue = new QueueStatus("q", "t", List.of(), 0, 1);
    private final QueueProblems problems =
            new QueueProblems(() -> List.of(queue), new SimNode(scheduler, "node").clock());

    @Test
    void discardedRecordsStayAProblemForAnHour() {
        lookFor(20_000);
        queue = withDiscarded(7);
        assertEquals(List.of(), lookFor(20_000), "an earlier coordinator has counted them");

        queue = withDiscarded(22);
        assertTrue(lookFor(RecentGrowth.REMEMBERED_MS - 20_000).get(0).what().contains("lost 15 records"));
        assertEquals(List.of(), lookFor(40_000));
    }

    @Test
    void aLeaderThatAnswersAgainShowsNoLoss() {
        queue = withDiscarded(7);
        lookFor(20_000);
        queue = new QueueStatus("q", "t", List.of(), 0, 1);
        lookFor(20_000);
        queue = withDiscarded(7);
        assertEquals(List.of(), lookFor(20_000));
    }

    @Test
    void failingAndBlockedRecordsDegradeTheClusterButAllowARestart() {
        QueuePartition.Builder partition = QueuePartition.newBuilder().setProblem("why");
        queue = new QueueStatus("q", "t", List.of(partition.build()), 0, 0);
        assertEquals(List.of("queue-blocked DEGRADED false"), findings());
        queue = new QueueStatus(
                "q", "t", List.of(partition.setProblemIsFailing(true).build()), 0, 0);
        assertEquals(List.of("queue-records-failing DEGRADED false"), findings());
    }

    @Test
    void recordsThatWaitForMoreThanFiveMinutesAreAHint() {
        queue = new QueueStatus("q", "t", List.of(), 300_000, 0);
        assertEquals(List.of(), findings());
        queue = new QueueStatus("q", "t", List.of(), 300_001, 0);
        assertEquals(List.of("queue-records-waiting HINT false"), findings());
    }

    private List<String> findings() {
        return problems.look()
                .map(found -> found.kind() + " " + found.severity() + " " + found.blocksRestart())
                .toList();
    }

    /** Looks as often as a broker does, and returns the last findings. */
    private List<Finding> lookFor(long ms) {
        for (long passed = 0; passed < ms; passed += 10_000) {
            problems.look().forEach(finding -> {});
            scheduler.runFor(10_000);
        }
        return problems.look().toList();
    }

    private static QueueStatus withDiscarded(long discarded) {
        return new QueueStatus(
                "q",
                "t",
                List.of(QueuePartition.newBuilder().setDiscarded(discarded).build()),
                0,
                0);
    }
}
