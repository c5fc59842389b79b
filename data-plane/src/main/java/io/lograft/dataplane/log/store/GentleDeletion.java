package io.lograft.dataplane.log.store;

import io.lograft.base.Disk;
import io.lograft.base.DiskFile;
import io.lograft.base.EventLoop;
import io.lograft.dataplane.log.disk.DiskJobs;
import io.lograft.dataplane.log.segment.LogFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Deletes directories of one disk, one after the other, and large files in them in steps: some disks answer nobody, no sync
 * either, while they take back a gigabyte. What a stop leaves is found by its name at the next start. Owned by the disk's I/O
 * loop.
 */
final class GentleDeletion {
    /** What is given back at once. */
    static final long STEP_BYTES = 32L << 20;

    private static final long PAUSE_MS = 20;

    private final Disk disk;
    private final Path directory;
    private final DiskJobs jobs;
    private final EventLoop io;
    private final Queue<String> condemned = new ArrayDeque<>();

    GentleDeletion(Disk disk, Path directory, DiskJobs jobs, EventLoop io) {
        this.disk = disk;
        this.directory = directory;
        this.jobs = jobs;
        this.io = io;
    }

    /** Deletes this directory below the data directory, soon; its name has {@code PartitionDirectory#DELETED_MARK} or is stray. */
    void add(String name) {
        condemned.add(name);
        if (condemned.size() == 1) {
            goOn();
        }
    }

    private void goOn() {
        String name = condemned.element();
        jobs.submit("deleting " + name + " in " + directory, () -> {
            boolean gone = takeStep(directory.resolve(name));
            if (gone) {
                condemned.remove();
            }
            if (!condemned.isEmpty()) {
                io.schedule(gone ? 0 : PAUSE_MS, this::goOn);
            }
        });
    }

    /** Deletes a directory, or only a part of what it holds; whether it is gone. */
    private boolean takeStep(Path path) throws IOException {
        if (!disk.exists(path)) {
            return true;
        }
        for (String file : disk.list(path)) {
            if (file.endsWith(LogFiles.LOG_SUFFIX) && shorten(path.resolve(file))) {
                return false;
            }
            disk.delete(path.resolve(file));
        }
        disk.delete(path);
        disk.syncDirectory(directory);
        return true;
    }

    /** Cuts a step off a file; false if it is not larger than that. */
    private boolean shorten(Path path) throws IOException {
        try (DiskFile file = disk.open(path, false)) {
            long left = file.size() - STEP_BYTES;
            if (left > 0) {
                file.truncate(left);
            }
            return left > 0;
        }
    }
}
