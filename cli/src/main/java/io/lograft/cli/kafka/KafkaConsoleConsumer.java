package io.lograft.cli.kafka;

import io.lograft.base.Clock;
import io.lograft.base.TopicPartition;
import io.lograft.base.real.SystemClock;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.OnSignal;
import io.lograft.cli.consume.GapNotices;
import io.lograft.cli.consume.GroupReading;
import io.lograft.cli.consume.Reading;
import io.lograft.cli.consume.Writing;
import io.lograft.cli.output.RecordOutput;
import io.lograft.cli.records.Position;
import io.lograft.cli.records.RecordWriter;
import io.lograft.client.Admin;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.TopicSummary;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/** {@code kafka-console-consumer}. Without {@code --group} it is, as there, the only member of a group made for it. */
final class KafkaConsoleConsumer implements KafkaDoors.Door {
    private static final String NONE = "NoOpMessageFormatter";
    private static final List<String> FORMATTERS = List.of("DefaultMessageFormatter", NONE);
    private static final int OWN_GROUPS = 100_000;

    private final Terminal terminal = Terminal.unwatched();
    private final Clock clock = new SystemClock();
    private volatile GroupReading groupReading;
    private boolean isCountTold;

    @Override
    public FlagTable flags() {
        return KafkaTarget.flags("Write records to standard output.")
                .value("topic", "NAME", "The topic.")
                .value("include", "REGEX", "Regular expression, matched against the topics that exist at startup.")
                .also("whitelist", "include")
                .flag("from-beginning", "Start at the earliest record if the group has no committed offset.")
                .value("group", "NAME", "The consumer group. Default: a new group.")
                .value("partition", "N", "Read this partition only, without a group.")
                .value("offset", "OFFSET", "Start offset in the partition: a number, earliest or latest.")
                .value("max-messages", "N", "Stop after this many records.")
                .value("timeout-ms", "MS", "Stop if no record arrives for this long.")
                .also("consumer.config", "command-config")
                .value("command-property", "NAME=VALUE", "A consumer setting. May be repeated.")
                .also("consumer-property", "command-property")
                .value(
                        "formatter-property",
                        "NAME=VALUE",
                        "Formatter property, such as print.key=true or key.separator=:")
                .also("property", "formatter-property")
                .value("formatter-config", "FILE", "Read these properties from a file.")
                .value("formatter", "CLASS", "One of " + String.join(", ", FORMATTERS) + ".")
                .value("key-deserializer", "CLASS", "Key deserializer, for example LongDeserializer.")
                .value("value-deserializer", "CLASS", "Value deserializer.")
                .value("isolation-level", "LEVEL", "read_committed (default) or read_uncommitted.")
                .flag("skip-message-on-error", "Ignored.");
    }

    @Override
    public void open(Flags flags) throws Exception {
        if (flags.has("topic") == flags.has("include")) {
            throw new IllegalArgumentException("Exactly one of --include/--topic is required.");
        }
        Reading.Limits limits = new Reading.Limits(positive(flags, "max-messages"), positive(flags, "timeout-ms"));
        ClientProperties client = KafkaTarget.properties(flags);
        ConsumerConfig config = config(flags, client);
        RecordOutput out = RecordOutput.standard();
        Writing writing = new Writing(writer(flags), record -> true, out, null);
        OnSignal onSignal = OnSignal.first(() -> stop(out, writing));
        try (Connection connection = KafkaTarget.connect(flags, client, terminal)) {
            if (flags.has("partition") || flags.has("offset")) {
                readByHand(connection, flags, config, writing, limits);
            } else {
                readInGroup(connection, flags, config, writing, limits);
            }
        } finally {
            out.flush();
            onSignal.disarm();
        }
        out.checkWritten();
        tellCount(writing);
    }

    private void stop(RecordOutput out, Writing writing) {
        GroupReading reading = groupReading;
        if (reading != null) {
            reading.stop();
        }
        out.end();
        tellCount(writing);
    }

    /** Once: a signal may come just when the end is reached. */
    private synchronized void tellCount(Writing writing) {
        if (isCountTold) {
            return;
        }
        isCountTold = true;
        terminal.say("Processed a total of " + writing.written() + " messages");
    }

    private void readByHand(
            Connection connection, Flags flags, ConsumerConfig config, Writing writing, Reading.Limits limits)
            throws Exception {
        String topic = flags.need("topic");
        if (!flags.has("partition")) {
            throw new IllegalArgumentException("The partition is required when offset is specified.");
        }
        if (flags.has("offset") && flags.has("from-beginning")) {
            throw new IllegalArgumentException("from-beginning and offset cannot be specified together.");
        }
        if (flags.has("group")) {
            throw new IllegalArgumentException("group and partition cannot be specified together.");
        }
        String absent = flags.has("from-beginning") ? "earliest" : "latest";
        Position start = Position.parse(flags.has("offset") ? flags.get("offset") : absent, clock.wallMs());
        TopicPartition partition = new TopicPartition(topic, flags.count("partition", 0, 0));
        try (Consumer consumer = connection.client().consumer(config)) {
            connection.about(topic, () -> consumer.partitionsOf(topic));
            new Reading(consumer, writing, clock, limits).onAndOn(List.of(), List.of(partition), start);
        }
    }

    private void readInGroup(
            Connection connection, Flags flags, ConsumerConfig config, Writing writing, Reading.Limits limits) {
        List<String> topics = topics(connection.admin(), flags);
        String group = flags.has("group") ? flags.get("group") : config.get(ConsumerConfig.GROUP_ID);
        boolean isOwn = group.isEmpty();
        boolean commits = !isOwn && Boolean.parseBoolean(config.get(ConsumerConfig.ENABLE_AUTO_COMMIT));
        ConsumerConfig member = config.with(
                        ConsumerConfig.GROUP_ID,
                        isOwn
                                ? "console-consumer-"
                                        + ThreadLocalRandom.current().nextInt(OWN_GROUPS)
                                : group)
                .with(ConsumerConfig.ENABLE_AUTO_COMMIT, commits);
        groupReading =
                new GroupReading(connection.client().consumer(member), writing, clock, limits, terminal, commits);
        groupReading.read(topics, null);
    }

    private List<String> topics(Admin admin, Flags flags) {
        if (flags.has("topic")) {
            KafkaTarget.makeIfAbsent(admin, flags.get("topic"), terminal);
            return List.of(flags.get("topic"));
        }
        NamePattern wanted = new NamePattern(flags.get("include"));
        List<String> found = admin.listTopics().join().stream()
                .filter(topic -> !topic.isInternal())
                .map(TopicSummary::name)
                .filter(wanted::matches)
                .toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("--include " + flags.get("include") + ": no topic has such a name yet");
        }
        return found;
    }

    private ConsumerConfig config(Flags flags, ClientProperties client) {
        ConsumerConfig defaults = ConsumerConfig.defaults();
        client.check((name, value) -> {
            if (defaults.get(name) != null) {
                defaults.with(name, value);
            }
        });
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put(ConsumerConfig.AUTO_COMMIT_INTERVAL_MS, "1000");
        settings.putAll(client.known(name -> defaults.get(name) != null, terminal::say));
        if (flags.has("from-beginning")) {
            settings.put(ConsumerConfig.AUTO_OFFSET_RESET, "earliest");
            settings.remove(ConsumerConfig.AUTO_OFFSET_START);
        }
        if (flags.has("isolation-level")) {
            settings.put(ConsumerConfig.ISOLATION_LEVEL, flags.get("isolation-level"));
        }
        return ConsumerConfig.of(settings).withInterceptor(new GapNotices(terminal::say));
    }

    private RecordWriter writer(Flags flags) throws IOException {
        String formatter = flags.has("formatter") ? flags.get("formatter") : FORMATTERS.get(0);
        if (FORMATTERS.stream().noneMatch(formatter::endsWith)) {
            throw new IllegalArgumentException(
                    "--formatter " + formatter + ": custom classes cannot be loaded; use `lograft consume --format`");
        }
        Map<String, String> properties = new LinkedHashMap<>();
        for (String typed : List.of("key", "value")) {
            if (flags.has(typed + "-deserializer")) {
                properties.put(typed + ".deserializer", flags.get(typed + "-deserializer"));
            }
        }
        String file = flags.get("formatter-config");
        properties.putAll(
                ClientProperties.read(file, flags.all("formatter-property")).known(name -> true, terminal::say));
        return formatter.endsWith(NONE) ? (record, out) -> {} : new MessageWriter(properties);
    }

    /** Null for no limit, which Kafka also writes as -1. */
    private static Long positive(Flags flags, String name) {
        Long number = flags.number(name, -1);
        return number == null || number < 0 ? null : number;
    }
}
