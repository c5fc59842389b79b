package io.lograft.server.metrics;

import io.lograft.dataplane.log.DiskSpace;
import io.lograft.dataplane.log.store.DiskLogs;
import io.lograft.features.api.monitoring.Readings;
import java.util.function.ToLongFunction;

/** One data directory and its disk. Thread-safe. */
public final class DiskMetrics {
    private static final double MS_PER_SECOND = 1_000;

    private final DiskLogs disk;
    private final String directory;

    /** Null before the first look. */
    private volatile DiskSpace space;

    public DiskMetrics(DiskLogs disk) {
        this.disk = disk;
        this.directory = disk.directory().toString();
    }

    /** Binds all of them. */
    public void bindTo(NodeMetrics metrics) {
        metrics.gatherFirst(done -> disk.lookAtSpace(found -> {
            space = found;
            done.run();
        }));
        metrics.bindAll(Metric.DISK_FREE, into -> read(into, DiskSpace::freeBytes));
        metrics.bindAll(Metric.DISK_SIZE, into -> read(into, DiskSpace::totalBytes));
        metrics.bindAll(Metric.DISK_RESERVE, into -> read(into, DiskSpace::reserveBytes));
        metrics.bindAll(Metric.FLUSH, into -> into.latencies(disk.syncs(), directory));
        metrics.bindAll(Metric.RECOVERY, into -> into.value(disk.recoveryMs() / MS_PER_SECOND, directory));
    }

    private void read(Readings into, ToLongFunction<DiskSpace> figure) {
        DiskSpace newest = space;
        if (newest != null && figure.applyAsLong(newest) >= 0) {
            into.value(figure.applyAsLong(newest), directory);
        }
    }
}
