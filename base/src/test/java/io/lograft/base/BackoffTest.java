package io.lograft.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.sim.SimScheduler;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BackoffTest {
    private final Backoff backoff = new Backoff(100, 1_000);
    private final Rng rng = new SimScheduler(1).rng("jitter");

    @ParameterizedTest
    @CsvSource({"1,100", "2,200", "4,800", "5,1000", "64,1000", "65,1000", "2147483647,1000"})
    void theDelayDoublesUpToItsLimit(int failures, long delayMs) {
        assertEquals(delayMs, backoff.delayMs(failures));
    }

    @Test
    void jitterIsUpToAQuarterEitherWay() {
        LongSummaryStatistics delays =
                LongStream.generate(() -> backoff.delayMs(1, rng)).limit(1_000).summaryStatistics();
        assertEquals(List.of(75L, 125L), List.of(delays.getMin(), delays.getMax()));
        assertEquals(3, new Backoff(3, 3).delayMs(1, rng));
    }
}
