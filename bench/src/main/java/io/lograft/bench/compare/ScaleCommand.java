package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import io.lograft.bench.ReportCommand;
import io.lograft.bench.WorkingDirectory;
import io.lograft.cli.load.Amount;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.LoadProducer;
import io.lograft.cli.load.LocalNodes;
import io.lograft.cli.load.RandomPayload;
import io.lograft.cli.load.SendLoop;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Many partitions, by one competitor after the other: how long it takes to create them, what three nodes cost when nothing is
 * written, and how long partitions wait when the node is killed that leads a third of them.
 */
@Command(description = "Measure the creation, idle cost and failover of many partitions.")
public final class ScaleCommand extends ReportCommand {
    private static final String TOPIC = "scale";

    private static final List<Competitor> RESTARTABLE = List.of(Competitor.LOGRAFT, Competitor.LOGRAFT_BASELINE);
    private static final int RECORD_BYTES = 1_024;
    private static final double PER_SECOND = 2_000;
    private static final long WARM_UP_MS = 20_000;
    private static final long SETTLE_S = 20;
    private static final long IDLE_S = 30;
    private static final long BEFORE_KILL_S = 5;
    private static final long WITH_KILL_MS = 45_000;
    private static final double MS_PER_SECOND = 1e3;
    private static final double NS_PER_SECOND = 1e9;

    @Parameters(
            index = "0",
            paramLabel = "PARTITIONS",
            description = "From 1 to 99999.",
            showDefaultValue = Visibility.NEVER)
    private int partitions;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMPETITOR",
            description = "One of ${COMPLETION-CANDIDATES}. A repeated one gets another round.")
    private List<Competitor> competitors;

    @Option(
            names = "--kills",
            description = "Above 1, preferred leaders are elected before each kill; only the first gap is saved.")
    private int kills = 1;

    private final Clock clock = new SystemClock();
    private final PrintStream out = System.out;
    private final Map<Competitor, List<Map<Figure, Double>>> rounds = new EnumMap<>(Competitor.class);
    private final Map<Competitor, List<String>> voided = new EnumMap<>(Competitor.class);

    /** The name under which a run with this many partitions is saved. */
    private static String cell(int partitions) {
        return "scale-" + partitions;
    }

    @Override
    protected int run(Path work) throws Exception {
        require(partitions >= 1 && partitions <= 99_999, "PARTITIONS must be from 1 to 99999, was " + partitions);
        require(kills >= 1, "--kills must be at least 1, was " + kills);
        require(
                competitors.stream().noneMatch(Competitor::usesStub),
                "this benchmark has no load for a stub; remove it from " + competitors);
        require(
                kills == 1 || RESTARTABLE.containsAll(competitors),
                "--kills " + kills + " cannot run " + competitors + "; use only " + RESTARTABLE);
        out.println(
                "| " + partitions
                        + " partitions × 3 | created, s | idle CPU of all nodes, cores | RSS MiB | longest gap after kill -9, s |");
        out.println("|---|---|---|---|---|");
        for (Competitor competitor : competitors) {
            measure(competitor, work);
            results.save(cell(partitions), Summary.run(results.command(), summaries()));
        }
        return 0;
    }

    private List<Summary> summaries() {
        return competitors.stream()
                .distinct()
                .map(competitor -> new Summary(
                        competitor.toString(),
                        rounds.getOrDefault(competitor, List.of()),
                        voided.getOrDefault(competitor, List.of())))
                .toList();
    }

    private void measure(Competitor competitor, Path work) throws Exception {
        try (WorkingDirectory directory = WorkingDirectory.make(work.resolve("clusters"));
                Clusters clusters = new Clusters(directory.path(), null)) {

            Contestant contestant = clusters.start(competitor, competitor.toString());
            double created = create(contestant);
            if (kills > 1) {
                // A build that fences brokers during the creation would otherwise lose a node that leads few
                // partitions.
                ((LograftContestant) contestant).restore(TOPIC);
            }
            TimeUnit.SECONDS.sleep(SETTLE_S);
            LocalNodes nodes = new LocalNodes(contestant.nodes());
            double before = nodes.cpuSeconds();
            TimeUnit.SECONDS.sleep(IDLE_S);
            double idle = (nodes.cpuSeconds() - before) / IDLE_S;
            double resident = new Meter(contestant, List.of(), clock).residentMib();
            double gap = gap(contestant);
            out.printf("| %s | %.1f | %.3f | %.0f | %.2f |%n", competitor, created, idle, resident, gap);
            rounds.computeIfAbsent(competitor, absent -> new ArrayList<>())
                    .add(new TreeMap<>(Map.of(
                            Figure.CREATION, created, Figure.IDLE_CPU, idle, Figure.RSS, resident, Figure.GAP, gap)));
            if (kills > 1) {
                killAgain((LograftContestant) contestant);
            }
        } catch (UnacknowledgedException stalled) {
            out.println("voided round: " + stalled.getMessage());
            voided.computeIfAbsent(competitor, absent -> new ArrayList<>()).add(stalled.getMessage());
        }
    }

    /** Until every partition has acknowledged a record; in seconds. */
    private double create(Contestant contestant) {
        long startNs = clock.monotonicNs();
        contestant.createTopic(TOPIC, partitions, Map.of());
        try (LoadProducer producer = contestant.producerInTurn(TOPIC, partitions)) {
            SendLoop first = new SendLoop(producer, clock, SendLoop.UNLIMITED);
            first.send(payload(), Amount.ofRecords(partitions));
            if (first.failed() > 0) {
                throw new UnacknowledgedException(contestant.name() + ": " + first.failed()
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
                throw new UnacknowledgedException(contestant.name() + " did not acknowledge " + sends.failed()
                        + " records after the kill; the first: " + sends.firstFailure());
            }
            return longestMs / MS_PER_SECOND;
        } finally {
            load.shutdownNow();
        }
    }

    /** Prints the gaps of further failovers. A failure here does not void the round, whose figures precede them. */
    private void killAgain(LograftContestant contestant) throws Exception {
        for (int kill = 2; kill <= kills; kill++) {
            try {
                contestant.restore(TOPIC);
                try (LoadProducer producer = contestant.producerInTurn(TOPIC, partitions)) {
                    new SendLoop(producer, clock, PER_SECOND).send(payload(), Amount.ofMs(WARM_UP_MS));
                }
                out.printf("| %s, kill %d | | | | %.2f |%n", contestant.name(), kill, gap(contestant));
            } catch (IOException | UnacknowledgedException failure) {
                out.println("kill " + kill + " failed: " + failure.getMessage());
                return;
            }
        }
    }

    private static RandomPayload payload() {
        return new RandomPayload(RECORD_BYTES, 1);
    }
}
