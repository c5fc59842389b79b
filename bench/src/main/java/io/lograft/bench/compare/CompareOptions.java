package io.lograft.bench.compare;

import io.lograft.bench.results.ResultsFile;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** What {@code bench/compare} takes. Without annotations: this module's processor is JMH's, and the compiler minds others. */
record CompareOptions(
        List<Cell> cells, List<Competitor> competitors, Pace pace, Path directory, boolean tls, Path results) {
    private static final Pace QUICK = new Pace(3, 12_000, 0, 5_000);
    private static final long MS = 1_000;

    private static final OptionSpec CELLS = list(
            "--cell",
            "CELL",
            Cell.DEFAULT.stream().map(Cell::toString).toList(),
            "Workloads to compare: " + String.join(", ", Cell.words()));
    private static final OptionSpec COMPETITORS = list(
            "--competitors",
            "NAME",
            Stream.of(Competitor.KAFKA, Competitor.LOGRAFT_KAFKA_CLIENT, Competitor.LOGRAFT)
                    .map(Competitor::toString)
                    .toList(),
            "lograft (fsync before acknowledgement), lograft-async (flush=async), kafka (defaults), "
                    + "lograft-kafka-client (Lograft with Kafka's client), lograft-baseline (the distribution in $LOGRAFT_BASELINE), "
                    + "lograft-baseline-kafka-client, "
                    + "kafka-fsync (flush.messages=1), kafka-serial (defaults, with the serial collector). "
                    + "Each is compared with all others");
    private static final OptionSpec ROUNDS = number("--rounds", 3, "Rounds per competitor");
    private static final OptionSpec WARM_UP =
            number("--warm-up", 120, "Minimum seconds of warm-up per competitor, counted over the run");
    private static final OptionSpec SETTLE = number(
            "--settle", 40, "Maximum further seconds of warm-up in each cell, until rate and CPU per GiB have settled");
    private static final OptionSpec SECONDS = number("--seconds", 30, "Seconds per round");
    private static final OptionSpec QUICK_LOOK = OptionSpec.builder("--quick")
            .type(boolean.class)
            .description("Short run, about a minute per competitor and cell: 3 rounds of 5 s after 12 s of warm-up.")
            .build();
    private static final OptionSpec TLS = OptionSpec.builder("--tls")
            .type(boolean.class)
            .description(
                    "Use TLS for clients and between nodes, client certificates and ACLs, equal for all competitors.")
            .build();
    private static final OptionSpec DIRECTORY = OptionSpec.builder("--directory")
            .type(Path.class)
            .paramLabel("DIR")
            .defaultValue("/var/tmp/lograft-compare")
            .description("Temporary directory on the disk to measure; default: ${DEFAULT-VALUE}.")
            .build();

    private static final OptionSpec RESULTS = OptionSpec.builder("--results")
            .type(Path.class)
            .paramLabel("FILE")
            .defaultValue(ResultsFile.scratch().toString())
            .description(
                    "Save the results here after each cell. Other runs in the file are kept. Default: ${DEFAULT-VALUE}.")
            .build();

    private static OptionSpec list(String name, String label, List<String> usual, String description) {
        return OptionSpec.builder(name)
                .type(String[].class)
                .splitRegex(",")
                .paramLabel(label)
                .defaultValue(String.join(",", usual))
                .description(description + "; default: ${DEFAULT-VALUE}.")
                .build();
    }

    private static OptionSpec number(String name, int usual, String description) {
        return OptionSpec.builder(name)
                .type(int.class)
                .paramLabel("N")
                .defaultValue(Integer.toString(usual))
                .description(description + ": ${DEFAULT-VALUE}.")
                .build();
    }

    static CommandSpec command() {
        CommandSpec command = CommandSpec.create().name("bench/compare").mixinStandardHelpOptions(true);
        command.usageMessage()
                .sortOptions(false)
                .description(
                        "Run Lograft and Kafka under the same load, alternately, and print medians and ratios.",
                        "Three nodes each, replication factor 3, two in sync, acks=all, idempotent, linger 0 in"
                                + " latency cells and 5 ms in the others. Needs Linux and fio. The defaults take over an hour.");
        List.of(CELLS, COMPETITORS, ROUNDS, WARM_UP, SETTLE, SECONDS, QUICK_LOOK, TLS, DIRECTORY, RESULTS)
                .forEach(command::addOption);
        return command;
    }

    /** @throws IllegalArgumentException naming a word that is none */
    static CompareOptions of(ParseResult given) {
        return new CompareOptions(
                Arrays.stream(words(given, CELLS)).map(Cell::of).toList(),
                Arrays.stream(words(given, COMPETITORS)).map(Competitor::of).toList(),
                given.hasMatchedOption(QUICK_LOOK)
                        ? QUICK
                        : new Pace(
                                number(given, ROUNDS, 1),
                                number(given, WARM_UP, 0) * MS,
                                number(given, SETTLE, 0) * MS,
                                number(given, SECONDS, 1) * MS),
                value(given, DIRECTORY),
                given.hasMatchedOption(TLS),
                value(given, RESULTS));
    }

    /** Runs with TLS, or beside a Kafka that syncs, are saved apart from the plain run of the cell. */
    String nameOfRun(Cell cell) {
        return cell + (tls ? "-tls" : "") + (competitors.contains(Competitor.KAFKA_FSYNC) ? "-fsync" : "");
    }

    private static String[] words(ParseResult given, OptionSpec option) {
        return value(given, option);
    }

    private static int number(ParseResult given, OptionSpec option, int least) {
        int number = CompareOptions.<Integer>value(given, option);
        if (number < least) {
            throw new IllegalArgumentException(option.longestName() + " must be at least " + least + ", was " + number);
        }
        return number;
    }

    private static <T> T value(ParseResult given, OptionSpec option) {
        return given.commandSpec().findOption(option.longestName()).getValue();
    }
}
