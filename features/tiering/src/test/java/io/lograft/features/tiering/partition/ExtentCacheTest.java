package io.lograft.features.tiering.partition;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.sim.TestLoop;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Two blocks fit. */
final class ExtentCacheTest {
    private final TestLoop test = new TestLoop();
    private final ExtentCache cache = new ExtentCache(25_000);
    private final List<String> started = new ArrayList<>();

    private boolean get(String key, int bytes) {
        return cache.get(key, bytes, test.loop, () -> {
                    started.add(key);
                    return completedFuture(ByteBuffer.allocate(0));
                })
                .isDone();
    }

    private void getAll(String... keys) {
        Stream.of(keys).forEach(key -> get(key, 10_000));
    }

    @Test
    void aDownloadWaitsWhileRecentOnesFillTheCache() {
        getAll("a", "a", "b", "c");
        assertEquals(List.of("a", "b"), started);
        test.scheduler.run();
        assertEquals(List.of("a", "b", "c"), started);
    }

    @Test
    void theLeastRecentlyUsedBlockIsEvicted() {
        getAll("a", "b");
        test.scheduler.run();
        getAll("a", "c", "a");
        assertEquals(List.of("a", "b", "c"), started);
        assertFalse(cache.keep("b", 0));
    }

    @Test
    void anOversizedBlockRunsAloneAndReturnsItsMemory() {
        getAll("a");
        assertFalse(get("large", 99_000));
        cache.drop("a");
        assertTrue(get("large", 99_000));
        cache.drop("large");
        assertEquals(0, cache.usedBytes());
    }

    @Test
    void readingAheadDisplacesOnlyIdleBlocks() {
        getAll("a");
        test.scheduler.run();
        long nowMs = test.loop.clock().monotonicMs();
        assertFalse(cache.hasSpace(10_000, nowMs));
        assertTrue(cache.hasSpace(10_000, nowMs + 10_000));
    }
}
