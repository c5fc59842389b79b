package io.lograft.serde;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.ConsumerRecord;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.schema.Frame;
import io.lograft.schema.ParsedSchemas;
import io.lograft.schema.SchemaSource;
import io.lograft.schema.model.RecordMismatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Turns the keys and values of records into JSON, where they name a schema. Blocks while it fetches one. Thread-safe. */
public final class RecordDecoder {
    private static final long CACHE_BYTES = 64 << 20;
    private static final int UNKNOWN_KEYS_MAX = 10_000;

    private final ParsedSchemas schemas;
    private final Consumer<String> warnings;

    /** Binary data, such as a number, can look like a schema ID. */
    private final Set<String> notSchemas = ConcurrentHashMap.newKeySet();

    /** {@code warnings} is told of a value that seems to name a schema, but stays as it is */
    public RecordDecoder(SchemaSource registry, Consumer<String> warnings) {
        this.warnings = warnings;
        this.schemas = new ParsedSchemas(registry, CACHE_BYTES);
    }

    /**
     * The record with JSON in place of what could be decoded, and without its schema ID headers.
     *
     * @throws LograftException if the registry fails, or the caller may not read the value's schema
     */
    public ConsumerRecord decode(ConsumerRecord record) {
        try {
            Optional<byte[]> key =
                    frame(record, record.key(), Frame.KEY_HEADER).flatMap(frame -> json(frame, true, why -> {}));
            Optional<byte[]> value = frame(record, record.value(), Frame.VALUE_HEADER)
                    .flatMap(frame -> json(
                            frame,
                            false,
                            why -> warnings.accept("the value at offset " + record.offset() + " of "
                                    + record.partition() + " is not decoded: " + why)));
            return new ConsumerRecord(
                    record.partition(),
                    record.offset(),
                    record.timestampMs(),
                    record.leaderEpoch(),
                    key.orElse(record.key()),
                    value.orElse(record.value()),
                    record.headers().stream()
                            .filter(header -> !(key.isPresent() && header.key().equals(Frame.KEY_HEADER))
                                    && !(value.isPresent() && header.key().equals(Frame.VALUE_HEADER)))
                            .toList());
        } catch (LograftException failure) {
            throw new LograftException(
                    failure.code(),
                    "the record at offset " + record.offset() + " of " + record.partition() + " cannot be decoded: "
                            + failure.getMessage(),
                    failure);
        }
    }

    private static Optional<Frame> frame(ConsumerRecord record, byte @Nullable [] data, String headerName) {
        if (data == null) {
            return Optional.empty();
        }
        ByteBuffer header = record.headers().stream()
                .filter(each -> each.key().equals(headerName))
                .reduce((earlier, later) -> later)
                .map(RecordHeader::value)
                .map(ByteBuffer::wrap)
                .orElse(null);
        return Frame.isFramed(header == null ? ByteBuffer.wrap(data) : header)
                ? Optional.of(Frame.of(ByteBuffer.wrap(data), header))
                        .filter(frame -> frame.guid() != null || frame.id() > 0)
                : Optional.empty();
    }

    private byte[] json(Frame frame) {
        Frame.Body body = frame.body(schemas.of(frame).parsed());
        return body.type().toJson(body.payload()).getBytes(StandardCharsets.UTF_8);
    }

    private Optional<byte[]> json(Frame frame, boolean key, Consumer<String> problem) {
        try {
            return notSchemas.contains(key + frame.name()) ? Optional.empty() : Optional.of(json(frame));
        } catch (RecordMismatch plain) {
            problem.accept(plain.getMessage());
            return Optional.empty();
        } catch (LograftException failure) {
            if (failure.code() != ErrorCode.UNKNOWN_SCHEMA && !(key && failure.code() == ErrorCode.NOT_ALLOWED)) {
                throw failure;
            }
            if (notSchemas.size() >= UNKNOWN_KEYS_MAX) {
                notSchemas.clear();
            }
            notSchemas.add(key + frame.name());
            problem.accept(String.valueOf(failure.getMessage()));
            return Optional.empty();
        }
    }
}
