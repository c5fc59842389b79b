package io.lograft.bench.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.bench.compare.ThreadTimes.Pool;
import io.lograft.bench.compare.ThreadTimes.Used;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ThreadTimesTest {
    @Test
    void aNameMayContainSpacesAndParentheses() {
        assertEquals(
                new Used("GC (a) #1", 2.5),
                Used.parse("17 (GC (a) #1) S 1 17 17 0 -1 4194368 9 0 3 0 200 50 7 7 20 0 31"));
    }

    @Test
    void aPoolHasTheCostOfItsBusiestThreadAndOfAllIncludingNewOnes() {
        ThreadTimes before = new ThreadTimes(
                Map.of(1L, new Used("data-0", 10), 2L, new Used("data-1", 1), 3L, new Used("exited", 5)));
        ThreadTimes after = new ThreadTimes(
                Map.of(1L, new Used("data-0", 12), 2L, new Used("data-1", 7), 4L, new Used("data-0", 4)));

        assertEquals(Map.of("data-N", new Pool(3, 6)), after.since(before, 2));
    }
}
