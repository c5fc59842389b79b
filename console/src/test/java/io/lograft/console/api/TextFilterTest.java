package io.lograft.console.api;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.proto.v1.ReceivedRecord;
import org.junit.jupiter.api.Test;

class TextFilterTest {
    private static final String SPACES = " ".repeat(3 * TextFilter.CHUNK_BYTES);

    @Test
    void aMatchMayCrossTheEndOfAChunkAtAnyByte() {
        for (int before = 0; before < 40; before++) {
            String value = "x".repeat(TextFilter.CHUNK_BYTES - before) + "{\"É€😀 b\"  :  1} tail";
            assertTrue(matches("\"é€😀 B\":1", value), "JSON at " + before);
            assertTrue(matches("é€😀 B", value), "text at " + before);
            assertFalse(matches("\"é€😀b\":1", value), "other spacing at " + before);
        }
    }

    @Test
    void spacingOfAnyLengthIsIgnoredOnlyAroundPunctuation() {
        assertTrue(matches("key:1", "key" + SPACES + ":" + SPACES + "1"));
        assertFalse(matches("a b:1", "a" + SPACES + "b:1"));
        assertFalse(matches("a b", "a" + SPACES + "b"));
        assertTrue(matches("  b", "a" + SPACES + "b"));
    }

    private static boolean matches(String filter, String value) {
        return new TextFilter(filter)
                .matches(ReceivedRecord.newBuilder()
                        .setValue(ByteString.copyFromUtf8(value))
                        .build());
    }
}
