package io.lograft.dataplane.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DataPlaneOptionsTest {
    @ParameterizedTest
    @CsvSource({"1, 256, 8", "1, 8192, 8", "8, 2048, 16", "8, 8192, 64", "8, 65536, 64", "64, 262144, 512"})
    void thePushWindowGrowsWithTheLoopsAsFarAsTheHeapAllows(int loops, long heapMib, int windowMib) {
        assertEquals(
                windowMib << 20,
                DataPlaneOptions.of(1).withPushWindowFor(loops, heapMib << 20).pushWindowBytes());
    }
}
