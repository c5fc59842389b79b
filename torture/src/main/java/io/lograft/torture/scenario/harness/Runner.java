package io.lograft.torture.scenario.harness;

import io.lograft.base.Clock;
import io.lograft.torture.cluster.LoopDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs one scenario from an empty directory to the checker's verdict. */
public final class Runner {
    private final Settings settings;
    private final BrokerUnderTest broker;
    private final Clock clock;
    private final Consumer<String> progress;

    /** Of Lograft as it is. */
    public Runner(Settings settings, Clock clock, Consumer<String> progress) {
        this(settings, new LograftUnderTest(Map.of()), clock, progress);
    }

    public Runner(Settings settings, BrokerUnderTest broker, Clock clock, Consumer<String> progress) {
        this.settings = settings;
        this.broker = broker;
        this.clock = clock;
        this.progress = progress;
    }

    /** Whatever goes wrong is in the report; the nodes are ended in any case. */
    public Report run(Scenario scenario) throws IOException {
        Report report = new Report(scenario.name(), violation -> progress.accept("violation: " + violation));
        Path directory = Files.createDirectories(settings.directory()).resolve(scenario.name());
        // Disks of a run that was killed are still mounted there.
        LoopDisk.abandon(directory);
        delete(directory);
        Files.createDirectories(directory);
        long start = clock.monotonicMs();
        progress.accept(scenario.name() + ": " + scenario.summary());
        scenario.perform(new Stage(settings, broker, directory, clock, progress), report);
        report.figure("seconds", (clock.monotonicMs() - start) / 1_000);
        if (report.passed() && !settings.keep()) {
            delete(directory);
        } else {
            progress.accept("the history, the nodes' logs and their data are in " + directory);
        }
        return report;
    }

    private static void delete(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        List<Path> paths;
        try (Stream<Path> walk = Files.walk(directory)) {
            paths = walk.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path path : paths) {
            Files.delete(path);
        }
    }
}
