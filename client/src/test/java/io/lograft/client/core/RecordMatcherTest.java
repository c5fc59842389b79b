package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.HeaderFilter;
import io.lograft.proto.v1.RecordFilter;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecordMatcherTest {
    @Test
    void aKeyMatchesItsPrefixes() {
        RecordFilter.Builder filter = RecordFilter.newBuilder().setKeyPrefix(ByteString.copyFromUtf8("eu-"));

        assertTrue(matches(filter, "eu-"));
        assertTrue(matches(filter, "eu-7"));
        assertFalse(matches(filter, "eu"));
        assertFalse(matches(filter, "EU-7"));
        assertFalse(matches(filter, null));
        assertTrue(matches(RecordFilter.newBuilder(), null));
    }

    @Test
    void everyConditionNeedsAHeaderWithOneOfItsValues() {
        RecordFilter.Builder filter = RecordFilter.newBuilder()
                .addHeaders(condition("type", "paid", ""))
                .addHeaders(condition("tenant"));
        RecordHeader tenant = header("tenant", null);

        assertTrue(matches(filter, null, header("type", "paid"), tenant));
        assertTrue(matches(filter, null, tenant, header("type", ""), header("type", "other")));
        assertFalse(matches(filter, null, header("type", null), tenant));
        assertFalse(matches(filter, null, header("Type", "paid"), tenant));
        assertFalse(matches(filter, null, header("type", "paid")));
    }

    @Test
    void malformedAndOversizedFiltersAreRefused() {
        for (RecordFilter.Builder filter : List.of(
                RecordFilter.newBuilder().addHeaders(condition("")),
                RecordFilter.newBuilder().addAllHeaders(Collections.nCopies(17, condition("a"))),
                RecordFilter.newBuilder()
                        .addHeaders(
                                condition("a").toBuilder().addAllValues(Collections.nCopies(101, ByteString.EMPTY))),
                RecordFilter.newBuilder().setKeyPrefix(ByteString.copyFrom(new byte[4 << 10])))) {
            assertEquals(
                    ErrorCode.INVALID_REQUEST,
                    assertThrows(LograftException.class, () -> new RecordMatcher(filter.build()))
                            .code());
        }
    }

    private static boolean matches(RecordFilter.Builder filter, String key, RecordHeader... headers) {
        return new RecordMatcher(filter.build()).matches(() -> bytes(key), () -> List.of(headers));
    }

    private static HeaderFilter condition(String name, String... values) {
        return HeaderFilter.newBuilder()
                .setName(name)
                .addAllValues(Stream.of(values).map(ByteString::copyFromUtf8).toList())
                .build();
    }

    private static RecordHeader header(String name, String value) {
        return new RecordHeader(name, bytes(value));
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }
}
