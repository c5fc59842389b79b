package io.lograft.serde;

import static io.lograft.base.sim.Refusals.assertMentions;
import static io.lograft.base.sim.Refusals.assertRefused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicPartition;
import io.lograft.client.ConsumerRecord;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Schema 1 is an Avro int, and the byte 0e is the number 7. */
final class RecordDecoderTest {
    private final ListRegistry registry = new ListRegistry();
    private final List<String> warnings = new ArrayList<>();
    private final RecordDecoder decoder = new RecordDecoder(registry, warnings::add);

    @BeforeEach
    void register() {
        registry.register(
                "t",
                Schema.newBuilder()
                        .setType(SchemaType.SCHEMA_TYPE_AVRO)
                        .setText("\"int\"")
                        .build());
    }

    private static byte[] bytes(String hex) {
        return hex == null ? null : HexFormat.of().parseHex(hex);
    }

    private ConsumerRecord decode(String key, String value, RecordHeader... headers) {
        return decoder.decode(
                new ConsumerRecord(new TopicPartition("t", 0), 5, 0, 0, bytes(key), bytes(value), List.of(headers)));
    }

    @Test
    void theSchemaIsNamedInAPrefixOrAHeader() {
        ConsumerRecord decoded =
                decode("00000000010e", "0e", new RecordHeader("__value_schema_id", bytes("01" + "0".repeat(31) + "1")));
        assertEquals("7 7", new String(decoded.key(), UTF_8) + " " + new String(decoded.value(), UTF_8));
        assertEquals(List.of(), decoded.headers());
    }

    @Test
    void bytesThatOnlyLookLikeAnIdStayAndCostOneRequest() {
        decode(null, "00000000630e");
        assertArrayEquals(bytes("00000000630e"), decode(null, "00000000630e").value());
        assertEquals(List.of("register t", "get 99"), registry.requests);
        assertMentions("offset 5 of t-0 is not decoded", warnings);
    }

    @Test
    void aDeniedKeyStaysButADeniedValueFails() {
        registry.failure = ErrorCode.NOT_ALLOWED;
        assertArrayEquals(bytes("00000000010e"), decode("00000000010e", null).key());
        assertRefused(ErrorCode.NOT_ALLOWED, "offset 5 of t-0", () -> decode(null, "00000000010e"));
    }

    @Test
    void anOutageIsNotTakenForPlainBytes() {
        registry.failure = ErrorCode.UNREACHABLE;
        assertRefused(ErrorCode.UNREACHABLE, "cannot be decoded", () -> decode("00000000010e", null));
    }
}
