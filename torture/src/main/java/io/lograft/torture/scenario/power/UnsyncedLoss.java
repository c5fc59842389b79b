package io.lograft.torture.scenario.power;

import io.lograft.testkit.Await;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.LoopDisk;
import io.lograft.torture.cluster.NodeView;
import io.lograft.torture.load.FollowedStream;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.LoopGround;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Rounds;
import io.lograft.torture.scenario.harness.Scenario;
import io.lograft.torture.scenario.harness.Settings;
import io.lograft.torture.scenario.harness.Stage;
import io.lograft.torture.scenario.harness.WatchedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * What {@code flush=async} loses: the power of one node, or of all at once, is cut under load, and the system that comes back is
 * another boot (rows M18 and M19). After the second kind nobody is known to have everything, so an unclean election decides.
 */
public final class UnsyncedLoss implements Scenario {
    private static final String TOPIC = "unsynced";
    private static final int PARTITIONS = 3;
    private static final int RATE_PER_SECOND = 1_500;
    private static final long LOAD_MS = 6_000;
    private static final long DOWN_MS = 500;
    private static final long DISK_BYTES = 512L << 20;
    private static final long GIVE_UP_MS = 90_000;

    /** As docs/operations/storage.md says: a log is synced every second, which takes its time. */
    private static final long LOSS_LIMIT_MS = 2_000;

    private final boolean all;

    /** @param all whether every node loses its power in each round, or one in turn */
    public UnsyncedLoss(boolean all) {
        this.all = all;
    }

    @Override
    public String name() {
        return all ? "unsynced-loss-all" : "unsynced-loss";
    }

    @Override
    public Optional<String> row() {
        return Optional.of(all ? "M19" : "M18");
    }

    @Override
    public String summary() {
        return "a topic with flush=async; the power of "
                + (all ? "all nodes is cut at once" : "one node after the other is cut")
                + ", and the machine reboots: "
                + (all
                        ? "no more than the last 2 s are lost, and consumers are told where the log was truncated"
                        : "nothing is lost")
                + "; needs root";
    }

    @Override
    public void perform(Stage stage, Report report) throws IOException {
        LoopGround ground = LoopGround.make(stage, DISK_BYTES);
        try {
            performOnGround(stage, report);
        } finally {
            ground.close();
        }
    }

    private void performOnGround(Stage stage, Report report) throws IOException {
        Await await = new Await(stage.clock());
        Settings settings = stage.settings();
        Path bootId = stage.directory().resolve("boot-id");
        reboot(bootId);
        try (LocalCluster cluster =
                        stage.localCluster(Bench.NODES, settings.command().bootedAs(bootId), Map.of(), await);
                NodeView view = new NodeView(stage.clock(), cluster.admin())) {
            WatchedCluster watched = new WatchedCluster(cluster, view, await);
            cluster.start();
            cluster.awaitReady();
            view.createTopic(cluster.node(1), TOPIC, PARTITIONS, Bench.NODES, Map.of("flush", "async"));
            watched.awaitFullIsr(TOPIC, GIVE_UP_MS);
            try (FollowedStream stream =
                    new FollowedStream(cluster.admin(), TOPIC, PARTITIONS, RATE_PER_SECOND, stage.clock())) {
                new Run(stage, watched, stream, bootId, report).allRounds(all);
            }
            watched.checkNodes(report);
            watched.compareReplicas(TOPIC, PARTITIONS, report);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            report.violated("interrupted");
        } catch (Exception e) {
            report.violated(Report.described(e));
        }
    }

    /** The next start of a node is the first after a restart of the system. */
    private static void reboot(Path bootId) throws IOException {
        Files.writeString(bootId, UUID.randomUUID() + "\n");
    }

    /** The rounds on a cluster that stands. */
    private record Run(Stage stage, WatchedCluster watched, FollowedStream stream, Path bootId, Report report) {
        void allRounds(boolean all) throws Exception {
            long worstMs = 0;
            int rounds = stage.settings().roundsOr(Rounds.USUAL);
            for (int round = 0; round < rounds; round++) {
                List<NodeProcess> nodes = watched.cluster().nodes();
                List<NodeProcess> victims = all ? nodes : List.of(nodes.get(round % nodes.size()));
                String who = all ? "all nodes" : "node " + victims.get(0).id();
                FollowedStream.Loss loss = cut(victims, who);
                worstMs = Math.max(worstMs, loss.oldestMs());
                loss.violations().forEach(report::violated);
                if (!all && loss.records() > 0) {
                    report.violated(
                            who + ": " + loss.records() + " acknowledged records are gone, other nodes had them");
                }
                report.figure("records lost in round " + (round + 1) + ", " + who, loss.records());
                stage.progress()
                        .accept((round + 1) + "/" + rounds + " " + who + ": " + loss.records()
                                + " acknowledged records are gone, the oldest acknowledged " + loss.oldestMs()
                                + " ms before the cut; the reader was sent back in " + loss.told() + " partitions");
            }
            report.figure("oldest lost record, ms before the cut", worstMs);
            report.atMost("oldest lost record, ms before the cut", worstMs, LOSS_LIMIT_MS);
        }

        private FollowedStream.Loss cut(List<NodeProcess> victims, String who) throws Exception {
            stream.start();
            stream.follow(LOAD_MS);
            Map<Integer, Long> followed = stream.followed();
            long cutNs = stage.clock().monotonicNs();
            PowerCut.cutPower(victims);
            watched.await().pass(DOWN_MS);
            restorePower(victims);
            long backNs = stage.clock().monotonicNs();
            watched.await().until("every partition takes records again", GIVE_UP_MS, () -> {
                stream.follow(1);
                return stream.isServedSince(backNs) ? null : "not every partition has an acknowledgement";
            });
            long servedMs = TimeUnit.NANOSECONDS.toMillis(stage.clock().monotonicNs() - backNs);
            watched.awaitFullIsr(TOPIC, GIVE_UP_MS);
            long recoveredMs = TimeUnit.NANOSECONDS.toMillis(stage.clock().monotonicNs() - backNs);
            report.add(new Round(victims.size() > 1 ? "all nodes" : "one node", who, servedMs, recoveredMs));
            stream.follow(LOAD_MS / 2);
            stream.stop();
            return stream.judge(cutNs, backNs, followed);
        }

        private void restorePower(List<NodeProcess> victims) throws IOException {
            reboot(bootId);
            for (NodeProcess node : victims) {
                new LoopDisk(node.dataDirectory()).restorePower();
            }
            for (NodeProcess node : victims) {
                node.start();
            }
        }
    }
}
