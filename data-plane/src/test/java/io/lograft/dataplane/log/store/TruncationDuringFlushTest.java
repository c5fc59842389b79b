package io.lograft.dataplane.log.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.dataplane.log.store.LogFixture.OpenLog;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class TruncationDuringFlushTest {
    /** Truncates after each event of a flush in turn, with and without a journal. */
    @Test
    void aFlushThatBeganBeforeATruncationDoesNotConfirmTheRemovedRecords() {
        for (int journalFileBytes : new int[] {0, 1 << 16}) {
            int events = 0;
            while (truncateAfter(events, journalFileBytes)) {
                events++;
            }
            assertTrue(events > 0, "no truncation met a flush");
        }
    }

    /** Returns whether the flush was still incomplete at the truncation. */
    private static boolean truncateAfter(int events, int journalFileBytes) {
        LogFixture fixture = new LogFixture(1);
        fixture.journalFileBytes = journalFileBytes;
        fixture.start();
        OpenLog open = fixture.writable();
        open.appended(1, Batches.of("a"));
        open.synced().appended(1, Batches.of("b", "c"));
        for (int i = 0; i < events; i++) {
            fixture.scheduler.step();
        }
        AtomicLong before = new AtomicLong();
        open.on(() -> {
            before.set(open.log.positionOffset());
            open.log.truncateTo(1, () -> {});
        });

        fixture.scheduler.afterEachEvent(() -> assertTrue(
                open.log.positionOffset() <= before.get(),
                "the position rose during a truncation after " + events + " events"));
        fixture.scheduler.runFor(1_000);

        assertEquals(1, open.log.positionOffset());
        return before.get() < 3;
    }
}
