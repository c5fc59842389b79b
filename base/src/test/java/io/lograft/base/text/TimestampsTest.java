package io.lograft.base.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimestampsTest {
    @ParameterizedTest
    @CsvSource({
        "1700000000, 2023-11-14T22:13:20Z",
        "1700000000123, 2023-11-14T22:13:20.123Z",
        "1901011200000, 2030-03-29T10:40:00Z",
        "20261226, 2026-12-26T00:00:00Z",
        "20261226T183000Z, 2026-12-26T18:30:00Z",
        "2026-12-25 00:05, 2026-12-25T00:05:00Z",
        "2026/1/5 9:05:01.5 utc, 2026-01-05T09:05:01.500Z",
        "2026-12-25 01:05:00 +0100, 2026-12-25T00:05:00Z",
        "-1h30m, 1970-01-01T22:30:00Z"
    })
    void commonFormsAreRead(String text, Instant expected) {
        assertEquals(expected.toEpochMilli(), Timestamps.parse(text, 86_400_000));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "01/02/2026",
                "26122026",
                "20261340",
                "2026-02-30",
                "2026-12-25-10:00",
                "1700000000000000",
                "2026-12-25 1:05 PM"
            })
    void ambiguousAndImpossibleDatesAreRefused(String text) {
        assertThrows(IllegalArgumentException.class, () -> Timestamps.parse(text, 0));
    }
}
