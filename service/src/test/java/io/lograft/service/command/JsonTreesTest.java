package io.lograft.service.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.service.connect.ConnectorStatus;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Users' programs read these formats. */
final class JsonTreesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"1.50", "100.0", "1.0E10", "1.0E-5", "0.00000001", "-0.0", "7", "123456789012345678901234567890"
            })
    void aNumberKeepsItsText(String number) throws IOException {
        String row = "{\"n\":[" + number + "]}";
        assertEquals(row, JsonTrees.compact(JsonTrees.parse(row)));
        assertEquals(number, JsonTrees.parse(number).asText());
    }

    @Test
    void onlyControlCharactersQuotesAndLineSeparatorsAreEscaped() throws IOException {
        String text = "{\"a\":\"<&='>/é😀\\u001f\\n\\t\\\"\\\\\\u2028\\u2029\",\"b\":null}";
        assertEquals(text, JsonTrees.compact(JsonTrees.parse(text)));
    }

    @Test
    void aStringMayBeAsLongAsARecord() throws IOException {
        String key = "k".repeat(60_000);
        int length = 21_000_000;
        String row = "{\"" + key + "\":\"" + "x".repeat(length) + "\"}";
        assertEquals(length, JsonTrees.parse(row).path(key).asText().length());
    }

    @Test
    void aDocumentIsIndentedAndKeepsItsNulls() {
        ConnectorStatus status = new ConnectorStatus(
                "a", "sink", "FAILED", "w", null, List.of(new ConnectorStatus.Task(0, "FAILED", "w", "no")));
        assertEquals("""
            [
              {
                "name": "a",
                "type": "sink",
                "state": "FAILED",
                "worker": "w",
                "error": null,
                "tasks": [
                  {
                    "id": 0,
                    "state": "FAILED",
                    "worker": "w",
                    "error": "no"
                  }
                ]
              },
              {},
              []
            ]""", JsonTrees.pretty(List.of(status, Map.of(), List.of())));
    }

    @Test
    void anEmptyResponseIsNull() throws IOException {
        assertTrue(JsonTrees.parse("").isNull());
    }

    @ParameterizedTest
    @ValueSource(strings = {"<html>", "{\"a\":", "{} {}"})
    void malformedJsonIsRefusedInOneLine(String text) {
        String message = String.valueOf(
                assertThrows(IOException.class, () -> JsonTrees.parse(text)).getMessage());
        assertTrue(message.matches("the response is not valid JSON: .+"), message);
    }
}
