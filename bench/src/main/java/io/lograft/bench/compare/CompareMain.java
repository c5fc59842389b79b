package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import io.lograft.bench.WorkingDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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
            compare(CompareOptions.of(given));
            return 0;
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(command, wrong.getMessage(), wrong);
        } catch (Exception failure) {
            throw new CommandLine.ExecutionException(command, failure.toString(), failure);
        }
    }

    private static void compare(CompareOptions options) throws Exception {
        Clock clock = new SystemClock();
        try (WorkingDirectory directory = WorkingDirectory.make(options.directory())) {
            refuseMemory(directory.path());
            EqualTls tls = options.tls() ? new EqualTls(directory.path().resolve("tls")) : null;
            if (tls != null) {
                System.out.println(tls + ", client certificates, ACLs");
            }
            try (Clusters clusters = new Clusters(directory.path(), path("distribution"), path("kafka"), clock, tls)) {
                List<Contestant> contestants = new ArrayList<>();
                for (Competitor competitor : options.competitors()) {
                    progress("starting " + competitor);
                    contestants.add(clusters.contestant(competitor));
                }
                Comparison comparison = new Comparison(
                        contestants,
                        options.pace(),
                        new DiskRate(directory.path(), clock),
                        clock,
                        CompareMain::progress);
                Report report = new Report(System.out);
                for (Cell cell : options.cells()) {
                    report.print(cell, comparison.run(cell));
                }
            }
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
        System.err.println(line);
    }
}
