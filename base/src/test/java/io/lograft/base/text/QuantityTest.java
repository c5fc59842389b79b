package io.lograft.base.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuantityTest {
    @ParameterizedTest
    @CsvSource({
        "BYTES, 64MiB, 67108864",
        "BYTES, 50 mb, 50000000",
        "BYTES, 50MB/s, 50000000",
        "BYTES, 1.5G, 1610612736",
        "BYTES, -1, -1",
        "MILLIS, 7d, 604800000",
        "MILLIS, 1h30m, 5400000",
        "MILLIS, 2 Days, 172800000",
        "MILLIS, 0.125s, 125",
        "MILLIS, PT1M, 60000",
        "SECONDS, 2m, 120",
        "SECONDS, 60, 60",
        "COUNT, ' 1_000 ', 1000"
    })
    void unitsAreConvertedExactly(Quantity quantity, String text, long expected) {
        assertEquals(expected, quantity.parse(text));
    }

    @ParameterizedTest
    @CsvSource({
        "BYTES, 7d",
        "BYTES, 1.500MB",
        "BYTES, '1,5GB'",
        "BYTES, 99999999TiB",
        "MILLIS, 6M",
        "MILLIS, 1h30",
        "MILLIS, -1d",
        "MILLIS, ''",
        "SECONDS, 1500ms",
        "COUNT, 1k"
    })
    void ambiguousAndInexactValuesAreRefused(Quantity quantity, String text) {
        assertThrows(IllegalArgumentException.class, () -> quantity.parse(text));
    }
}
