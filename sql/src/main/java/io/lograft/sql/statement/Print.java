package io.lograft.sql.statement;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.service.access.Right;
import io.lograft.sql.catalog.TopicSubject;
import io.lograft.sql.engine.TransientQueries;
import io.lograft.sql.format.BadRecord;
import io.lograft.sql.format.RegisteredRecords;
import io.lograft.sql.grammar.DialectParser.PrintContext;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.VarCharType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** PRINT: a topic's records through a consumer, as they are unless they name a schema. */
record Print(Call call) {
    private static final Duration POLL = Duration.ofMillis(250);
    private static final List<String> COLUMNS = List.of("rowtime", "partition", "offset", "key", "value");

    void execute(PrintContext print) throws IOException {
        String name = Words.text(print.objectName());
        Optional<String> found = call.relations().topic(name);
        call.access().use(Right.Operation.READ.on(found.orElse(name)));
        String topic = found.orElseThrow(() -> new SqlError(
                print.objectName(), "the topic " + Values.shown(name) + " does not exist; see SHOW TOPICS"));
        long limit = print.limit() == null
                ? Long.MAX_VALUE
                : Words.count(print.limit().NUMBER().getSymbol());
        long every = print.every == null ? 1 : Words.count(print.every);
        if (every == 0) {
            throw new SqlError(print.every, "the interval must be at least 1");
        }
        try (TransientQueries.Query query = call.admit(true);
                KafkaConsumer<byte[], byte[]> consumer =
                        call.services().topics().clients().consumer(true)) {
            Map<TopicPartition, Long> ends = call.services().topics().ends(topic);
            consumer.assign(ends.keySet());
            if (print.BEGINNING() == null) {
                ends.forEach(consumer::seek);
            }
            LogicalType text = VarCharType.STRING_TYPE;
            LogicalType[] types = {text, new IntType(), new BigIntType(), text, text};
            call.out().columns(query.id(), true, RowType.of(types, COLUMNS.toArray(String[]::new)));
            Shown keys = new Shown(topic, true);
            Shown values = new Shown(topic, false);
            long seen = 0;
            for (long sent = 0; sent < limit; call.out().flush()) {
                query.requireRunning();
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                    query.requireRunning();
                    if (seen++ % every == 0 && sent++ < limit) {
                        send(record, keys, values);
                    }
                }
            }
        }
    }

    /** Decodes the keys or the values of a topic that has a subject for them, until the registry fails. */
    private final class Shown {
        private final TopicSubject subject;
        private final RegisteredRecords records;
        private @Nullable Boolean decodes;

        Shown(String topic, boolean key) {
            subject = call.relations().subject(topic, key);
            records = new RegisteredRecords(call.access().isAdministrator() ? subject.registry() : subject);
        }

        @Nullable
        String of(ConsumerRecord<byte[], byte[]> record) throws IOException {
            byte[] bytes = subject.key() ? record.key() : record.value();
            try {
                if (decodes == null && bytes != null) {
                    decodes = subject.latest().isPresent();
                }
                return bytes != null && Boolean.TRUE.equals(decodes)
                        ? records.read(record, subject.key()).json().toString()
                        : text(bytes);
            } catch (LograftException failure) {
                decodes = false;
                call.out().warning("records are not decoded: " + failure.getMessage());
                return text(bytes);
            } catch (BadRecord plain) {
                return text(bytes);
            }
        }
    }

    private void send(ConsumerRecord<byte[], byte[]> record, Shown keys, Shown values) throws IOException {
        call.send(
                COLUMNS,
                Call.row(
                        Instant.ofEpochMilli(record.timestamp()).toString(),
                        record.partition(),
                        record.offset(),
                        keys.of(record),
                        values.of(record)));
    }

    /** Hexadecimal unless the bytes are text. */
    private static @Nullable String text(byte @Nullable [] bytes) {
        if (bytes == null) {
            return null;
        }
        String text = new String(bytes, UTF_8);
        boolean binary =
                text.chars().anyMatch(c -> c == 0xFFFD || (Character.isISOControl(c) && !Character.isWhitespace(c)));
        return binary ? "0x" + HexFormat.of().formatHex(bytes) : text;
    }
}
