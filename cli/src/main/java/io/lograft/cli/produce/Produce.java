package io.lograft.cli.produce;

import io.lograft.base.Clock;
import io.lograft.base.ErrorCode;
import io.lograft.base.real.SystemClock;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.OnSignal;
import io.lograft.cli.completion.TopicNames;
import io.lograft.cli.output.Progress;
import io.lograft.cli.records.JsonRowSource;
import io.lograft.cli.records.LineReader;
import io.lograft.cli.records.LineSource;
import io.lograft.cli.records.Row;
import io.lograft.cli.records.RowSource;
import io.lograft.cli.records.TextInput;
import io.lograft.client.Admin;
import io.lograft.client.ConfigSetting;
import io.lograft.client.ConfigTarget;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchSizes;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft produce}: each line becomes a record. */
@Command(
        name = "produce",
        description = {
            "Send each line of standard input or a file as one record, without the newline.",
            "Exits with 0 only if every record is acknowledged, by default by all in-sync replicas."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft produce flights --file flights.jsonl",
            "  lograft produce orders --schema orders-value --file orders.jsonl",
            "  tail -f app.log | lograft produce logs --compression zstd",
            "  printf 'LHR:delayed\\n' | lograft produce board --key-separator : --header source=tower",
            "  lograft consume flights --from-beginning --exit-at-end --format json-each-row |",
            "      lograft produce copy --format json-each-row"
        })
public final class Produce implements Callable<Integer> {
    private static final String MAX_MESSAGE_BYTES = "max.message.bytes";
    private static final int REQUEST_BYTES_MAX = BatchSizes.BYTES_MAX;

    private static final int REQUEST_BYTES_MIN = 1 << 10;
    private static final int DELIVERY_TIMEOUT_MS = 120_000;
    /** The oldest record's delivery timeout comes first and says why nothing moves. */
    private static final int MAX_BLOCK_MS = DELIVERY_TIMEOUT_MS + 30_000;
    /** A byte takes at most six in JSON, as {@code \\u0000}. */
    private static final int JSON_EXPANSION = 6;

    private static final int JSON_NAMES_BYTES = 64 * 1024;
    private static final String PROMPT = ">";

    private final Terminal terminal = Terminal.standard();
    private final Clock clock = new SystemClock();

    @Mixin
    private ConnectionOptions target;

    @Mixin
    private ProduceOptions options;

    @Mixin
    private SchemaOptions schemas;

    @Parameters(paramLabel = "TOPIC", completionCandidates = TopicNames.class, description = "The topic.")
    private String topic;

    @Option(names = "--file", paramLabel = "FILE", description = "Read this file instead of standard input.")
    private Path file;

    @Override
    public Integer call() throws Exception {
        options.check();
        try (Connection connection = Connection.open(target.resolved(), terminal);
                InputStream in = file == null ? System.in : Files.newInputStream(file)) {
            int recordBytes = connection.about(topic, () -> largestRecord(connection.admin(), topic));
            Producer producer = connection.client().producer(config(recordBytes));
            RecordSender sender = new RecordSender(producer, topic, terminal);
            OnSignal onSignal = OnSignal.first(() -> terminal.say(sender.interrupt()));
            CountingInput counted = new CountingInput(in);
            Progress progress = new Progress(terminal, clock, "acknowledged");
            try {
                sender.send(
                        schemas.encoding(rows(counted, recordBytes), connection.admin()),
                        records(),
                        recordBytes,
                        () -> report(progress, sender, counted));
            } finally {
                progress.end();
                onSignal.disarm();
            }
            if (terminal.isWatched() && !sender.isInterrupted()) {
                long count = sender.acknowledged();
                terminal.say(
                        String.format(Locale.ROOT, "%,d %s acknowledged", count, count == 1 ? "record" : "records"));
            }
        }
        return ExitCode.DONE;
    }

    private ProducerConfig config(int recordBytes) {
        return options.applyTo(forRecordsOf(recordBytes, ProducerConfig.defaults())
                .with(ProducerConfig.DELIVERY_TIMEOUT_MS, DELIVERY_TIMEOUT_MS)
                .with(ProducerConfig.MAX_BLOCK_MS, MAX_BLOCK_MS));
    }

    private RowSource rows(InputStream in, int recordBytes) {
        boolean json = options.format() == ProduceOptions.Format.JSON_EACH_ROW;
        int lineBytes = json ? JSON_EXPANSION * recordBytes + JSON_NAMES_BYTES : largestLine(recordBytes);
        LineReader lines = new LineReader(
                json ? TextInput.decoded(in, terminal::say) : TextInput.exact(in, terminal::say), lineBytes);
        RowSource rows = json ? new JsonRowSource(lines) : new LineSource(lines, options.separator());
        return isTyped() ? new PromptingSource(rows, terminal, PROMPT) : rows;
    }

    private boolean isTyped() {
        return file == null && Terminal.isInputTyped() && terminal.isWatched();
    }

    /** What becomes of a row; with a rate, when it is due. */
    private Function<Row, ProducerRecord> records() {
        if (options.rate() == null) {
            return row -> options.record(topic, row);
        }
        Pace pace = new Pace(clock, options.rate());
        return row -> {
            pace.await();
            return options.record(topic, row);
        };
    }

    private void report(Progress progress, RecordSender sender, CountingInput read) {
        if (isTyped()) {
            return;
        }
        try {
            double part = file == null ? -1 : sender.acknowledgedPart() * read.count() / Math.max(1, Files.size(file));
            progress.show(sender.acknowledged(), part);
        } catch (IOException vanished) {
            progress.show(sender.acknowledged(), -1);
        }
    }

    /** What the topic takes; fails where the topic is unknown, before anything is read. */
    public static int largestRecord(Admin admin, String topic) {
        long limit = visibleSettings(admin, topic).stream()
                .filter(setting -> setting.name().equals(MAX_MESSAGE_BYTES))
                .map(ConfigSetting::value)
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElse(BatchSizes.BYTES_PORTABLE);
        return (int) Math.max(REQUEST_BYTES_MIN, Math.min(limit, REQUEST_BYTES_MAX));
    }

    /** The configuration with room for records of this size. */
    public static ProducerConfig forRecordsOf(int bytes, ProducerConfig config) {
        ProducerConfig sized = config.with(ProducerConfig.MAX_REQUEST_SIZE, bytes);
        return bytes <= BatchSizes.BYTES_PORTABLE
                ? sized
                : sized.with(ProducerConfig.BUFFER_MEMORY, 2L * BatchSizes.BYTES_MAX);
    }

    /** None for a user who may write but not read settings; the broker then refuses a record that is too large. */
    private static List<ConfigSetting> visibleSettings(Admin admin, String topic) {
        try {
            return admin.describeConfig(ConfigTarget.topic(topic)).join();
        } catch (CompletionException failure) {
            if (!Connection.isRefusal(failure, ErrorCode.NOT_ALLOWED)) {
                throw failure;
            }
            var unused = admin.describeTopic(topic).join();
            return List.of();
        }
    }

    /** The longest line that, as a record without key in a batch of its own, stays within this size. */
    public static int largestLine(int recordBytes) {
        long overhead = BatchBuilder.upperBoundBytes(null, new byte[0], List.of());
        int line = (int) Math.max(0, recordBytes - overhead);
        while (line > 0 && BatchBuilder.upperBoundBytes(null, new byte[line], List.of()) > recordBytes) {
            line--;
        }
        return line;
    }
}
