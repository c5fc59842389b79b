package io.lograft.cli.consume;

import io.lograft.base.Clock;
import io.lograft.base.TopicPartition;
import io.lograft.base.real.SystemClock;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.OnSignal;
import io.lograft.cli.common.QuantityConverters;
import io.lograft.cli.common.Target;
import io.lograft.cli.completion.GroupNames;
import io.lograft.cli.completion.TopicNames;
import io.lograft.cli.group.GroupEnd;
import io.lograft.cli.output.Progress;
import io.lograft.cli.output.RecordOutput;
import io.lograft.cli.records.Position;
import io.lograft.cli.schema.RegistryOptions;
import io.lograft.client.Admin;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.diagnostics.lag.LogRanges;
import io.lograft.serde.RecordDecoder;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code lograft consume}: writes records to standard output. */
@Command(
        name = "consume",
        description = {
            "Write the exact value of each record to standard output, followed by a newline.",
            "By default, starts at the end of the log and runs until interrupted. Waits for partitions "
                    + "that have no leader.",
            "With --group, each partition is assigned to one member of the group. Offsets of printed "
                    + "records are committed, so the next run resumes after them."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft consume flights",
            "  lograft consume flights --from-beginning --exit-at-end > flights.jsonl",
            "  lograft consume flights --offset -10 --exit-at-end --print-key",
            "  lograft consume flights --offset @-15m --filter 'value:\"to\":\"LHR\"'",
            "  lograft consume orders --from-beginning --decode",
            "  lograft consume flights --partition 2 --offset 1000 --max-messages 10",
            "  lograft consume flights orders --group radar --from-beginning",
            "  lograft consume orders --queue mailer",
            "  lograft consume flights --from-beginning --format '%%p %%o %%d %%k=%%v\\n'"
        })
public final class Consume implements Callable<Integer> {
    private static final long LOOKUP_S = 2;

    /** Consumer properties that would change which records are read or committed, and what does that here. */
    private static final Map<String, String> OPTIONS_BY_PROPERTY = new TreeMap<>(Map.of(
            ConsumerConfig.AUTO_OFFSET_RESET, "--from-beginning or --offset",
            ConsumerConfig.ENABLE_AUTO_COMMIT, "--group to commit, and leave it out not to",
            ConsumerConfig.GROUP_ID, "--group",
            ConsumerConfig.ISOLATION_LEVEL, "--isolation-level"));

    private final Clock clock = new SystemClock();

    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions target;

    @Mixin
    private ConsumeFormat format;

    @Option(
            names = "--decode",
            description =
                    "Print keys and values that name a registered schema as JSON. Filters and formats see the JSON.")
    private boolean decode;

    @Mixin
    private RegistryOptions registry;

    @Parameters(
            paramLabel = "TOPIC",
            arity = "1..*",
            completionCandidates = TopicNames.class,
            description = "The topics.")
    private List<String> topics;

    @Option(
            names = {"-g", "--group"},
            paramLabel = "GROUP",
            completionCandidates = GroupNames.class,
            description = "Join this consumer group and commit the offsets of printed records.")
    private String group;

    @Option(
            names = "--queue",
            paramLabel = "NAME",
            completionCandidates = GroupNames.class,
            description =
                    "Work in this queue, and accept each record after printing it. A new queue begins at the earliest record. With --exit-at-end, stop when the queue is empty.")
    private String queue;

    @Option(
            names = "--from-beginning",
            description =
                    "Start at the earliest record. With --group, applies only to partitions without a committed offset.")
    private boolean fromBeginning;

    @Option(
            names = "--offset",
            paramLabel = "WHERE",
            description = {
                "Start position in each partition: N (an offset; requires --partition), -N (the last N "
                        + "records), beginning, end, or @TIME (the first record at or after it): @1700000000000 (ms "
                        + "since 1970 UTC), @2026-11-22, @2026-11-22T18:30, @2026-11-22T18:30:00+01:00 (UTC unless an "
                        + "offset is given), @-15m (ago: s, m, h or d)."
            })
    private String offset;

    @Option(names = "--partition", paramLabel = "P", description = "Read this partition only.")
    private Integer partition;

    @Option(names = "--max-messages", paramLabel = "N", description = "Stop after this many records.")
    private Long maxMessages;

    @Option(
            names = "--exit-at-end",
            description =
                    "Stop at the end offsets found at startup. With --group, stop when the group as a whole reaches them; partitions without a committed offset then start at their earliest record.")
    private boolean exitAtEnd;

    @Option(
            names = "--timeout-ms",
            paramLabel = "MS",
            converter = QuantityConverters.Millis.class,
            description = "Stop if no record arrives for this long.")
    private Long timeoutMs;

    @Option(
            names = "--isolation-level",
            paramLabel = "LEVEL",
            description =
                    "read_committed (default) skips aborted records, and treats the oldest open transaction as the end of the log. read_uncommitted prints every record.")
    private String isolationLevel = "read_committed";

    private volatile GroupReading groupReading;
    private volatile QueueReading queueReading;

    @Override
    public Integer call() throws Exception {
        Position start = start();
        Terminal terminal = Terminal.standard();
        Target cluster = target.resolved();
        OPTIONS_BY_PROPERTY.forEach((property, option) -> {
            if (cluster.config().ignores(property)) {
                terminal.say(property + " in " + cluster.config().origin() + " has no effect here; use " + option);
            }
        });
        RecordOutput out = RecordOutput.standard();
        Progress progress = Terminal.isOutputWatched() ? null : new Progress(terminal, clock, "written");
        Writing writing = new Writing(format.writer(), format.filter(), out, progress);
        OnSignal onSignal = OnSignal.first(() -> {
            GroupReading shared = groupReading;
            if (shared != null) {
                shared.stop();
            }
            QueueReading worker = queueReading;
            if (worker != null) {
                worker.stop();
            }
            out.end();
            terminal.leave();
        });
        try (Connection connection = Connection.open(cluster, terminal)) {
            if (decode) {
                writing.convertWith(new RecordDecoder(registry.open(connection.admin()), terminal::say)::decode);
            }
            if (queue != null) {
                readQueue(connection, writing, terminal);
            } else if (group == null) {
                read(connection, writing, start, terminal);
            } else {
                readInGroup(connection, writing, terminal);
            }
        } finally {
            terminal.clear();
            out.flush();
            onSignal.disarm();
        }
        out.checkWritten();
        return ExitCode.DONE;
    }

    private void read(Connection connection, Writing writing, Position start, Terminal terminal) throws Exception {
        try (Consumer consumer = connection.client().consumer(isolated(config(start), terminal))) {
            Reading reading = new Reading(consumer, writing, clock, limits());
            List<TopicPartition> partitions = partitions(connection, consumer);
            if (exitAtEnd) {
                reading.toTheEnd(partitions, start);
                reportOpenTransactions(connection.admin(), partitions, terminal);
            } else {
                reading.onAndOn(partition == null ? topics : List.of(), partitions, start);
            }
        }
    }

    private void readInGroup(Connection connection, Writing writing, Terminal terminal) throws Exception {
        // A run that starts at the end and stops there would only skip records.
        boolean earliest = fromBeginning || exitAtEnd;
        ConsumerConfig config = isolated(GroupReading.config(group, earliest, writing.isToFile()), terminal);
        try (Consumer consumer = connection.client().consumer(config)) {
            List<TopicPartition> partitions = partitions(connection, consumer);
            GroupEnd end = exitAtEnd ? GroupEnd.now(connection.admin(), group, consumer.endOffsets(partitions)) : null;
            groupReading = new GroupReading(consumer, writing, clock, limits(), terminal, true);
            groupReading.read(topics, end);
            if (exitAtEnd) {
                reportOpenTransactions(connection.admin(), partitions, terminal);
            }
        }
    }

    /** Otherwise the output would look complete. The reading has succeeded, so a lookup that fails is no error. */
    private void reportOpenTransactions(Admin admin, List<TopicPartition> partitions, Terminal terminal) {
        if (isolationLevel.equalsIgnoreCase("read_uncommitted")) {
            return;
        }
        long heldBack = admin.endOffsets(partitions)
                .thenApply(ends -> new LogRanges(Map.of(), ends))
                .thenCompose(all -> all.committed(admin).thenApply(stable -> all.total() - stable.total()))
                .exceptionally(unknown -> 0L)
                .completeOnTimeout(0L, LOOKUP_S, TimeUnit.SECONDS)
                .join();
        if (heldBack > 0) {
            terminal.say("offsets that were not read, because an open transaction holds them back: " + heldBack
                    + "; see `lograft transaction list --open`");
        }
    }

    private void readQueue(Connection connection, Writing writing, Terminal terminal) throws Exception {
        String topic = topics.get(0);
        connection.about(topic, () -> connection.admin().describeTopic(topic).join());
        queueReading = new QueueReading(connection.client(), queue, topic, writing, clock, limits());
        long unconfirmed = queueReading.read(exitAtEnd);
        if (unconfirmed > 0) {
            terminal.say("printed records whose acceptance was not confirmed, and which may be delivered again: "
                    + unconfirmed);
        }
    }

    private void refuseBesideQueue() {
        if (queue.isBlank() || topics.size() > 1) {
            throw usage("--queue needs a name and one topic, got '" + queue + "' and " + topics.size() + " topics");
        }
        Stream.of("--group", "--from-beginning", "--offset", "--partition", "--isolation-level", "--filter")
                .filter(spec.commandLine().getParseResult()::hasMatchedOption)
                .findFirst()
                .ifPresent(option -> {
                    throw usage(
                            option
                                    + " and --queue cannot be combined: the queue decides which records a worker gets; see `lograft queue reset` and `lograft queue config`");
                });
    }

    private ConsumerConfig isolated(ConsumerConfig config, Terminal terminal) {
        return config.with(ConsumerConfig.ISOLATION_LEVEL, isolationLevel.toLowerCase(Locale.ROOT))
                .withInterceptor(new GapNotices(terminal::say));
    }

    private Reading.Limits limits() {
        return new Reading.Limits(maxMessages, timeoutMs);
    }

    private Position start() {
        if (!isolationLevel.matches("(?i)read_(un)?committed")) {
            throw usage("--isolation-level must be read_uncommitted or read_committed, got " + isolationLevel);
        }
        if (registry.isSet() && !decode) {
            throw usage("--schema-registry needs --decode");
        }
        refuseNegative("--max-messages", maxMessages);
        refuseNegative("--timeout-ms", timeoutMs);
        refuseNegative("--partition", partition);
        if (queue != null) {
            refuseBesideQueue();
        }
        if (group != null) {
            refuseOwnPlaces();
        }
        if (partition != null && topics.size() > 1) {
            throw usage("--partition " + partition + " needs one topic, got " + topics.size());
        }
        if (offset == null) {
            return fromBeginning ? Position.BEGINNING : Position.END;
        }
        if (fromBeginning) {
            throw usage("--offset and --from-beginning both set the start position; use only one of them");
        }
        Position start = parsedOffset();
        if (partition == null && !start.fitsAnyPartition()) {
            throw usage("--offset " + offset + " needs --partition: offsets of different partitions are unrelated");
        }
        return start;
    }

    private void refuseOwnPlaces() {
        if (group.isBlank()) {
            throw usage("--group needs a name");
        }
        if (partition != null || offset != null) {
            throw usage((partition != null ? "--partition" : "--offset")
                    + " and --group cannot be combined: the group assigns partitions and offsets; change offsets "
                    + "with `lograft group reset`");
        }
    }

    private Position parsedOffset() {
        try {
            return Position.parse(offset, clock.wallMs());
        } catch (IllegalArgumentException malformed) {
            throw usage("--offset: " + malformed.getMessage());
        }
    }

    private void refuseNegative(String option, Number value) {
        if (value != null && value.longValue() < 0) {
            throw usage(option + " must be 0 or more, got " + value);
        }
    }

    private ParameterException usage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /** Whatever takes long is waited for: a leader will come back. */
    private static ConsumerConfig config(Position start) {
        String reset = switch (start.kind()) {
            case OFFSET -> "none";
            case BEGINNING, END, LAST, TIME -> "earliest";
        };
        return ConsumerConfig.defaults()
                .with(ConsumerConfig.AUTO_OFFSET_RESET, reset)
                .with(ConsumerConfig.DEFAULT_API_TIMEOUT_MS, Integer.MAX_VALUE);
    }

    private List<TopicPartition> partitions(Connection connection, Consumer consumer) throws Exception {
        if (partition != null) {
            return List.of(new TopicPartition(topics.get(0), partition));
        }
        List<TopicPartition> partitions = new ArrayList<>();
        for (String topic : new LinkedHashSet<>(topics)) {
            partitions.addAll(connection.about(topic, () -> consumer.partitionsOf(topic)));
        }
        return partitions;
    }
}
