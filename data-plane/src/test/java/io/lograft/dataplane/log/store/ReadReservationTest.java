package io.lograft.dataplane.log.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.log.LogConfig;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReadReservationTest {
    private static final LogConfig CONFIG = new LogConfig(8 << 20, 1L << 40, -1, -1, 1 << 20, false, false, true);

    private final LogFixture fixture = new LogFixture(1);

    @Test
    void aReadWithoutMemoryDoesNotReachTheDisk() {
        LimitedRead read = readLargeBatch(0);

        assertEquals(List.of(64 << 10), read.asked);
        assertNull(read.batches);
    }

    @Test
    void aBatchLargerThanTheReadIsReservedBeforeItIsLoaded() {
        LimitedRead read = readLargeBatch(100_000);

        assertTrue(Collections.max(read.asked) > 500_000, read.asked::toString);
        assertNull(read.batches);
    }

    @Test
    void aGrantedReadHoldsWhatItReserved() {
        LimitedRead read = readLargeBatch(1 << 20);

        assertEquals(Collections.max(read.asked), read.batches.get(0).capacity());
    }

    @Test
    void aReadAnnouncesTheWholeBatchThatItMayHold() {
        LimitedRead read = readLargeBatch(1 << 20);

        assertEquals(read.batches.get(0).capacity(), read.announced);
    }

    @Test
    void aReadAtTheEndOfALargeSegmentIsAnnouncedAsSmall() {
        fixture.tailBytes = 0;
        fixture.start();
        LogFixture.OpenLog log = fixture.open(LogFixture.ID, CONFIG).writable();
        log.appended(0, Batches.of("z".repeat(500_000)));
        log.appended(0, Batches.of("small"));
        log.synced();
        LimitedRead read = new LimitedRead(1 << 20);
        log.on(() -> log.log.read(1, 2, 1_000, read));
        fixture.scheduler.runUntil("the read ends", () -> read.done, 60_000);

        assertEquals(read.batches.get(0).remaining(), read.announced);
    }

    private LimitedRead readLargeBatch(int bytesMax) {
        fixture.tailBytes = 0;
        fixture.start();
        LogFixture.OpenLog log = fixture.open(LogFixture.ID, CONFIG).writable();
        log.appended(0, Batches.of("z".repeat(500_000)));
        log.synced();
        LimitedRead read = new LimitedRead(bytesMax);
        log.on(() -> log.log.read(0, 1, 1_000, read));
        fixture.scheduler.runUntil("the read ends", () -> read.done, 60_000);
        assertEquals(ErrorCode.NONE, read.error);
        return read;
    }

    private static final class LimitedRead extends LogFixture.Read {
        final List<Integer> asked = new ArrayList<>();
        private final int bytesMax;
        int announced;

        LimitedRead(int bytesMax) {
            this.bytesMax = bytesMax;
        }

        @Override
        public boolean reserve(int bytes) {
            asked.add(bytes);
            return bytes <= bytesMax;
        }

        @Override
        public void onDiskRead(int bytes) {
            announced = bytes;
        }

        @Override
        public void onNoMemory() {
            done = true;
        }
    }
}
