package io.lograft.bench.compare;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** What {@code bench/compare} takes. Without annotations: this module's processor is JMH's, and the compiler minds others. */
record CompareOptions(
        List<Cell> cells, List<Competitor> competitors, Comparison.Pace pace, Path directory, boolean tls) {
    private static final Comparison.Pace QUICK = new Comparison.Pace(3, 12_000, 5_000);
    private static final long MS = 1_000;

    private static final OptionSpec CELLS = list("--cell", "CELL", Cell.words(), "Workloads to compare");
    private static final OptionSpec COMPETITORS = list(
            "--competitors",
            "NAME",
            Stream.of(Competitor.LOGRAFT, Competitor.LOGRAFT_ASYNC, Competitor.KAFKA, Competitor.KAFKA_FSYNC)
                    .map(Competitor::toString)
                    .toList(),
            "lograft (fsync before acknowledgement), lograft-async (flush=async), kafka (defaults), "
                    + "lograft-kafka-client (Lograft with Kafka's client), lograft-baseline (the distribution in $LOGRAFT_BASELINE), "
                    + "lograft-baseline-kafka-client, "
                    + "kafka-fsync (flush.messages=1), kafka-serial (defaults, with the serial collector). "
                    + "Each is compared with all that follow it");
    private static final OptionSpec ROUNDS = number("--rounds", 5, "Rounds per competitor");
    private static final OptionSpec WARM_UP = number("--warm-up", 60, "Seconds of load before measuring");
    private static final OptionSpec SECONDS = number("--seconds", 10, "Seconds per round");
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
                        "Three nodes each, replication factor 3, two in sync, acks=all, idempotent, batches of 64 KiB,"
                                + " random values, linger 0 in latency cells and 5 ms in the others.");
        List.of(CELLS, COMPETITORS, ROUNDS, WARM_UP, SECONDS, QUICK_LOOK, TLS, DIRECTORY)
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
                        : new Comparison.Pace(
                                number(given, ROUNDS), number(given, WARM_UP) * MS, number(given, SECONDS) * MS),
                value(given, DIRECTORY),
                given.hasMatchedOption(TLS));
    }

    private static String[] words(ParseResult given, OptionSpec option) {
        return value(given, option);
    }

    private static int number(ParseResult given, OptionSpec option) {
        return CompareOptions.<Integer>value(given, option);
    }

    private static <T> T value(ParseResult given, OptionSpec option) {
        return given.commandSpec().findOption(option.longestName()).getValue();
    }
}
