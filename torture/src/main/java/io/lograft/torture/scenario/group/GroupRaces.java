package io.lograft.torture.scenario.group;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.group.GroupHistory;
import io.lograft.torture.group.KafkaMemberApplication;
import io.lograft.torture.group.MemberApplication;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Members of two groups come, go, die and stand still while they read, and so do their coordinators (row M36). */
public final class GroupRaces implements BenchScenario {
    private static final int ROUNDS = 12;
    private static final long SETTLE_MS = 4_000;
    private static final long STOPPED_MS = 14_000;

    /** A Kafka member is missed only after its session timeout, and the others hear of it by heartbeat. */
    private static final long KAFKA_SETTLE_MS =
            KafkaMemberApplication.SESSION_TIMEOUT_MS + 3L * KafkaMemberApplication.HEARTBEAT_INTERVAL_MS;

    /** What is done. */
    private enum Fault {
        MEMBER_KILLED("a member killed"),
        MEMBER_MORE("a member more"),
        MEMBER_LEAVES("a member leaves"),
        COORDINATOR_KILLED("the coordinator's node killed"),
        MEMBER_SILENT("a member stopped for 14 s (SIGSTOP)"),
        NODES_RESTARTED("all nodes restarted in turn");

        private final String label;

        Fault(String label) {
            this.label = label;
        }
    }

    @Override
    public String name() {
        return "group-races";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M36");
    }

    @Override
    public String summary() {
        return "members of two groups are killed, stopped, added and removed, coordinators killed, nodes"
                + " restarted (M36): one consumer for each partition, no commit of a fenced member, nothing missed,"
                + " consumption resumes";
    }

    @Override
    public Map<String, String> options() {
        return Map.of(
                "group.consumer.session.timeout.ms",
                Integer.toString(KafkaMemberApplication.SESSION_TIMEOUT_MS),
                "group.consumer.heartbeat.interval.ms",
                Integer.toString(KafkaMemberApplication.HEARTBEAT_INTERVAL_MS));
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        try (Run run = new Run(bench, report)) {
            run.perform();
        }
    }

    /** One run. */
    private static final class Run implements AutoCloseable {
        private final Bench bench;
        private final Report report;
        private final WatchedGroups groups;
        private final List<Long> kills = new ArrayList<>();
        private final List<Long> coordinatorKills = new ArrayList<>();
        private final List<long[]> restarts = new ArrayList<>();

        private Run(Bench bench, Report report) {
            this.bench = bench;
            this.report = report;
            this.groups = new WatchedGroups(bench, report);
        }

        void perform() throws Exception {
            groups.begin();
            bench.await().pass(SETTLE_MS);
            int rounds = bench.settings().roundsOr(ROUNDS);
            for (int round = 0; round < rounds; round++) {
                Fault fault = Fault.values()[round % Fault.values().length];
                report.count(fault.label);
                bench.progress((round + 1) + "/" + rounds + " " + fault.label);
                strike(fault);
                bench.await().pass(bench.usesKafkaClient() ? KAFKA_SETTLE_MS : SETTLE_MS);
            }
            groups.finish();
            judge(MemberApplication.COMMITTING);
            judge(MemberApplication.STORING);
        }

        private void strike(Fault fault) throws Exception {
            switch (fault) {
                case MEMBER_KILLED -> {
                    long now = bench.wallMs();
                    kills.add(now);
                    groups.takeOut().kill(now);
                }
                case MEMBER_MORE -> groups.add();
                case MEMBER_LEAVES -> {
                    groups.takeOut().leave();
                    bench.await().pass(SETTLE_MS);
                    groups.add();
                }
                case COORDINATOR_KILLED -> killCoordinator();
                case MEMBER_SILENT -> {
                    MemberProcess silent = groups.living().get(0);
                    silent.stop();
                    bench.await().pass(STOPPED_MS);
                    silent.resume();
                }
                case NODES_RESTARTED -> restartNodes();
            }
        }

        private void killCoordinator() throws Exception {
            ClusterState before = bench.describe();
            int id = bench.nodeView().coordinator(bench.cluster().node(1), MemberApplication.COMMITTING);
            NodeProcess node = bench.cluster().node(id);
            long killedAt = bench.nowNs();
            coordinatorKills.add(bench.wallMs());
            node.kill();
            bench.await().pass(SETTLE_MS);
            node.start();
            long recovered = bench.awaitBack(node);
            report.add(new Round(
                    Fault.COORDINATOR_KILLED.label,
                    "node " + id + ", led " + before.ledBy(id, Bench.TOPIC),
                    bench.gapMsSince(killedAt),
                    recovered));
        }

        private void restartNodes() throws Exception {
            long from = bench.wallMs();
            for (NodeProcess node : bench.cluster().nodes()) {
                long stopAt = bench.nowNs();
                node.terminate();
                node.start();
                long recovered = bench.awaitBack(node);
                report.add(new Round(
                        Fault.NODES_RESTARTED.label, "node " + node.id(), bench.gapMsSince(stopAt), recovered));
            }
            restarts.add(new long[] {from, bench.wallMs()});
        }

        private void judge(String group) throws IOException {
            GroupHistory history = groups.judge(group);
            report.figure(group + ": partitions handed over", history.handovers());
            report.figure(group + ": records read again", history.readAgain());
            long takeover =
                    kills.stream().mapToLong(history::msUntilReadOn).max().orElse(0);
            report.time(group + ": slowest takeover from a killed member, ms", takeover);
            if (group.equals(MemberApplication.COMMITTING)) {
                long resumed = coordinatorKills.stream()
                        .mapToLong(history::msUntilCommitted)
                        .max()
                        .orElse(0);
                report.time("commits resume after the coordinator's death, ms", resumed);
            }
            for (long[] restart : restarts) {
                long moved = history.handoversBetween(restart[0], restart[1]);
                if (moved > 0) {
                    report.violated(group + ": " + moved + " partitions changed their reader while nodes restarted");
                }
            }
        }

        @Override
        public void close() {
            groups.close();
        }
    }
}
