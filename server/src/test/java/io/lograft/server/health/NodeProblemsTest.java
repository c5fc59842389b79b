package io.lograft.server.health;

import static io.lograft.metadata.image.TestImages.broker;
import static io.lograft.metadata.image.TestImages.cluster;
import static io.lograft.metadata.image.TestImages.partitions;
import static io.lograft.metadata.image.TestImages.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.Clock;
import io.lograft.base.TopicId;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.diagnostics.health.Finding;
import io.lograft.diagnostics.health.Severity;
import io.lograft.metadata.image.TestImages;
import io.lograft.proto.v1.BrokerProblem;
import io.lograft.server.lag.GroupFigures;
import io.lograft.server.security.SecurityStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class NodeProblemsTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimLoop loop = new SimNode(scheduler, "node").newLoop("http");
    private final Clock clock = loop.clock();
    private final NodeProblems problems = new NodeProblems(1, loop);
    private GroupFigures groups = GroupFigures.NONE;

    @Test
    void aKindIsCutShortAndSaysSo() {
        problems.add(() -> IntStream.range(0, 100).mapToObj(i -> new Finding(Severity.DEGRADED, "k", "p" + i, "")));
        List<BrokerProblem> shown = problems.describe().getProblemsList();
        assertEquals(6, shown.size());
        assertEquals(
                "broker 1 has 95 more of this kind, such as: p5", shown.get(5).getWhat());
    }

    @Test
    void aWatchedCheckRunsAlthoughNobodyAsks() {
        AtomicInteger looks = new AtomicInteger();
        problems.watch(() -> {
            looks.incrementAndGet();
            return Stream.empty();
        });
        scheduler.runFor(25_000);
        assertEquals(3, looks.get());
    }

    @Test
    void aGroupThatRetentionHasOvertakenIsAProblemOnlyWhereItHasAMember() {
        problems.add(new GroupProblems(1, () -> groups));
        for (int members = 0; members <= 1; members++) {
            groups = new GroupFigures(
                    1, Map.of("g", 1), List.of(new GroupFigures.Lag("g", "t", -1, 0, 0, 0, 9, members > 0)), 0);
            assertEquals(List.of("unread-records-deleted " + (members == 0 ? "HINT" : "DEGRADED")), kinds());
        }
    }

    @Test
    void offsetsNeedAsManyReplicasAsTheTopics() {
        TestImages history = new TestImages();
        TopicId offsets = new TopicId(1, 1);
        TopicId orders = new TopicId(1, 2);
        problems.add(new ReplicaProblems(1, history::image, () -> 0, () -> 0, clock));
        history.step(cluster(), broker(1, "a"), broker(2, "b"));
        history.step(topic(offsets, "__consumer_offsets"), partitions(offsets, 4, 1));
        assertEquals(List.of(), kinds());
        history.step(topic(orders, "orders"), partitions(orders, 1, 1, 2));
        assertEquals(
                Map.of("__consumer_offsets", new ReplicaProblems.Shortfall(4, 2)),
                ReplicaProblems.belowFactor(history.image()));
        assertEquals(List.of("below-replication-factor DEGRADED"), kinds());
    }

    @Test
    void certificatesAreJudgedByTheirDatesAndTheirFiles() {
        Instant now = Instant.ofEpochMilli(clock.wallMs());
        problems.add(new CertificateProblems(
                1, () -> new SecurityStatus(now.plus(Duration.ofDays(13)), now.minusSeconds(1), true, 0, null), clock));
        assertEquals(
                List.of(
                        "certificate-expiring HINT",
                        "certificate-expired CRITICAL",
                        "certificate-reload-failed DEGRADED"),
                kinds());
    }

    private List<String> kinds() {
        return problems.describe().getProblemsList().stream()
                .map(problem ->
                        problem.getKind() + " " + problem.getSeverity().name().replace("PROBLEM_SEVERITY_", ""))
                .toList();
    }
}
