package io.lograft.features.tiering.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.sim.TestLoop;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReadAheadTest {
    private final TestLoop test = new TestLoop();
    private final UploadedPartition partition = new UploadedPartition(test);

    /** Returns the number of blocks in each download so far. */
    private List<Integer> readAhead(long from, long end) {
        test.loop.execute(() -> new ReadAhead(partition.objects, partition.manifest.build(), end).from(from));
        test.scheduler.run();
        return partition.store.downloads;
    }

    @Test
    void fourBlocksShareARequestAndCachedOnesAreSkipped() {
        partition.upload(20, 100);
        assertEquals(List.of(4, 4), readAhead(0, 200));
        assertEquals(List.of(4, 4), readAhead(10, 200));
        assertEquals(List.of(4, 4, 4), readAhead(30, 200));
    }

    @Test
    void aRequestEndsWithItsObjectOrTheReadersBound() {
        partition.upload(3, 100);
        partition.upload(9, 100);
        assertEquals(List.of(3, 2), readAhead(0, 50));
    }

    @Test
    void itStopsWhenThePoolHasNoSpace() {
        partition.upload(4, 1 << 20);
        assertEquals(List.of(2), readAhead(0, 40));
    }

    @Test
    void aFailureHoldsNoMemory() {
        partition.upload(2, 100);
        partition.store.down = true;
        assertEquals(List.of(2), readAhead(0, 20));
        assertEquals(0, partition.storage.usedBytes());
    }
}
