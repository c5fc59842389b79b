package io.lograft.bench.compare;

import io.lograft.base.real.SystemClock;
import io.lograft.bench.ReportCommand;
import io.lograft.bench.WorkingDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command behind {@code bench/compare}. */
@Command(
        sortOptions = false,
        description = {
            "Run Lograft and Kafka under the same load, alternately, and print medians and ratios.",
            "Three nodes each, replication factor 3, two in sync, acks=all, idempotent, linger 0 in latency cells and 5 ms in the others. Needs Linux and fio. The defaults take over an hour."
        })
@NullMarked
public final class CompareCommand extends ReportCommand {
    private static final Pace QUICK = new Pace(3, 12_000, 0, 5_000);
    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");

    private static final int LOG_LINES = 20;

    @Option(
            names = "--cell",
            split = ",",
            paramLabel = "CELL",
            description = "Workloads to compare: ${COMPLETION-CANDIDATES}.")
    private List<Cell> chosenCells = Cell.DEFAULT;

    @Option(
            names = "--competitors",
            split = ",",
            paramLabel = "NAME",
            description = "lograft (fsync before acknowledgement), lograft-async (flush=async), kafka (defaults), "
                    + "lograft-kafka-client (Lograft with Kafka's client), lograft-baseline (the distribution in $LOGRAFT_BASELINE), "
                    + "lograft-baseline-kafka-client, kafka-fsync (flush.messages=1), kafka-serial (defaults, with the serial collector). "
                    + "Each is compared with all others.")
    private List<Competitor> competitors =
            List.of(Competitor.KAFKA, Competitor.LOGRAFT_KAFKA_CLIENT, Competitor.LOGRAFT);

    @Option(names = "--rounds", description = "Rounds per competitor.")
    private int rounds = 3;

    @Option(names = "--warm-up", description = "Minimum seconds of warm-up per competitor, counted over the run.")
    private int warmUpSeconds = 120;

    @Option(
            names = "--settle",
            description = "Maximum further seconds of warm-up in each cell, until rate and CPU per GiB have settled.")
    private int settleSeconds = 40;

    @Option(names = "--seconds", description = "Seconds per round.")
    private int roundSeconds = 30;

    @Option(
            names = "--quick",
            description = "Short run, about a minute per competitor and cell: 3 rounds of 5 s after 12 s of warm-up.")
    private boolean quick;

    @Option(
            names = "--tls",
            description =
                    "Use TLS for clients and between nodes, client certificates and ACLs, equal for all competitors.")
    private boolean useTls;

    /** Runs with TLS, or beside a Kafka that syncs, are saved apart from the plain run of the cell. */
    String nameOfRun(Cell cell) {
        return cell + (useTls ? "-tls" : "") + (competitors.contains(Competitor.KAFKA_FSYNC) ? "-fsync" : "");
    }

    @Override
    protected int run(Path work) throws Exception {
        require(rounds >= 1, "--rounds must be at least 1, was " + rounds);
        require(roundSeconds >= 1, "--seconds must be at least 1, was " + roundSeconds);
        require(warmUpSeconds >= 0, "--warm-up must be at least 0, was " + warmUpSeconds);
        require(settleSeconds >= 0, "--settle must be at least 0, was " + settleSeconds);
        Pace pace =
                quick ? QUICK : new Pace(rounds, warmUpSeconds * 1_000L, settleSeconds * 1_000L, roundSeconds * 1_000L);
        if (chosenCells.stream().anyMatch(Cell::hasDiskLimit)) {
            DiskLimit.requireFio();
        }

        List<Cell> failed =
                runAll(chosenCells.stream().filter(cell -> cell != Cell.RSS).toList(), pace, work);
        // RSS depends on all earlier load, so it gets new clusters. It is a sample, which needs no long rounds.

        Pace shorter = new Pace(pace.rounds(), pace.warmUpMs() / 2, pace.extensionMs() / 2, pace.roundMs() / 3);
        failed.addAll(
                runAll(chosenCells.stream().filter(cell -> cell == Cell.RSS).toList(), shorter, work));
        if (!failed.isEmpty()) {
            throw new IOException("the cells " + failed + " failed, see above; the others are saved");
        }
        return 0;
    }

    /** After a failed cell the next one gets new clusters. Returns the failed cells. */
    private List<Cell> runAll(List<Cell> cells, Pace pace, Path work) throws Exception {
        List<Cell> failed = new ArrayList<>();
        for (Queue<Cell> left = new ArrayDeque<>(cells); !left.isEmpty(); ) {
            runUntilFailure(left, pace, work).ifPresent(failed::add);
        }
        return failed;
    }

    /** Takes cells from the queue and runs them on one set of clusters, until one fails. */
    private Optional<Cell> runUntilFailure(Queue<Cell> cells, Pace pace, Path work) throws Exception {
        try (WorkingDirectory directory = WorkingDirectory.make(work.resolve("clusters"))) {
            refuseMemory(directory.path());
            refuseFullDisk(directory.path(), pace);
            EqualTls tls = useTls ? new EqualTls(directory.path().resolve("tls")) : null;
            if (tls != null) {
                System.out.println(tls + ", client certificates, ACLs");
            }
            try (Clusters clusters = new Clusters(directory.path(), tls)) {

                List<Contestant> contestants = new ArrayList<>();
                for (Competitor competitor : competitors) {
                    progress("starting " + competitor);
                    contestants.add(clusters.contestant(competitor));
                }
                Comparison comparison = new Comparison(
                        contestants, pace, directory.path(), new SystemClock(), CompareCommand::progress);
                for (Cell cell = cells.poll(); cell != null; cell = cells.poll()) {
                    List<Summary> summaries;
                    try {
                        summaries = comparison.run(cell);
                    } catch (IOException | RuntimeException failure) {
                        progress(cell + " failed: " + failure);
                        printLogs(directory.path());
                        return Optional.of(cell);
                    }
                    System.out.print(Report.of(cell, summaries));
                    results.save(nameOfRun(cell), Summary.run(results.command(), summaries));
                }
            }
        }
        return Optional.empty();
    }

    /** The ends of the nodes' logs, which are deleted with the directory. */
    private static void printLogs(Path directory) throws IOException {
        try (Stream<Path> logs = Files.find(directory, 3, (path, attributes) -> path.endsWith("node.log"))) {
            for (Path log : logs.toList()) {
                List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
                System.err.println(log + ":");
                lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size())
                        .forEach(System.err::println);
            }
        }
    }

    private static void refuseFullDisk(Path path, Pace pace) throws IOException {
        long freeGib = Files.getFileStore(path).getUsableSpace() >> 30;
        long seconds = Math.max(pace.roundMs(), Math.min(pace.warmUpMs(), Trial.TOPIC_MS)) / 1_000;
        if (freeGib < seconds) {
            throw new IOException(path + " has " + freeGib + " GiB free, but a topic may grow by a GiB a second for "
                    + seconds + " s; free some space, or name another disk with --directory");
        }
    }

    /** What stands in memory has no disk to wait for, which is half of what is compared. */
    private static void refuseMemory(Path path) throws IOException {
        String type = Files.getFileStore(path).type();
        if (IN_MEMORY.contains(type)) {
            throw new IOException(
                    path + " is on " + type + ", which is no disk; name a directory on one with --directory");
        }
    }

    private static void progress(String line) {
        System.err.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + line);
    }
}
