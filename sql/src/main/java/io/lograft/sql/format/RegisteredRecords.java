package io.lograft.sql.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.schema.Frame;
import io.lograft.schema.ParsedSchemas;
import io.lograft.schema.PlainJson;
import io.lograft.schema.SchemaSource;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.ParsedSchema;
import io.lograft.schema.model.RecordMismatch;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** Reads keys and values that name a registered schema, as plain JSON. Not thread-safe. */
public final class RegisteredRecords {
    private static final long CACHE_BYTES = 8 << 20;
    private static final int UNKNOWN_MAX = 1_000;
    private static final long UNKNOWN_AGE_MAX_MS = 10_000;

    private final ParsedSchemas schemas;

    /** Bytes in another format can look like an ID, and each would cost a request. When each was missed; a later record asks again. */
    private final Map<String, Long> unknown = new HashMap<>();

    public record Plain(DataType type, JsonNode json) {}

    public RegisteredRecords(SchemaSource registry) {
        schemas = new ParsedSchemas(registry, CACHE_BYTES);
    }

    /**
     * Throws {@code BadRecord} if the record can never be read. Throws {@code LograftException} if the registry fails, which must not
     * skip the record.
     */
    public Plain read(ConsumerRecord<byte[], byte[]> record, boolean key) {
        byte[] bytes = key ? record.key() : record.value();
        Header header = record.headers().lastHeader(key ? Frame.KEY_HEADER : Frame.VALUE_HEADER);
        try {
            Frame frame = Frame.of(
                    ByteBuffer.wrap(bytes),
                    header == null || header.value() == null ? null : ByteBuffer.wrap(header.value()));
            return read(frame, schema(frame, record.timestamp()));
        } catch (RecordMismatch mismatch) {
            throw new BadRecord(mismatch.getMessage());
        }
    }

    private static Plain read(Frame frame, ParsedSchema schema) {
        try {
            Frame.Body body = frame.body(schema);
            return new Plain(
                    body.type().dataType(), withoutPartialDates(body.type().dataType(), PlainJson.read(body)));
        } catch (RecordMismatch mismatch) {
            // Its message names fields, and a record can name a schema that the user may not read.
            throw new BadRecord("it does not match the " + frame.name() + "; see `lograft consume --decode`");
        }
    }

    private ParsedSchema schema(Frame frame, long recordMs) {
        if (unknown.size() >= UNKNOWN_MAX) {
            unknown.clear();
        }
        Long missedMs = unknown.isEmpty() ? null : unknown.get(frame.name());
        boolean known =
                missedMs != null && recordMs < missedMs && System.currentTimeMillis() - missedMs < UNKNOWN_AGE_MAX_MS;
        try {
            if ((frame.guid() != null || frame.id() > 0) && !known) {
                return schemas.of(frame).parsed();
            }
        } catch (RuntimeException failure) {
            if (!(failure instanceof LograftException refused)) {
                throw new LograftException(
                        ErrorCode.UNREACHABLE, "cannot look up " + frame.name() + ": " + failure, failure);
            }
            if (refused.code() != ErrorCode.UNKNOWN_SCHEMA) {
                throw refused;
            }
            unknown.put(frame.name(), System.currentTimeMillis());
        }
        throw new BadRecord("the registry has no " + frame.name());
    }

    /** Protobuf's date may lack its year, month or day. No DATE stands for that, but the record is valid. */
    private static JsonNode withoutPartialDates(DataType type, JsonNode value) {
        if (type.kind() == DataType.Kind.DATE && value.isObject()) {
            return NullNode.getInstance();
        }
        if (type.kind() == DataType.Kind.STRUCT && value instanceof ObjectNode struct) {
            type.fields().stream()
                    .filter(field -> struct.path(field.name()).isContainerNode())
                    .forEach(field ->
                            struct.set(field.name(), withoutPartialDates(field.type(), struct.path(field.name()))));
        } else if (type.kind() == DataType.Kind.MAP && value instanceof ObjectNode map) {
            map.properties().forEach(entry -> entry.setValue(withoutPartialDates(type.element(), entry.getValue())));
        } else if (type.kind() == DataType.Kind.ARRAY && value instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, withoutPartialDates(type.element(), array.path(i)));
            }
        }
        return value;
    }
}
