package io.lograft.gateway;

import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import io.lograft.proto.v1.RecordsSkipped;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The records that a subscription's filter has skipped, until they are reported. Owned by the stream's loop. */
@NullMarked
final class Skips {
    static final long REPORT_MS = 1_000;

    /** A quota pauses the subscriber only for what was reported. */
    private static final long BYTES_MAX = 1 << 20;

    private static final int PARTITIONS_MAX = 500;

    private final EventLoop loop;
    private final Runnable onDue;
    private final Set<PartitionReading> readings = new LinkedHashSet<>();
    private long bytes;
    private boolean late;
    private @Nullable Timer timer;

    /** @param onDue runs when time has made a report due */
    Skips(EventLoop loop, Runnable onDue) {
        this.loop = loop;
        this.onDue = onDue;
    }

    void add(PartitionReading reading, long recordBytes) {
        readings.add(reading);
        bytes += recordBytes;
        if (timer == null) {
            timer = loop.schedule(REPORT_MS, () -> {
                late = true;
                onDue.run();
            });
        }
    }

    boolean isEmpty() {
        return bytes == 0;
    }

    boolean isDue() {
        return late || bytes >= BYTES_MAX || readings.size() >= PARTITIONS_MAX;
    }

    /** This reading's position is no longer the subscriber's. Its bytes still count. */
    void forget(@Nullable PartitionReading reading) {
        readings.remove(reading);
    }

    RecordsSkipped take() {
        RecordsSkipped.Builder report = RecordsSkipped.newBuilder().setBytes(bytes);
        for (PartitionReading reading : readings) {
            report.addPartitionsBuilder()
                    .setTopic(reading.partition().topic())
                    .setPartition(reading.partition().partition())
                    .setNextOffset(reading.next())
                    .setLeaderEpoch(reading.lastEpoch());
        }
        clear();
        return report.build();
    }

    void clear() {
        readings.clear();
        bytes = 0;
        late = false;
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
