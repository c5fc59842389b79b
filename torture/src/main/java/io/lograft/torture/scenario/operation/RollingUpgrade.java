package io.lograft.torture.scenario.operation;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.Admin;
import io.lograft.client.FeatureDescription;
import io.lograft.client.LograftClient;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.Release;
import io.lograft.torture.load.ClusterClient;
import io.lograft.torture.load.kafka.KafkaClusterClient;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Settings;
import io.lograft.torture.scenario.pipeline.Pipeline;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * A cluster of an older release gets the present one, node after node, goes back to the older one, comes forward again, and is
 * finalised. Clients are those of the present release throughout, and those of the older one look in between the steps.
 */
public final class RollingUpgrade implements Drill {
    private static final long END_LIMIT_MS = 60_000;
    private static final String VISITED = "visited";

    /** The first feature level with transactions, which Connect and SQL need. */
    private static final int SERVICES_LEVEL = 6;

    private final boolean services;

    /** With {@code services}, a {@link Pipeline} runs too, and changes its release with the nodes. */
    public RollingUpgrade(boolean services) {
        this.services = services;
    }

    @Override
    public String name() {
        return services ? "rolling-upgrade-services" : "rolling-upgrade";
    }

    @Override
    public String summary() {
        if (services) {
            return "rolling-upgrade with two connectors and a persistent query, whose servers are upgraded and rolled"
                    + " back too: no line is lost or duplicated";
        }
        return "three nodes of an older release (--old) are upgraded in turn, rolled back, upgraded again and"
                + " finalized: no send fails, the older release is refused afterwards";
    }

    @Override
    public boolean needsOlderRelease() {
        return true;
    }

    @Override
    public NodeCommand firstCommand(Settings settings) {
        return settings.older().orElseThrow().node();
    }

    @Override
    public String obstacleToSecure() {
        return "the older release may have no TLS";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        try (LograftClient client = bench.cluster().admin().connect();
                Pipeline pipeline = services ? new Pipeline(bench, Pipeline.Format.JSON) : null) {
            new Run(bench, report, client.admin(), Optional.ofNullable(pipeline)).perform();
        }
    }

    /** One run. */
    private static final class Run {
        private final Bench bench;
        private final Report report;
        private final Admin admin;
        private final Release older;
        private final CleanRestart restart;
        private final Optional<Pipeline> pipeline;
        private boolean servicesRun;
        private int visits;

        private Run(Bench bench, Report report, Admin admin, Optional<Pipeline> pipeline) {
            this.pipeline = pipeline;
            this.bench = bench;
            this.report = report;
            this.admin = admin;
            this.older = bench.settings().older().orElseThrow();
            this.restart = new CleanRestart(bench, report);
        }

        void perform() throws Exception {
            int olderLevel = admin.describeFeatures().join().newestLevel();
            older.run("", "topic", "create", VISITED, "--partitions", "1", "--bootstrap-server", servers());
            olderClientVisits();
            if (olderLevel >= SERVICES_LEVEL) {
                startServices(older.node());
            }

            restartAll("upgrade", bench.settings().command());
            restartServices(bench.settings().command());
            olderClientVisits();
            restartServices(older.node());
            restartAll("way back", older.node());
            olderClientVisits();
            restart.perform("upgrade", 1, bench.settings().command());
            boolean raises = admin.describeFeatures().join().newestLevel() > olderLevel;
            if (raises) {
                mustRefuseToFinalise();
            }
            restart.perform("upgrade", 2, bench.settings().command());
            restart.perform("upgrade", 3, bench.settings().command());
            restart.judge();
            restartServices(bench.settings().command());
            finalise();
            if (olderLevel < SERVICES_LEVEL) {
                startServices(bench.settings().command());
            }
            olderClientVisits();
            kafkaClientReads();
            if (raises) {
                olderNodeMustBeRefused(bench.cluster().node(2));
            }
            if (servicesRun) {
                pipeline.orElseThrow().finish(report);
            }
        }

        private void startServices(NodeCommand command) throws Exception {
            if (pipeline.isPresent()) {
                pipeline.get().start(command);
                servicesRun = true;
            }
        }

        /** They must have made progress before, and must do so afterwards. */
        private void restartServices(NodeCommand command) throws Exception {
            if (servicesRun) {
                Pipeline running = pipeline.orElseThrow();
                running.awaitProgress();
                running.restart(command, true, List.of(running.worker(), running.sql()));
                bench.progress("the restarted services caught up in " + running.awaitProgress() + " ms");
            }
        }

        private void restartAll(String kind, NodeCommand command) throws Exception {
            for (NodeProcess node : bench.cluster().nodes()) {
                restart.perform(kind, node.id(), command);
            }
        }

        private String servers() {
            return bench.cluster().bootstrapServers();
        }

        /** As a member of a group, which must find again how far it was, whichever release coordinated it before. */
        private void olderClientVisits() throws IOException {
            String record = "visit " + ++visits;
            older.run(record + "\n", "produce", VISITED, "--bootstrap-server", servers());
            String read = older.run(
                    "",
                    "consume",
                    VISITED,
                    "--group",
                    "visitors",
                    "--from-beginning",
                    "--max-messages",
                    "1",
                    "--bootstrap-server",
                    servers());
            if (!read.contains(record)) {
                report.violated("a client of the older release should have read '" + record + "', and read: " + read);
            }
        }

        /** The history checker compares what it reads with what was acknowledged. */
        private void kafkaClientReads() throws Exception {
            long records = 0;
            try (ClusterClient kafka = new KafkaClusterClient(bench.cluster().load())) {
                for (int partition = 0; partition < bench.settings().load().partitions(); partition++) {
                    records += bench.readMeanwhile(kafka, partition);
                }
            }
            report.figure("records read by Kafka's client after the upgrade", records);
        }

        private void mustRefuseToFinalise() {
            try {
                admin.upgradeFeatures().join();
                report.violated("the feature level was raised while two nodes ran the older release");
            } catch (CompletionException refused) {
                boolean asItShould = refused.getCause() instanceof LograftException why
                        && why.code() != ErrorCode.UNKNOWN_OUTCOME
                        && why.code() != ErrorCode.TIMED_OUT;
                if (!asItShould) {
                    report.violated("raising the feature level too early: " + refused.getCause());
                }
            }
        }

        private void finalise() {
            int before = admin.describeFeatures().join().level();
            int after = admin.upgradeFeatures().join();
            FeatureDescription features = admin.describeFeatures().join();
            report.figure("feature level before", before);
            report.figure("feature level after", after);
            if (after != features.newestLevel() || features.level() != after) {
                report.violated("finalised at level " + after + ", and the cluster says " + features);
            }
        }

        private void olderNodeMustBeRefused(NodeProcess node) throws Exception {
            node.terminate();
            node.startFrom(older.node());
            bench.await()
                    .until(
                            "a node of the older release to end, since it cannot read the metadata",
                            END_LIMIT_MS,
                            () -> node.isAlive() ? "it runs" : null);
            if (!node.lastWords().matches("(?s).*start (the newer version|Lograft \\S+ or newer).*")) {
                report.violated("a node of the older release should say what it needs, and said: " + node.lastWords());
            }
            node.startFrom(bench.settings().command());
            bench.awaitBack(node);
        }
    }
}
