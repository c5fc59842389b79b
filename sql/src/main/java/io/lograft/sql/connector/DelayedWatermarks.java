package io.lograft.sql.connector;

import java.time.Duration;
import org.apache.flink.api.common.eventtime.Watermark;
import org.apache.flink.api.common.eventtime.WatermarkGenerator;
import org.apache.flink.api.common.eventtime.WatermarkOutput;

/**
 * One partition's watermark: its newest time less the grace period, as of half a second to a second ago. When records arrive in several idle
 * partitions at once, the delay lets all become active before one of them advances the watermark.
 */
final class DelayedWatermarks<T> implements WatermarkGenerator<T> {
    private static final Duration STEP = Duration.ofMillis(500);

    private final long graceMs;
    private long newest = Long.MIN_VALUE;
    private long pending = Long.MIN_VALUE;
    private long emitted = Long.MIN_VALUE;
    private long steppedNs = System.nanoTime();
    private boolean announced;

    DelayedWatermarks(Duration grace) {
        graceMs = grace.toMillis();
    }

    @Override
    public void onEvent(T event, long timeMs, WatermarkOutput output) {
        newest = Math.max(newest, Lateness.progressOf(timeMs, System.currentTimeMillis()) - graceMs - 1);
        if (!announced) {
            announced = true;
            output.markActive();
        }
    }

    /** Emits only a change, because a watermark ends a partition's idleness. */
    @Override
    public void onPeriodicEmit(WatermarkOutput output) {
        announced = false;
        if (System.nanoTime() - steppedNs < STEP.toNanos()) {
            return;
        }
        if (pending > emitted) {
            emitted = pending;
            output.emitWatermark(new Watermark(emitted));
        }
        pending = newest;
        steppedNs = System.nanoTime();
    }
}
