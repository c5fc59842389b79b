package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import io.lograft.bench.WorkingDirectory;
import io.lograft.bench.results.ResultsFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The command behind {@code bench/compare}. */
public final class CompareMain {
    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");

    private static final int LOG_LINES = 20;

    private CompareMain() {}

    public static void main(String[] arguments) {
        CommandLine command = new CommandLine(CompareOptions.command());
        command.setExecutionStrategy(CompareMain::execute);
        System.exit(command.execute(arguments));
    }

    private static int execute(ParseResult given) {
        Integer help = CommandLine.executeHelpRequest(given);
        if (help != null) {
            return help;
        }
        CommandLine command = given.commandSpec().commandLine();
        try {
            compare(CompareOptions.of(given), ("bench/compare " + String.join(" ", given.originalArgs())).strip());
            return 0;
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(command, wrong.getMessage(), wrong);
        } catch (Exception failure) {
            throw new CommandLine.ExecutionException(command, failure.toString(), failure);
        }
    }

    private static void compare(CompareOptions options, String command) throws Exception {
        Clock clock = new SystemClock();
        // A file that cannot be used is refused before the first measurement.
        new ResultsFile(options.results()).read();
        if (options.cells().stream().anyMatch(Cell::hasDiskLimit)) {
            DiskLimit.requireFio();
        }
        Map<Boolean, List<Cell>> cells =
                options.cells().stream().collect(Collectors.partitioningBy(cell -> cell == Cell.RSS));
        List<Cell> failed = runAll(cells.get(false), options.pace(), options, command, clock);
        // RSS depends on all earlier load, so it gets new clusters. It is a sample, which needs no long rounds.
        Pace pace = options.pace();
        Pace shorter = new Pace(pace.rounds(), pace.warmUpMs() / 2, pace.extensionMs() / 2, pace.roundMs() / 3);
        failed.addAll(runAll(cells.get(true), shorter, options, command, clock));
        if (!failed.isEmpty()) {
            throw new IOException("the cells " + failed + " failed, see above; the others are in " + options.results());
        }
        System.out.println("\nresults: " + options.results());
    }

    /** After a failed cell the next one gets new clusters. Returns the failed cells. */
    private static List<Cell> runAll(List<Cell> cells, Pace pace, CompareOptions options, String command, Clock clock)
            throws Exception {
        List<Cell> failed = new ArrayList<>();
        for (Queue<Cell> left = new ArrayDeque<>(cells); !left.isEmpty(); ) {
            run(left, pace, options, command, clock).ifPresent(failed::add);
        }
        return failed;
    }

    /** Takes cells from the queue and runs them on one set of clusters, until one fails. */
    private static Optional<Cell> run(Queue<Cell> cells, Pace pace, CompareOptions options, String command, Clock clock)
            throws Exception {
        try (WorkingDirectory directory = WorkingDirectory.make(options.directory())) {
            refuseMemory(directory.path());
            refuseFullDisk(directory.path(), pace);
            EqualTls tls = options.tls() ? new EqualTls(directory.path().resolve("tls")) : null;
            if (tls != null) {
                System.out.println(tls + ", client certificates, ACLs");
            }
            try (Clusters clusters = new Clusters(directory.path(), path("distribution"), path("kafka"), tls)) {

                List<Contestant> contestants = new ArrayList<>();
                for (Competitor competitor : options.competitors()) {
                    progress("starting " + competitor);
                    contestants.add(clusters.contestant(competitor));
                }
                Comparison comparison =
                        new Comparison(contestants, pace, directory.path(), clock, CompareMain::progress);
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
                    new ResultsFile(options.results()).save(options.nameOfRun(cell), Summary.run(command, summaries));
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

    private static Path path(String property) {
        return Path.of(System.getProperty("lograft." + property));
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
