package io.lograft.dataplane.log.journal;

import io.lograft.base.Disk;
import io.lograft.base.DiskFile;
import io.lograft.base.EventLoop;
import io.lograft.base.NoSpaceException;
import io.lograft.base.Timer;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.WorkerPool;
import io.lograft.dataplane.log.DiskThreads;
import io.lograft.dataplane.log.checkpoint.JournalStart;
import io.lograft.dataplane.log.disk.DiskJobs;
import io.lograft.dataplane.log.disk.ParallelJobs;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes small appends of many logs durable with one sync, by copying them into a shared file. When that file is full or old, the
 * other one takes over, and the segments with entries in the first are synced so that it can be reused. Thread-safe; the state is
 * owned by a loop that may block.
 */
public final class Journal {
    public static final int DEFAULT_FILE_BYTES = 64 << 20;

    /** Bounds how many segments a start after a crash has to write and sync. */
    public static final long ROTATION_MS = 30_000;

    private static final int PARALLEL_SYNCS = 2;
    private static final int PARALLEL_SYNCS_AT_CLOSE = 8;

    private final Disk disk;
    private final EventLoop loop;
    private final WorkerPool flushers;
    private final Host host;
    private final GroupWriter writer;
    private JournalFile current;

    /** Empty, or being trimmed. */
    private JournalFile other;

    private @Nullable Timer rotation;
    private boolean writeDue;
    private boolean rotationDue;
    private boolean closed;

    /** The data directory. */
    public interface Host {
        /** Runs a sync, timed and watched for a hung disk. From any thread. */
        void sync(DiskJobs.Job sync) throws IOException;

        /** Stores the start durably, then runs {@code done} on any thread. */
        void saveStart(JournalStart start, Runnable done);

        void onDiskFailed(String what, Throwable why);
    }

    /** Opens or creates the files; blocks. The start must be durable before the first request. */
    public Journal(Disk disk, Path directory, JournalStart start, int fileBytes, DiskThreads threads, Host host)
            throws IOException {
        this.disk = disk;
        this.loop = threads.journal();
        this.flushers = threads.flushers();
        this.host = host;
        this.writer = new GroupWriter(start, fileBytes);
        this.current = new JournalFile(disk, directory.resolve(JournalFormat.FILES.get(0)), fileBytes);
        this.other = new JournalFile(disk, directory.resolve(JournalFormat.FILES.get(1)), fileBytes);
        disk.syncDirectory(directory);
    }

    /** The requests are answered on {@code answerOn}. */
    public void append(List<JournalRequest> requests, EventLoop answerOn) {
        loop.execute(() -> {
            requests.forEach(request -> writer.add(request, answerOn));
            writeSoon();
        });
    }

    /**
     * Syncs a partition's segments and cancels its entries, so that a replay cannot undo a truncation. No request for the
     * partition may follow until {@code done} has run, which it does on any thread, and never if the disk fails.
     */
    public void remove(TopicIdPartition id, Runnable done) {
        loop.execute(() -> {
            writer.decline(id::equals);
            Set<Path> segments = new LinkedHashSet<>(other.segments(id));
            segments.addAll(current.segments(id));
            if (segments.isEmpty()) {
                done.run();
                return;
            }
            syncSegments(segments, () -> {
                writer.add(new GroupWriter.Removal(id, done));
                writeSoon();
            });
        });
    }

    /**
     * Takes no more requests. With {@code drain} it first syncs all segments that have entries. {@code done} gets whether the
     * segments are complete without the journal, on any thread.
     */
    public void close(boolean drain, Consumer<Boolean> done) {
        loop.execute(() -> {
            boolean failed = closed;
            stop();
            List<Path> segments = Stream.concat(other.segments().stream(), current.segments().stream())
                    .distinct()
                    .toList();
            if (failed || !drain || segments.isEmpty()) {
                done.accept(!failed && segments.isEmpty());
                return;
            }
            new ParallelJobs<>(loop, flushers, segments, this::syncSegment, failures -> {
                        failures.forEach(this::isRepeatable);
                        done.accept(failures.isEmpty());
                    })
                    .run(PARALLEL_SYNCS_AT_CLOSE);
        });
    }

    private void stop() {
        closed = true;
        writer.decline(id -> true);
        if (rotation != null) {
            rotation.cancel();
        }
        current.close();
        other.close();
    }

    private void writeSoon() {
        if (!writeDue) {
            writeDue = true;
            loop.execute(this::write);
        }
    }

    private void write() {
        writeDue = false;
        if (closed || current.isFull()) {
            writer.decline(id -> true);
        }
        if (closed || writer.isIdle()) {
            return;
        }
        try {
            for (GroupWriter.Removal removal : writer.write(current, host)) {
                current.remove(removal.id());
                other.remove(removal.id());
                removal.done().run();
            }
        } catch (IOException failure) {
            onWriteFailed(failure);
            return;
        }
        if (current.isFull()) {
            rotate();
        } else if (rotation == null && !current.isEmpty()) {
            rotation = loop.schedule(ROTATION_MS, this::rotate);
        }
        if (!writer.isIdle()) {
            writeSoon();
        }
    }

    private void onWriteFailed(IOException failure) {
        writer.decline(id -> true);
        if (isRepeatable(current.path(), failure)) {
            // Once both files are trimmed, a removal has nothing to write.
            rotate();
            for (GroupWriter.Removal removal : writer.takeRemovals()) {
                loop.schedule(DiskJobs.RETRY_MS, () -> remove(removal.id(), removal.done()));
            }
        }
    }

    /** Whether the failure can be waited out; if not, the disk is given up. */
    private boolean isRepeatable(Path path, IOException failure) {
        if (failure instanceof NoSpaceException || DiskJobs.isOutOfHandles(failure)) {
            return true;
        }
        stop();
        host.onDiskFailed("writing or syncing " + path, failure);
        return false;
    }

    private void rotate() {
        rotationDue = !other.isEmpty();
        if (closed || rotationDue || current.isEmpty()) {
            return;
        }
        if (rotation != null) {
            rotation.cancel();
            rotation = null;
        }
        JournalFile trimmed = current;
        current = other;
        other = trimmed;
        JournalStart start = writer.next();
        syncSegments(trimmed.segments(), () -> host.saveStart(start, () -> loop.execute(this::onTrimmed)));
    }

    private void onTrimmed() {
        other.recycle();
        if (rotationDue) {
            rotate();
        }
    }

    private void syncSegments(Collection<Path> segments, Runnable done) {
        if (closed) {
            return;
        }
        if (segments.isEmpty()) {
            done.run();
            return;
        }
        new ParallelJobs<>(loop, flushers, segments, this::syncSegment, failures -> {
                    failures.forEach(this::isRepeatable);
                    if (failures.isEmpty()) {
                        done.run();
                    } else {
                        loop.schedule(DiskJobs.RETRY_MS, () -> syncSegments(failures.keySet(), done));
                    }
                })
                .run(PARALLEL_SYNCS);
    }

    /** On a flusher. */
    private void syncSegment(Path segment) throws IOException {
        try (DiskFile file = disk.open(segment, false)) {
            host.sync(file::force);
        } catch (NoSuchFileException deleted) {
            // A segment is deleted only after the checkpoint, or its compacted replacement, is durable.
        }
    }
}
