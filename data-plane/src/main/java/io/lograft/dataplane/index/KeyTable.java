package io.lograft.dataplane.index;

import io.lograft.dataplane.log.EpochEnd;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.keys.KeyFile;
import io.lograft.dataplane.log.keys.KeyFileMerge;
import io.lograft.dataplane.log.keys.KeyFileReader;
import io.lograft.dataplane.log.keys.KeyFileWriter;
import io.lograft.dataplane.log.keys.RecentKeys;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/**
 * One build of a key index: files for consecutive ranges of offsets, and then the entries in memory. It has an entry for every keyed record
 * from its start to its end. It may have further ones, so each is only a hint that a search verifies in the log. Owned by the partition's loop.
 */
final class KeyTable implements LogScan.Target {
    private static final Logger LOG = LogManager.getLogger(KeyTable.class);

    /** The most that is read again after a restart. */
    private static final long UNWRITTEN_LOG_BYTES_MAX = 32 << 20;

    private static final int HINTS_MAX = 256;

    /**
     * Offsets at which a key may be.
     *
     * @param offsets in the direction of the search
     * @param bound up to where they are complete; the search continues there
     */
    record Hints(ArrayDeque<Long> offsets, long bound) {}

    /** The index that a table belongs to. */
    interface Owner {
        void onKey(KeyTable table, long hash);

        void onProgress();
    }

    final int generation;
    private final ReplicaLog log;
    private final IndexResources resources;
    private final KeyDirectory directory;
    private final Owner owner;
    private final LogScan scan;
    private final List<KeyFile> files;

    /** The entries between the files and {@link #recent}, while they are being written. */
    private @Nullable RecentKeys writing;

    private RecentKeys recent;
    private @Nullable IOException writeFailure;
    private boolean merging;
    private boolean closed;

    KeyTable(
            ReplicaLog log,
            IndexResources resources,
            KeyDirectory directory,
            Owner owner,
            int generation,
            List<KeyFile> files) {
        this.log = log;
        this.resources = resources;
        this.directory = directory;
        this.owner = owner;
        this.generation = generation;
        this.files = new ArrayList<>(files);
        this.recent = new RecentKeys(
                files.isEmpty()
                        ? log.logStartOffset()
                        : files.get(files.size() - 1).endOffset());
        this.scan = new LogScan(log, resources, this, owner::onProgress);
        resources.keyIndexes++;
    }

    /** How many of these consecutive files describe the log as it is. Equal epochs at an offset imply equal logs below it. */
    static int validCount(List<KeyFile> files, ReplicaLog log) {
        for (int count = files.size(); count > 0; count--) {
            KeyFile last = files.get(count - 1);
            EpochEnd epoch = log.endOffsetFor(last.lastEpoch());
            boolean valid = last.endOffset() <= log.localLogStartOffset()
                    ? last.committed()
                    : epoch.epoch() == last.lastEpoch() && epoch.endOffset() >= last.endOffset();
            if (valid) {
                return count;
            }
        }
        return 0;
    }

    long endOffset() {
        return recent.endOffset;
    }

    long writtenEntries() {
        return files.stream().mapToLong(KeyFile::entries).sum();
    }

    /** What keeps it from making progress; null if nothing does. */
    @Nullable
    Exception problem() {
        return writeFailure != null ? writeFailure : scan.failure();
    }

    /** Follows the log's start, and indexes what it can at once. */
    void catchUp() {
        long start = log.logStartOffset();
        if (start > endOffset()
                || start < (files.isEmpty() ? unwrittenStart() : files.get(0).startOffset())) {
            keepFiles(0);
        }
        while (!files.isEmpty() && files.get(0).endOffset() <= start) {
            directory.delete(List.of(files.remove(0)));
        }
        scan.run();
    }

    @Override
    public long wantedOffset() {
        boolean waits = writing != null && (recent.size() >= RecentKeys.USUAL_MAX || resources.hasTooManyKeys());
        return closed || waits || endOffset() < log.logStartOffset() ? LogScan.NOTHING : endOffset();
    }

    @Override
    public void accept(RecordBatch batch, RecordCursor cursor) {
        recent.lastEpoch = batch.leaderEpoch();
        if (batch.isControl() || addRecords(cursor.reset(batch))) {
            recent.endOffset = batch.nextOffset();
            recent.logBytes += batch.sizeInBytes();
        }
        writeIfDue();
    }

    /** Returns whether all records fitted. */
    private boolean addRecords(RecordCursor cursor) {
        while (cursor.next()) {
            if (cursor.keyLength() >= 0 && cursor.offset() >= endOffset()) {
                if (recent.isFull()) {
                    return false;
                }
                long hash = RecentKeys.hash(cursor.key());
                recent.add(hash, cursor.offset());
                recent.endOffset = cursor.offset() + 1;
                resources.unwrittenKeys++;
                owner.onKey(this, hash);
            }
        }
        return true;
    }

    /** Finds the first hints from {@code from} to below {@code to}, which must not exceed {@link #endOffset}. May answer at once, and need not once it is not wanted. */
    void find(
            long hash,
            long from,
            long to,
            boolean descending,
            BooleanSupplier wanted,
            Consumer<Hints> then,
            Consumer<IOException> failed) {
        long split = unwrittenStart();
        if (descending ? to > split : from >= split) {
            List<Long> found = new ArrayList<>();
            if (writing != null) {
                writing.find(hash, from, to, found);
            }
            recent.find(hash, from, to, found);
            if (descending) {
                Collections.reverse(found);
            }
            then.accept(new Hints(new ArrayDeque<>(found), descending ? split : to));
            return;
        }
        List<KeyFile> searched = new ArrayList<>(files);
        long end = Math.min(to, split);
        resources.searches.take(
                wanted,
                () -> directory.read(
                        () -> findInFiles(searched, hash, from, end, descending),
                        hints -> {
                            resources.searches.release();
                            then.accept(hints);
                        },
                        failure -> {
                            resources.searches.release();
                            if (dropIfUnusable(failure)) {
                                then.accept(new Hints(new ArrayDeque<>(), descending ? to : from));
                            } else {
                                failed.accept(failure);
                            }
                        }));
    }

    /** On a worker. Backwards, the newest file with a hint nearly always has the record. */
    private Hints findInFiles(List<KeyFile> searched, long hash, long from, long to, boolean descending)
            throws IOException {
        ArrayDeque<Long> found = new ArrayDeque<>();
        for (int i = 0; i < searched.size(); i++) {
            KeyFile file = searched.get(descending ? searched.size() - 1 - i : i);
            if (file.endOffset() > from && file.startOffset() < to) {
                try (KeyFileReader reader = new KeyFileReader(directory.disk(), file)) {
                    reader.find(hash, from, to, descending, HINTS_MAX, found);
                }
            }
            if (found.size() >= (descending ? 1 : HINTS_MAX)) {
                return new Hints(found, descending ? found.getLast() : found.getLast() + 1);
            }
        }
        return new Hints(found, descending ? from : to);
    }

    /** The log was truncated or reset. */
    void onCut() {
        scan.cancel();
        if (log.endOffset() == log.localLogStartOffset()) {
            keepFiles(0);
        } else if (endOffset() > log.endOffset()) {
            keepFiles(validCount(files, log));
        }
    }

    void close(boolean deleteFiles) {
        if (deleteFiles) {
            directory.delete(files);
        }
        files.clear();
        keepFiles(0);
        closed = true;
        resources.keyIndexes--;
    }

    private long unwrittenStart() {
        return writing != null ? writing.startOffset : recent.startOffset;
    }

    /** Forgets everything after the first files, to read it from the log again. */
    private void keepFiles(int count) {
        List<KeyFile> dropped = files.subList(count, files.size());
        directory.delete(dropped);
        dropped.clear();
        scan.cancel();
        resources.unwrittenKeys -= recent.size() + (writing == null ? 0 : writing.size());
        writing = null;
        writeFailure = null;
        recent = new RecentKeys(
                count == 0 ? log.logStartOffset() : files.get(count - 1).endOffset());
    }

    /** Returns whether the failure concerns one file, which is then no longer part of the table. */
    private boolean dropIfUnusable(IOException failure) {
        if (!(failure instanceof KeyFileReader.UnusableException unusable)) {
            return false;
        }
        int index = files.indexOf(unusable.file);
        if (index >= 0) {
            LOG.warn(
                    "The key index of {} is rebuilt from offset {}: {}",
                    log.id(),
                    unusable.file.startOffset(),
                    failure.getMessage());
            keepFiles(index);
            catchUp();
        }
        return true;
    }

    private void writeIfDue() {
        if (writing == null && (recent.size() >= resources.keyShare() || recent.logBytes >= UNWRITTEN_LOG_BYTES_MAX)) {
            writing = recent;
            recent = new RecentKeys(recent.endOffset);
            write(writing);
        }
    }

    /** Without a sync: a file that a power cut has torn fails its checksums, and is rebuilt. */
    private void write(RecentKeys keys) {
        if (writing != keys) {
            return;
        }
        KeyFile target = newFile(keys.startOffset, keys.endOffset, keys.lastEpoch);
        KeyFileWriter writer = new KeyFileWriter(directory.disk(), target);
        KeyFileWriter.Step all = () -> {
            keys.writeTo(writer);
            return true;
        };
        directory.write(
                target,
                () -> Objects.requireNonNull(writer.step(false, all)),
                file -> onWritten(keys, file),
                failure -> {
                    writeFailure = writing == keys ? failure : writeFailure;
                    directory.retryLater(() -> write(keys));
                });
    }

    private void onWritten(RecentKeys keys, KeyFile file) {
        if (writing != keys) {
            directory.delete(List.of(file));
            return;
        }
        files.add(file);
        resources.unwrittenKeys -= keys.size();
        writing = null;
        writeFailure = null;
        writeIfDue();
        mergeIfDue();
        catchUp();
        owner.onProgress();
    }

    /** Only committed files are merged, so that an ordinary truncation never costs a large one. */
    private void mergeIfDue() {
        List<KeyFile> sources = merging
                ? List.of()
                : KeyFileMerge.choose(files.stream()
                        .filter(file -> file.endOffset() <= log.highWatermark())
                        .toList());
        if (sources.isEmpty()) {
            return;
        }
        merging = true;
        KeyFile last = sources.get(sources.size() - 1);
        KeyFile target = newFile(sources.get(0).startOffset(), last.endOffset(), last.lastEpoch());
        mergeStep(new KeyFileMerge(directory.disk(), sources, target), sources, target);
    }

    private void mergeStep(KeyFileMerge merge, List<KeyFile> sources, KeyFile target) {
        resources.merges.take(() -> directory.write(
                target,
                () -> Optional.ofNullable(merge.step()),
                merged -> {
                    resources.merges.release();
                    onMergeStep(merge, sources, target, merged.orElse(null));
                },
                failure -> {
                    resources.merges.release();
                    merging = false;
                    dropIfUnusable(failure);
                }));
    }

    private void onMergeStep(KeyFileMerge merge, List<KeyFile> sources, KeyFile target, @Nullable KeyFile merged) {
        int first = Collections.indexOfSubList(files, sources);
        if (first >= 0 && merged == null) {
            mergeStep(merge, sources, target);
            return;
        }
        if (first >= 0 && merged != null) {
            files.removeAll(sources);
            files.add(first, merged);
        }
        directory.delete(first >= 0 ? sources : List.of(target));
        merging = false;
        mergeIfDue();
    }

    private KeyFile newFile(long startOffset, long endOffset, int lastEpoch) {
        long start = Math.min(endOffset, Math.max(startOffset, log.logStartOffset()));
        return new KeyFile(
                directory.newPath(), generation, start, endOffset, lastEpoch, endOffset <= log.highWatermark(), 0);
    }
}
