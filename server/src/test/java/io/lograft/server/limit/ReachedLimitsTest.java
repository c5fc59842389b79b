package io.lograft.server.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.Clock;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ReachedLimitsTest {
    @Test
    void aRefusalIsReportedForAMinute() {
        AtomicLong nowMs = new AtomicLong();
        AtomicLong refusals = new AtomicLong();
        Clock clock = new Clock() {
            @Override
            public long monotonicMs() {
                return nowMs.get();
            }

            @Override
            public long monotonicNs() {
                return nowMs.get() * 1_000_000;
            }

            @Override
            public long wallMs() {
                return nowMs.get();
            }
        };
        ReachedLimits limits = new ReachedLimits(
                List.of(new ReachedLimits.Limit(
                        "connections.max", ReachedLimits.grows(refusals::get), () -> "refuses", "raise it")),
                clock);
        assertEquals(0, limits.describe().getReachedCount());

        refusals.incrementAndGet();
        assertEquals("connections.max", limits.describe().getReached(0).getName());
        nowMs.addAndGet(ReachedLimits.REMEMBERED_MS - 1);
        assertEquals(1, limits.describe().getReachedCount());
        nowMs.incrementAndGet();
        assertEquals(0, limits.describe().getReachedCount());
    }
}
