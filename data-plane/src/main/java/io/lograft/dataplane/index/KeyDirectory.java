package io.lograft.dataplane.index;

import io.lograft.base.Disk;
import io.lograft.base.EventLoop;
import io.lograft.dataplane.log.DerivedFiles;
import io.lograft.dataplane.log.keys.KeyFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Runs the file operations of one replica's key index on workers, and reports to the partition's loop, which owns it. */
final class KeyDirectory {
    private static final Logger LOG = LogManager.getLogger(KeyDirectory.class);
    private static final long RETRY_MS = 1_000;

    /** Work that blocks. */
    interface Job<T> {
        T run() throws IOException;
    }

    private final DerivedFiles place;
    private final EventLoop loop;

    KeyDirectory(DerivedFiles place, EventLoop loop) {
        this.place = place;
        this.loop = loop;
    }

    Disk disk() {
        return place.disk();
    }

    /** Names are never reused, so a late job cannot touch a newer file. */
    Path newPath() {
        return place.directory().resolve(HexFormat.of().toHexDigits(place.rng().nextLong()) + KeyFile.SUFFIX);
    }

    <T> void read(Job<T> job, Consumer<T> then, Consumer<IOException> failed) {
        place.workers().execute(() -> {
            try {
                T result = job.run();
                loop.execute(() -> then.accept(result));
            } catch (IOException failure) {
                loop.execute(() -> failed.accept(failure));
            }
        });
    }

    /** As {@link #read}, but never uses the disk's reserve, and deletes the target after a failure. */
    <T> void write(KeyFile target, Job<T> job, Consumer<T> then, Consumer<IOException> failed) {
        read(
                () -> {
                    if (!place.hasSpace().getAsBoolean()) {
                        throw new IOException("the disk is below disk.reserve.bytes");
                    }
                    return job.run();
                },
                then,
                failure -> {
                    delete(List.of(target));
                    failed.accept(failure);
                });
    }

    void list(Consumer<List<KeyFile>> then, Consumer<IOException> failed) {
        read(() -> KeyFile.list(disk(), place.directory()), then, failed);
    }

    void retryLater(Runnable task) {
        loop.schedule(RETRY_MS, task);
    }

    /** A file that stays behind is deleted when the index is next opened. */
    void delete(List<KeyFile> files) {
        for (KeyFile file : files) {
            place.workers().execute(() -> {
                try {
                    disk().delete(file.path());
                } catch (IOException failed) {
                    LOG.warn("The unused index file {} could not be deleted: {}", file.path(), failed.toString());
                }
            });
        }
    }
}
