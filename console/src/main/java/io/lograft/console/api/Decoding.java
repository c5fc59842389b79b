package io.lograft.console.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.lograft.base.Clock;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.proto.v1.ReceivedRecord;
import io.lograft.schema.Frame;
import io.lograft.schema.ParsedSchemas;
import io.lograft.schema.SchemaSource;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.ParsedSchema;
import io.lograft.schema.model.RecordMismatch;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns keys and values that name a schema into JSON, for one request. It blocks, so it does not run on the API's loop. */
final class Decoding {
    private static final int PARTS_MAX = 1_000;
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int RESPONSE_CHARS_MAX = 2 << 20;

    private final ParsedSchemas schemas;
    private final Map<String, LograftException> refused = new HashMap<>();
    private final Clock clock;
    private final long deadlineMs;
    private int chars;

    /** Either the JSON, or why there is none. */
    record Decoded(
            @Nullable String json,
            @Nullable String schema,
            @Nullable String problem) {}

    private Decoding(SchemaSource registry, Clock clock) {
        this.clock = clock;
        deadlineMs = clock.monotonicMs() + LIMIT.toMillis();
        schemas = new ParsedSchemas(registry, Limits.SCHEMA_BYTES_MAX * 8L);
    }

    static Map<String, List<Decoded>> of(SchemaSource registry, Clock clock, String body) {
        JsonNode parts;
        try {
            parts = JsonText.record(body).path("parts");
        } catch (RecordMismatch malformed) {
            throw Query.invalid("cannot read the body: " + malformed.getMessage());
        }
        if (!parts.isArray() || parts.size() > PARTS_MAX) {
            throw Query.invalid("the body needs the array parts, with at most " + PARTS_MAX + " elements");
        }
        return Map.of(
                "parts",
                parts.valueStream().map(new Decoding(registry, clock)::decode).toList());
    }

    /** Judges by the first bytes, and does not block. */
    static boolean namesSchema(ReceivedRecord record) {
        return isFramed(record.getValue())
                || isFramed(record.getKey())
                || record.getHeadersList().stream()
                        .anyMatch(header -> header.getName().equals(Frame.VALUE_HEADER)
                                || header.getName().equals(Frame.KEY_HEADER));
    }

    private static boolean isFramed(ByteString bytes) {
        return Frame.isFramed(bytes.substring(0, Math.min(bytes.size(), Frame.PREFIX_BYTES_MAX))
                .asReadOnlyByteBuffer());
    }

    private Decoded decode(JsonNode part) {
        if (clock.monotonicMs() > deadlineMs) {
            return new Decoded(
                    null, null, "decoding these records took more than " + LIMIT.toSeconds() + " s; search for fewer");
        }
        try {
            Frame frame =
                    Frame.of(bytes(part.path("data")), part.hasNonNull("header") ? bytes(part.get("header")) : null);
            Frame.Body record = frame.body(schema(frame));
            String json = record.type().toJson(record.payload());
            if (chars + (long) json.length() > RESPONSE_CHARS_MAX) {
                throw new RecordMismatch("its JSON is too long to show");
            }
            chars += json.length();
            return new Decoded(json, frame.name(), null);
        } catch (RecordMismatch mismatch) {
            return new Decoded(null, null, mismatch.getMessage());
        }
    }

    private ParsedSchema schema(Frame frame) {
        LograftException failure = refused.get(frame.name());
        if (failure == null) {
            try {
                return schemas.of(frame).parsed();
            } catch (LograftException first) {
                if (first.code().retriable()) {
                    throw first;
                }
                refused.put(frame.name(), first);
                failure = first;
            }
        }
        throw new RecordMismatch(String.valueOf(failure.getMessage()));
    }

    private static ByteBuffer bytes(JsonNode base64) {
        try {
            byte[] bytes = Base64.getDecoder().decode(base64.asText());
            if (bytes.length > Matches.VALUE_BYTES_MAX) {
                throw new RecordMismatch(
                        "it has more than " + Matches.VALUE_BYTES_MAX + " bytes; use `lograft consume --decode`");
            }
            return ByteBuffer.wrap(bytes);
        } catch (IllegalArgumentException malformed) {
            throw Query.invalid(Values.shown(base64.asText()) + " is not base64; encode data and header with it");
        }
    }
}
