package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import io.lograft.bench.WorkingDirectory;
import io.lograft.cli.load.Amount;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.LoadProducer;
import io.lograft.cli.load.LocalNodes;
import io.lograft.cli.load.RandomPayload;
import io.lograft.cli.load.SendLoop;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Many partitions, by one competitor after the other: how long it takes to create them, what three nodes cost when nothing is
 * written, and how long partitions wait when the node is killed that leads a third of them.
 */
public final class ScaleMain {
    private static final String TOPIC = "scale";
    private static final int RECORD_BYTES = 1_024;
    private static final double PER_SECOND = 2_000;
    private static final long WARM_UP_MS = 20_000;
    private static final long SETTLE_S = 20;
    private static final long IDLE_S = 30;
    private static final long BEFORE_KILL_S = 5;
    private static final long WITH_KILL_MS = 45_000;
    private static final double MS_PER_SECOND = 1e3;
    private static final double NS_PER_SECOND = 1e9;

    private final int partitions;
    private final Clock clock = new SystemClock();
    private final PrintStream out = System.out;

    private ScaleMain(int partitions) {
        this.partitions = partitions;
    }

    public static void main(String[] arguments) throws Exception {
        if (arguments.length < 2 || !arguments[0].matches("[1-9][0-9]{0,4}")) {
            System.err.println("usage: bench/scale PARTITIONS COMPETITOR...; for instance 10000 lograft kafka");
            System.exit(2);
        }
        List<Competitor> competitors =
                Arrays.stream(arguments).skip(1).map(Competitor::of).toList();
        ScaleMain scale = new ScaleMain(Integer.parseInt(arguments[0]));
        scale.out.println(
                "| " + scale.partitions + " partitions × 3 | created, s | idle CPU of all nodes, cores | RSS MiB"
                        + " | longest gap after kill -9, s |");
        scale.out.println("|---|---|---|---|---|");
        for (Competitor competitor : competitors) {
            scale.run(competitor);
        }
    }

    private void run(Competitor competitor) throws Exception {
        try (WorkingDirectory directory = WorkingDirectory.make(Path.of("/var/tmp/lograft-scale"));
                Clusters clusters = new Clusters(
                        directory.path(),
                        Path.of(System.getProperty("lograft.distribution")),
                        Path.of(System.getProperty("lograft.kafka")),
                        clock,
                        null)) {
            Contestant contestant = clusters.contestant(competitor);
            double created = create(contestant);
            TimeUnit.SECONDS.sleep(SETTLE_S);
            LocalNodes nodes = new LocalNodes(contestant.nodes());
            double before = nodes.cpuSeconds();
            TimeUnit.SECONDS.sleep(IDLE_S);
            double idle = (nodes.cpuSeconds() - before) / IDLE_S;
            double resident = new Meter(contestant, List.of()).residentMib();
            out.printf("| %s | %.1f | %.3f | %.0f | %.2f |%n", competitor, created, idle, resident, gap(contestant));
        }
    }

    /** Until every partition has acknowledged a record; in seconds. */
    private double create(Contestant contestant) {
        long startNs = clock.monotonicNs();
        contestant.createTopic(TOPIC, partitions);
        try (LoadProducer producer = contestant.producerInTurn(TOPIC, partitions)) {
            SendLoop first = new SendLoop(producer, clock, SendLoop.UNLIMITED);
            first.send(payload(), Amount.ofRecords(partitions));
            if (first.failed() > 0) {
                throw new IllegalStateException(contestant.name() + ": " + first.failed()
                        + " partitions took no record; the first: " + first.firstFailure());
            }
            double seconds = (clock.monotonicNs() - startNs) / NS_PER_SECOND;
            new SendLoop(producer, clock, PER_SECOND).send(payload(), Amount.ofMs(WARM_UP_MS));
            return seconds;
        }
    }

    /** The longest time in seconds that a partition's records waited when a node was killed that is not the controller. */
    private double gap(Contestant contestant) throws Exception {
        int victim = (contestant.controller() + 1) % contestant.nodes().size();
        ProcessHandle node = contestant.nodes().get(victim);
        ExecutorService load = Executors.newSingleThreadExecutor();
        try (LoadProducer producer = contestant.producerInTurn(TOPIC, partitions)) {
            SendLoop sends = new SendLoop(producer, clock, PER_SECOND);
            Future<LoadFigures> figures = load.submit(() -> sends.send(payload(), Amount.ofMs(WITH_KILL_MS)));
            TimeUnit.SECONDS.sleep(BEFORE_KILL_S);
            node.destroyForcibly();
            double longestMs = figures.get().longestAckGapMs().values().stream()
                    .mapToDouble(Double::doubleValue)
                    .max()
                    .orElseThrow();
            if (sends.failed() > 0) {
                out.println("not acknowledged: " + sends.failed() + " records; the first: " + sends.firstFailure());
            }
            return longestMs / MS_PER_SECOND;
        } finally {
            load.shutdownNow();
        }
    }

    private static RandomPayload payload() {
        return new RandomPayload(RECORD_BYTES, 1);
    }
}
