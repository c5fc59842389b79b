package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import io.lograft.bench.WorkingDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The command behind {@code bench/compare}. */
public final class CompareMain {
    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");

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
        Path file = options.results().orElseGet(() -> ResultsFile.defaultPath(clock));
        ResultsFile results = new ResultsFile(file, command, clock);
        if (options.reportOnly()) {
            results.render();
        } else {
            if (options.cells().stream().anyMatch(Cell::hasDiskLimit)) {
                DiskLimit.requireFio();
            }
            Map<Boolean, List<Cell>> cells =
                    options.cells().stream().collect(Collectors.partitioningBy(cell -> cell == Cell.RSS));
            run(cells.get(false), options.pace(), options, results, clock);
            // RSS depends on all earlier load, so it gets new clusters. It is a sample, which needs no long rounds.
            Pace pace = options.pace();
            Pace shorter = new Pace(pace.rounds(), pace.warmUpMs() / 2, pace.extensionMs() / 2, pace.roundMs() / 3);
            run(cells.get(true), shorter, options, results, clock);
        }
        System.out.println("\nresults: " + results);
    }

    /** Runs the cells on one set of clusters. */
    private static void run(List<Cell> cells, Pace pace, CompareOptions options, ResultsFile results, Clock clock)
            throws Exception {
        if (cells.isEmpty()) {
            return;
        }
        try (WorkingDirectory directory = WorkingDirectory.make(options.directory())) {
            refuseMemory(directory.path());
            refuseFullDisk(directory.path(), pace);
            EqualTls tls = options.tls() ? new EqualTls(directory.path().resolve("tls")) : null;
            if (tls != null) {
                System.out.println(tls + ", client certificates, ACLs");
            }
            try (Clusters clusters = new Clusters(directory.path(), path("distribution"), path("kafka"), clock, tls)) {
                if (cells.contains(Cell.RSS)) {
                    clusters.useEqualHeap();
                }
                List<Contestant> contestants = new ArrayList<>();
                for (Competitor competitor : options.competitors()) {
                    progress("starting " + competitor);
                    contestants.add(clusters.contestant(competitor));
                }
                Comparison comparison =
                        new Comparison(contestants, pace, directory.path(), clock, CompareMain::progress);
                for (Cell cell : cells) {
                    List<Summary> summaries = comparison.run(cell);
                    System.out.print(Report.of(cell, summaries));
                    results.save(cell.toString(), summaries);
                }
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
