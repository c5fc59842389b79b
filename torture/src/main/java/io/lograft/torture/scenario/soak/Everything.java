package io.lograft.torture.scenario.soak;

import io.lograft.client.LograftClient;
import io.lograft.testkit.cluster.Hosts;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.torture.load.ClusterClient;
import io.lograft.torture.load.LograftClusterClient;
import io.lograft.torture.network.Network;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.LoopGround;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Settings;
import io.lograft.torture.scenario.harness.Stage;
import io.lograft.torture.scenario.pipeline.Pipeline;
import io.lograft.torture.scenario.queue.CheckedQueue;
import io.lograft.torture.scenario.transaction.CopyOutput;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** All features on one secure cluster, under faults. After at least a quarter of the time, four processes keep running, and must not grow. */
public final class Everything implements BenchScenario {
    private static final int MINUTES = 60;

    /** A shorter run has too few samples to show a leak. */
    private static final int FLAT_MINUTES_MIN = 45;

    private static final long WARM_SECONDS = 480;
    private static final long SAMPLE_MS = 60_000;
    private static final long DISK_BYTES = 512L << 20;
    private static final long DISK_BYTES_PER_MINUTE = 12L << 20;

    @Override
    public String name() {
        return "everything";
    }

    @Override
    public String summary() {
        return "an hour of both clients, transactions, schema validation, follower reads, tiered storage, a link, a queue, connectors and a"
                + " persistent query on a secure cluster, under kills, pauses, network partitions, full disks and power cuts: no anomaly and"
                + " no leak; needs root";
    }

    /** The features add load of their own, and the disks and the checker's heap must hold an hour of records. */
    @Override
    public int rate() {
        return 200;
    }

    @Override
    public boolean alwaysSecure() {
        return true;
    }

    @Override
    public boolean alwaysRacks() {
        return true;
    }

    @Override
    public NodeCommand firstCommand(Settings settings) {
        return settings.command().withHeap("-Xmx1g " + Resources.JVM_OPTION);
    }

    @Override
    public Closeable ground(Stage stage) throws IOException {
        return LoopGround.make(
                stage, DISK_BYTES + DISK_BYTES_PER_MINUTE * stage.settings().minutesOr(MINUTES));
    }

    @Override
    public Hosts hosts(Stage stage) throws IOException {
        return Network.make();
    }

    @Override
    public void prepare(Bench bench) throws IOException {
        bench.cluster()
                .set(
                        "remote.storage.url",
                        "file://" + Files.createDirectory(bench.directory().resolve("store")));
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        NodeCommand command = firstCommand(bench.settings());
        try (LograftClient control = bench.cluster().admin().connect();
                ClusterClient reader = new LograftClusterClient(
                        bench.cluster().admin().inRack(bench.cluster().rack(2)));
                Pipeline pipeline = new Pipeline(bench, Pipeline.Format.AVRO_SR);
                Standby standby = new Standby(bench, command);
                CopyOutput output = new CopyOutput(bench, report, reader);
                Copiers copiers = new Copiers(bench);
                CheckedQueue queue = new CheckedQueue(bench, control)) {
            Features features = new Features(bench, control, pipeline, queue, output, copiers, standby);
            features.start(command);
            features.recover(report);
            bench.progress("all features run");
            report.step("the faults", () -> soak(features, new Faults(features, command), report));
            features.finish(report);
        }
    }

    private static void soak(Features features, Faults faults, Report report) throws Exception {
        Bench bench = features.bench();
        int minutes = bench.settings().minutesOr(MINUTES);
        long startMs = bench.nowMs();
        long runMs = TimeUnit.MINUTES.toMillis(minutes);
        Faults.Kind[] all = Faults.Kind.values();
        for (int i = 0; i < all.length || bench.nowMs() - startMs < runMs / 4; i++) {
            round(features, faults, all[i % all.length], report);
        }

        Resources resources = new Resources(
                bench.directory(),
                Map.of(
                        "node " + Faults.WITNESS,
                        bench.cluster().node(Faults.WITNESS).pid(),
                        "standby",
                        features.standby().cluster().node(1).pid(),
                        "Connect worker",
                        features.pipeline().worker().pid(),
                        "SQL server",
                        features.pipeline().sql().pid()));
        List<Faults.Kind> sparing =
                Stream.of(Faults.Kind.values()).filter(kind -> kind.sparing).toList();
        long sparedMs = bench.nowMs();
        long sampledMs = sparedMs;
        try {
            resources.sample(0);
            for (int i = 0; bench.nowMs() - startMs < runMs; i++) {
                round(features, faults, sparing.get(i % sparing.size()), report);
                if (bench.nowMs() - sampledMs >= SAMPLE_MS) {
                    sampledMs = bench.nowMs();
                    resources.sample((sampledMs - sparedMs) / 1_000);
                }
            }
        } finally {
            resources.addTables(report);
        }
        if (minutes >= FLAT_MINUTES_MIN) {
            resources.checkFlat(WARM_SECONDS, report);
        } else {
            bench.progress("leaks are checked only in runs of at least " + FLAT_MINUTES_MIN + " minutes");
        }
    }

    private static void round(Features features, Faults faults, Faults.Kind kind, Report report) throws Exception {
        Bench bench = features.bench();
        long startNs = bench.nowNs();
        long startMs = bench.nowMs();
        String label = kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        String hit = faults.inject(kind);
        faults.checkExits(kind, report);
        long fullIsrMs = features.recover(report);
        long gapMs = bench.gapMsSince(startNs);
        report.add(new Round(label, hit, gapMs, fullIsrMs));
        report.worst(label + ": worst gap, ms", gapMs);
        report.worst(label + ": slowest full ISR, ms", fullIsrMs);
        report.worst(label + ": all features work after, ms", bench.nowMs() - startMs);
        bench.progress(report.rounds().size() + " " + label + ", " + hit + ": full ISR after " + fullIsrMs
                + " ms, all features after " + (bench.nowMs() - startMs) + " ms");
    }
}
