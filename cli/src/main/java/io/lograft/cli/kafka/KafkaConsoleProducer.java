package io.lograft.cli.kafka;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.OnSignal;
import io.lograft.cli.produce.Produce;
import io.lograft.cli.produce.PromptingSource;
import io.lograft.cli.produce.RecordSender;
import io.lograft.cli.records.LineReader;
import io.lograft.cli.records.RowSource;
import io.lograft.cli.records.TextInput;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** {@code kafka-console-producer}. */
final class KafkaConsoleProducer implements KafkaDoors.Door {
    private static final String READER = "LineMessageReader";

    /** Options that are a setting of the producer under another name. */
    private static final Map<String, String> SETTINGS = Map.of(
            "compression-codec", ProducerConfig.COMPRESSION_TYPE,
            "request-required-acks", ProducerConfig.ACKS,
            "request-timeout-ms", ProducerConfig.REQUEST_TIMEOUT_MS,
            "batch-size", ProducerConfig.BATCH_SIZE,
            "max-block-ms", ProducerConfig.MAX_BLOCK_MS,
            "max-memory-bytes", ProducerConfig.BUFFER_MEMORY,
            "timeout", ProducerConfig.LINGER_MS,
            "retry-backoff-ms", ProducerConfig.RETRY_BACKOFF_MS);

    private final Terminal terminal = Terminal.standard();

    @Override
    public FlagTable flags() {
        return KafkaTarget.flags("Send each line of standard input as one record.")
                .value("topic", "NAME", "The topic.")
                .also("producer.config", "command-config")
                .value("command-property", "NAME=VALUE", "A producer setting. May be repeated.")
                .also("producer-property", "command-property")
                .value(
                        "reader-property",
                        "NAME=VALUE",
                        "Line reader property, such as parse.key=true or key.separator=:")
                .also("property", "reader-property")
                .value("reader-config", "FILE", "Read these properties from a file.")
                .value("line-reader", "CLASS", "Only " + READER + " is supported.")
                .optional("compression-codec", "CODEC", "gzip", "none, gzip, snappy, lz4 or zstd.")
                .value("request-required-acks", "ACKS", "all, 1 or 0.")
                .value("request-timeout-ms", "MS", "How long a leader may wait for its replicas.")
                .value("batch-size", "BYTES", "Maximum batch size.")
                .also("max-partition-memory-bytes", "batch-size")
                .value("max-block-ms", "MS", "How long a send waits for buffer space.")
                .value("max-memory-bytes", "BYTES", "Buffer memory for unacknowledged records.")
                .value("timeout", "MS", "How long a batch waits for more records.")
                .value("retry-backoff-ms", "MS", "Initial retry backoff.")
                .value("message-send-max-retries", "N", "Ignored: sends are retried until the delivery timeout.")
                .value("metadata-expiry-ms", "MS", "Ignored: brokers push metadata changes.")
                .value("socket-buffer-size", "BYTES", "Ignored.")
                .flag("sync", "Ignored: the result of every record is always awaited.");
    }

    @Override
    public void open(Flags flags) throws Exception {
        String topic = flags.need("topic");
        if (flags.has("line-reader") && !flags.get("line-reader").endsWith(READER)) {
            throw new IllegalArgumentException("--line-reader " + flags.get("line-reader")
                    + ": custom classes cannot be loaded; `lograft produce --format json-each-row` reads JSON");
        }
        ClientProperties client = KafkaTarget.properties(flags);
        ProducerConfig config = config(flags, client);
        Map<String, String> reader = reader(flags);
        try (Connection connection = KafkaTarget.connect(flags, client, terminal)) {
            KafkaTarget.makeIfAbsent(connection.admin(), topic, terminal);
            int recordBytes = Produce.largestRecord(connection.admin(), topic);
            LineReader lines =
                    new LineReader(TextInput.decoded(System.in, terminal::say), Produce.largestLine(recordBytes));
            send(
                    connection,
                    Produce.forRecordsOf(recordBytes, config),
                    topic,
                    recordBytes,
                    new MessageLines(lines, reader));
        }
    }

    private void send(Connection connection, ProducerConfig config, String topic, int recordBytes, RowSource lines)
            throws Exception {
        RecordSender sender = new RecordSender(connection.client().producer(config), topic, terminal);
        OnSignal onSignal = OnSignal.first(() -> terminal.say(sender.interrupt()));
        boolean isTyped = Terminal.isInputTyped() && terminal.isWatched();
        try {
            sender.send(
                    isTyped ? new PromptingSource(lines, terminal, ">") : lines,
                    row -> new ProducerRecord(
                            topic, row.partition(), row.timestampMs(), row.key(), row.value(), row.headers()),
                    recordBytes,
                    () -> {});
        } finally {
            onSignal.disarm();
        }
    }

    private ProducerConfig config(Flags flags, ClientProperties client) {
        ProducerConfig defaults = ProducerConfig.defaults();
        client.check((name, value) -> {
            if (defaults.get(name) != null) {
                ProducerConfig.checkOption(name, value);
            }
        });
        Map<String, String> settings =
                new LinkedHashMap<>(client.known(name -> defaults.get(name) != null, terminal::say));
        if (settings.remove(ProducerConfig.TRANSACTIONAL_ID) != null) {
            terminal.say("WARN: transactional.id is ignored, because the console producer does not use transactions");
        }
        SETTINGS.forEach((flag, setting) -> {
            if (flags.has(flag)) {
                settings.put(setting, flags.get(flag));
            }
        });
        return ProducerConfig.of(settings);
    }

    private Map<String, String> reader(Flags flags) throws IOException {
        return ClientProperties.read(flags.get("reader-config"), flags.all("reader-property"))
                .known(name -> true, terminal::say);
    }
}
