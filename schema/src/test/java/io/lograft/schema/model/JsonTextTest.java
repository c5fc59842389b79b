package io.lograft.schema.model;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.LograftException;
import org.junit.jupiter.api.Test;

final class JsonTextTest {
    @Test
    void anExponentThatNoDecimalHoldsIsRefusedLikeOtherBadText() {
        String text = "{\"default\": 4E44444444444}";
        String message = assertThrows(LograftException.class, () -> JsonText.commentedSchema(text))
                .getMessage();
        assertTrue(message.contains("4E44444444444"), message);
        assertThrows(RecordMismatch.class, () -> JsonText.record(text));
    }
}
