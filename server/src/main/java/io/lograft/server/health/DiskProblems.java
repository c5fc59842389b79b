package io.lograft.server.health;

import io.lograft.dataplane.log.DiskSpace;
import io.lograft.dataplane.log.store.DiskLogs;
import io.lograft.diagnostics.health.Finding;
import io.lograft.diagnostics.health.Severity;
import io.lograft.features.api.monitoring.HealthCheck;
import io.lograft.server.dir.UnusableDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Data directories that have failed, are full, or are nearly full. Each look asks for the free space that the next one uses. */
public final class DiskProblems implements HealthCheck {
    /** As in the alert LograftDiskNearlyFull. */
    private static final double NEARLY_FULL_SHARE = 0.1;

    private final int broker;
    private final List<DiskLogs> disks;
    private final Supplier<List<UnusableDirectory>> unusable;
    private final Map<Path, DiskSpace> spaces = new ConcurrentHashMap<>();

    public DiskProblems(int broker, List<DiskLogs> disks, Supplier<List<UnusableDirectory>> unusable) {
        this.broker = broker;
        this.disks = disks;
        this.unusable = unusable;
    }

    @Override
    public Stream<Finding> look() {
        return Stream.concat(
                unusable.get().stream().map(directory -> failed(directory.path(), directory.reason())),
                disks.stream().flatMap(this::look));
    }

    private Stream<Finding> look(DiskLogs disk) {
        if (disk.failure() != null) {
            return Stream.of(failed(disk.directory(), disk.failure()));
        }
        DiskSpace space = spaces.get(disk.directory());
        disk.lookAtSpace(found -> spaces.put(disk.directory(), found));
        if (disk.isFull()) {
            return Stream.of(new Finding(
                    Severity.CRITICAL,
                    "disk-full",
                    name(disk.directory()) + " is full, so its partitions refuse producers; free some space",
                    "lograft topic size"));
        }
        if (space == null
                || space.freeBytes() < 0
                || (double) (space.freeBytes() - space.reserveBytes())
                        >= NEARLY_FULL_SHARE * (double) space.totalBytes()) {
            return Stream.empty();
        }
        return Stream.of(new Finding(
                Severity.HINT,
                "disk-nearly-full",
                name(disk.directory()) + " has " + (Math.max(0, space.freeBytes() - space.reserveBytes()) >> 20)
                        + " MiB left above disk.reserve.bytes, less than a tenth of its disk",
                "lograft topic size"));
    }

    /** Replicas that are missing because of it have their own finding, and restarting this node is a part of the repair. */
    private Finding failed(Path directory, String why) {
        return Finding.ofFeature(
                Severity.DEGRADED,
                "disk-failed",
                name(directory) + " is offline: " + why,
                "repair or replace the disk, and restart node " + broker);
    }

    private String name(Path directory) {
        return "the data directory " + directory + " of broker " + broker;
    }
}
