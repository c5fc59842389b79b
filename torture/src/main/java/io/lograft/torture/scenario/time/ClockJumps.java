package io.lograft.torture.scenario.time;

import io.lograft.base.TopicPartition;
import io.lograft.client.LograftClient;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.cluster.FakeClock;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.Operator;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Rounds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The wall clock of the controller, which also leads partitions, is wrong by an hour, by a day, or jumps all the time (row M31). */
public final class ClockJumps implements BenchScenario {
    private static final long HOUR_S = 3_600;
    private static final long DAY_S = 24 * HOUR_S;

    /** All the jumps ahead of a round together outlast the 30 s after which a node looks again for what is too old. */
    private static final long LASTS_MS = 10_000;

    private static final long STROBE_MS = 200;
    private static final String TOO_OLD_MS = "1800000";

    private enum Kind {
        HOUR_AHEAD(HOUR_S),
        DAY_AHEAD(DAY_S),
        /** An hour ahead and right again, every 200 ms. */
        STROBE(HOUR_S),
        HOUR_BEHIND(-HOUR_S),
        DAY_BEHIND(-DAY_S);

        private final long seconds;

        Kind(long seconds) {
            this.seconds = seconds;
        }
    }

    @Override
    public String name() {
        return "clock-jumps";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M31");
    }

    @Override
    public String summary() {
        return "the wall clock of one node is an hour or a day ahead or behind, or jumps every 0.2 s: nothing is deleted early,"
                + " no session ends, no leader changes; needs libfaketime";
    }

    @Override
    public Map<String, String> topicConfigs() {
        return Map.of("segment.ms", "2000", "retention.ms", TOO_OLD_MS);
    }

    @Override
    public String obstacleToSecure() {
        return "its certificates are not yet valid for a node that is a day behind";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        Operator operator = new Operator(bench, report);
        NodeCommand command = FakeClock.command(bench.settings().command());
        NodeProcess node = bench.cluster().node(1);
        FakeClock clock = new FakeClock(node);
        clock.skew(0);
        node.kill();
        node.startFrom(command);
        bench.awaitBack(node);
        operator.command("quorum", "transfer", Integer.toString(node.id()));
        operator.command("topic", "elect-leaders", Bench.TOPIC);
        ClusterState before = bench.describe();
        try (LograftClient client = bench.cluster().admin().connect()) {
            Rounds.all(bench, report, Kind.values(), (kind, round) -> {
                jump(bench, clock, kind);
                noneDeleted(bench, client, kind, report);
                return new Rounds.Over(node, "leads " + before.ledBy(node.id(), Bench.TOPIC) + ", controller");
            });
        }
        long changes = epochs(bench.describe()) - epochs(before);
        report.figure("changes of a leader or the controller", changes);
        report.atMost("changes of a leader or the controller", changes, 0);
    }

    private static void jump(Bench bench, FakeClock clock, Kind kind) throws Exception {
        if (kind == Kind.STROBE) {
            for (long end = bench.nowMs() + LASTS_MS; bench.nowMs() < end; ) {
                clock.skew(kind.seconds);
                bench.await().pass(STROBE_MS);
                clock.skew(0);
                bench.await().pass(STROBE_MS);
            }
        } else {
            clock.skew(kind.seconds);
            bench.await().pass(LASTS_MS);
            clock.skew(0);
        }
    }

    /** All records are minutes old. */
    private static void noneDeleted(Bench bench, LograftClient client, Kind kind, Report report) throws Exception {
        List<TopicPartition> partitions = new ArrayList<>();
        for (int partition = 0; partition < bench.settings().load().partitions(); partition++) {
            partitions.add(new TopicPartition(Bench.TOPIC, partition));
        }
        client.admin().beginningOffsets(partitions).get().forEach((partition, start) -> {
            if (start > 0) {
                report.violated(kind + ": records of " + partition + " below offset " + start + " were deleted early");
            }
        });
    }

    private static long epochs(ClusterState state) {
        return state.controllerEpoch()
                + state.partitions(Bench.TOPIC).stream()
                        .mapToLong(ClusterState.Partition::leaderEpoch)
                        .sum();
    }
}
