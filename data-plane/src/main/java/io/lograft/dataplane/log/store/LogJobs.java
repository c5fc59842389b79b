package io.lograft.dataplane.log.store;

import io.lograft.base.DiskFile;
import io.lograft.base.EventLoop;
import io.lograft.base.NoSpaceException;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.log.EvictedPrefix;
import io.lograft.dataplane.log.checkpoint.CheckpointLog;
import io.lograft.dataplane.log.checkpoint.CheckpointRecord;
import io.lograft.dataplane.log.disk.CorruptFileException;
import io.lograft.dataplane.log.disk.DiskJobs;
import io.lograft.dataplane.log.disk.WholeFile;
import io.lograft.dataplane.log.producer.EvictedFiles;
import io.lograft.dataplane.log.producer.ProducerTable;
import io.lograft.dataplane.log.recovery.ProducerReplay;
import io.lograft.dataplane.log.segment.ActiveSegment;
import io.lograft.dataplane.log.segment.IndexFile;
import io.lograft.dataplane.log.segment.LogFiles;
import io.lograft.dataplane.log.segment.Segment;
import io.lograft.dataplane.log.segment.SegmentHeader;
import io.lograft.dataplane.log.segment.SegmentIndex;
import io.lograft.dataplane.log.segment.SegmentWalker;
import io.lograft.dataplane.log.segment.SpareRoom;
import io.lograft.dataplane.log.transaction.TransactionIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * One log's work on the disk's I/O loop: making, naming, cutting and deleting files. Submitted from the partition's loop,
 * run in order, answered on the partition's loop. A job that failed for want of space or of file handles is repeated
 * before the log's next one begins; what does not bear that is a job of its own, and fails as a whole or not at all.
 */
final class LogJobs {
    private final LogFiles files;
    private final String directory;
    private final DiskContext context;
    private final FirstSegments firstSegments;
    private final DiskJobs jobs;
    private final CheckpointLog checkpoints;
    private final EventLoop loop;
    private Owner owner;

    /** A snapshot that deleted segments need, while the disk is too full for it. Owned by the I/O loop. */
    private Snapshot unwritten;

    /** The log; called on its loop. */
    interface Owner {
        /** The newest segment's file is open; for a new log, its directory and registration are durable. */
        void onOpened(ActiveSegment segment);

        /** A segment is ready to follow the active one; null if there is no room or no file handle for one. */
        void onNextCreated(ActiveSegment created);

        /** The segment has its final name. */
        void onNamed(ActiveSegment segment);

        /** The log was cut, durably; {@code done} is to be called once that is taken up. */
        void onCut(Remainder remainder, Runnable done);

        /** What a failed write had left behind is gone. */
        void onCutBack();

        /** The checkpoint says how the log is flushed. */
        void onFlushNoted(boolean flushAsync);

        /** A file does not hold what was written. */
        void onCorrupt(String detail);
    }

    /** The producers' state at an offset, and the high watermark at that time. */
    record Snapshot(long offset, ByteBuffer content, EvictedFiles evicted, long highWatermark) {}

    /** What is left after a cut. */
    record Remainder(
            List<Segment> sealed,
            ActiveSegment active,
            ProducerTable producers,
            long endOffset,
            boolean reset,
            long remoteStart) {}

    /**
     * What a log has before a cut.
     *
     * @param sealed sealed segments in order
     * @param newestBase base offset of the newest segment
     * @param newestIndex a copy of its index
     * @param newestNamed whether its file is known to have its name
     * @param durableOffset everything below is durable
     */
    record Extent(
            List<Segment> sealed, long newestBase, SegmentIndex newestIndex, boolean newestNamed, long durableOffset) {}

    LogJobs(LogFiles files, String directory, DiskContext context, FirstSegments firstSegments, EventLoop loop) {
        this.firstSegments = firstSegments;
        this.files = files;
        this.directory = directory;
        this.context = context;
        this.jobs = context.jobs();
        this.checkpoints = context.checkpoints();
        this.loop = loop;
    }

    /** To be called once, before any job. */
    void answerTo(Owner log) {
        owner = log;
    }

    private TopicIdPartition id() {
        return files.id();
    }

    private void submit(String what, DiskJobs.Job job) {
        jobs.submit(id(), what + " in " + files.directory(), () -> {
            try {
                job.run();
            } catch (CorruptFileException damaged) {
                loop.execute(() -> owner.onCorrupt(damaged.getMessage()));
            }
        });
    }

    /** Makes the directory and the first segment, then registers the partition. */
    void createFirst(long offset, boolean flushAsync, boolean urgent) {
        List<CheckpointRecord> registration = List.of(
                new CheckpointRecord.Registered(id(), directory, flushAsync),
                new CheckpointRecord.Positions(id(), offset, offset, offset));
        Consumer<ActiveSegment> opened = first -> loop.execute(() -> owner.onOpened(first));
        firstSegments.create(new FirstSegments.NewLog(files, offset, urgent, registration, opened, () -> {
            files.createDirectory();
            ActiveSegment first = files.reset(offset);
            try {
                checkpoints.append(registration);
            } catch (IOException e) {
                first.file().close();
                throw e;
            }
            opened.accept(first);
        }));
    }

    /** Opens the newest segment for appends. */
    void openNewest(long base, SegmentIndex index) {
        int bytes = index.endPosition();
        submit("opening a segment", () -> {
            ActiveSegment newest;
            try {
                newest = files.openSegment(base, index);
            } catch (NoSuchFileException gone) {
                throw new CorruptFileException(files.log(base), 0, "the file is missing");
            }
            if (bytes == SegmentHeader.BYTES) {
                // A process that was killed may have made the file and not synced its name.
                files.sync();
            }
            long found = newest.file().size();
            if (SpareRoom.isAllThatFollows(newest.file(), bytes, found)) {
                newest.keepSpareRoom((int) found);
            } else if (found != bytes) {
                newest.file().close();
                throw new CorruptFileException(
                        files.log(base), Math.min(found, bytes), "it has " + found + " bytes, known are " + bytes);
            }
            loop.execute(() -> owner.onOpened(newest));
        });
    }

    /**
     * Is not repeated, because nothing waits for it but this log, whose later jobs may make room.
     *
     * @param freesSpace the active segment is to be deleted or compacted, which a disk without free space must not prevent
     */
    void createNext(boolean freesSpace) {
        submit("preparing a segment", () -> {
            AtomicReference<ActiveSegment> next = new AtomicReference<>();
            try {
                if (freesSpace) {
                    context.space().reserve().using(() -> next.set(files.createNext()));
                } else {
                    next.set(files.createNext());
                }
            } catch (NoSpaceException full) {
                context.space().onNoSpace("preparing a segment in " + files.directory() + ": " + full.getMessage());
            } catch (IOException failed) {
                if (!DiskJobs.isOutOfHandles(failed)) {
                    throw failed;
                }
            }
            loop.execute(() -> owner.onNextCreated(next.get()));
        });
    }

    /** After a roll: completes the old segment's index, names the new one, keeps the producers' state at the border. */
    void nameNext(ActiveSegment old, ByteBuffer frames, Snapshot snapshot, ActiveSegment next) {
        long offset = next.baseOffset();
        boolean fresh = old.persistedBlocks() == 0;
        submit(
                "completing an index",
                () -> files.writeIndex(old.baseOffset(), old.uuid(), frames.duplicate(), fresh, true));
        cutSpareRoom(old);
        submit("rolling a segment", () -> {
            files.nameNext(offset);
            unwritten = write(snapshot, true) ? null : snapshot;
            files.sync();
            loop.execute(() -> owner.onNamed(next));
        });
    }

    /** Saves the newest segment's index and the producers' state, to spare recovery the walk. */
    void persist(ActiveSegment active, ByteBuffer frames, Snapshot snapshot) {
        boolean fresh = active.persistedBlocks() == 0;
        submit(
                "saving an index",
                () -> files.writeIndex(active.baseOffset(), active.uuid(), frames.duplicate(), fresh, false));
        submit("saving the producers' state", () -> write(snapshot, true));
    }

    private boolean write(Snapshot snapshot, boolean force) throws IOException {
        boolean written = files.writeSnapshot(snapshot.offset(), snapshot.content(), snapshot.evicted(), force);
        if (written) {
            files.trimSnapshots(snapshot.highWatermark());
        }
        return written;
    }

    private void writeUnwritten() throws IOException {
        if (unwritten != null && write(unwritten, true)) {
            unwritten = null;
        }
    }

    void writeAborted(TransactionIndex.Sealed sealed, Runnable done) {
        submit("writing aborted transactions", () -> {
            files.writeAborted(sealed);
            loop.execute(done);
        });
    }

    void deleteAbortedBelow(long offset) {
        submit("deleting aborted transactions", () -> files.deleteAbortedBelow(offset));
    }

    void deleteEvicted(Path file) {
        submit("deleting expired producer state", () -> files.disk().delete(file));
    }

    void noteNoSpace(String detail) {
        jobs.submit("reporting a full disk", () -> context.space().onNoSpace(detail));
    }

    /** Cuts a failed write off the active segment. */
    void cutBack(ActiveSegment active, int sizeBytes, String detail) {
        submit("removing a failed write", () -> {
            context.space().onNoSpace(detail);
            active.file().truncate(sizeBytes);
            loop.execute(owner::onCutBack);
        });
    }

    /** Cuts the log to whole batches that end at or before the target; FORMAT.md gives the order and the reasons. */
    void truncate(long target, Extent extent, Runnable done) {
        context.retireProducers(id());
        context.journal().remove(id());
        AtomicReference<Cut> found = new AtomicReference<>();
        submit("finding a truncation point", () -> {
            context.awaitEviction(id());
            unwritten = null;
            if (!extent.newestNamed()) {
                files.nameNext(extent.newestBase());
            }
            found.set(findCut(target, extent));
        });
        submitForCut("recording a truncation", found, cut -> {
            checkpoints.append(List.of(new CheckpointRecord.Truncated(id(), cut.endOffset())));
        });
        submitForCut("truncating a log", found, cut -> {
            Remainder remainder = truncate(cut, extent);
            loop.execute(() -> owner.onCut(remainder, done));
        });
    }

    /**
     * Where a log is to be cut.
     *
     * @param bases of the segments before the cut
     * @param kept how many segments are left before the one that is cut
     * @param index of the one that is cut, up to where it will end
     */
    private record Cut(List<Long> bases, int kept, SegmentIndex index) {
        long base() {
            return bases.get(kept);
        }

        long endOffset() {
            return index.endOffset();
        }
    }

    /** A step of a cut. */
    private interface CutStep {
        void run(Cut cut) throws IOException;
    }

    /** There is no cut where damage was found. */
    private void submitForCut(String what, AtomicReference<Cut> found, CutStep step) {
        submit(what, () -> {
            if (found.get() != null) {
                step.run(found.get());
            }
        });
    }

    private Cut findCut(long target, Extent extent) throws IOException {
        List<Long> bases = new ArrayList<>();
        extent.sealed().forEach(segment -> bases.add(segment.baseOffset()));
        bases.add(extent.newestBase());
        int kept = bases.size() - 1;
        while (kept > 0 && bases.get(kept) > target) {
            kept--;
        }
        boolean newest = kept == bases.size() - 1;
        SegmentIndex known = newest ? extent.newestIndex().copy() : new SegmentIndex(bases.get(kept));
        int limit = newest
                ? extent.newestIndex().endPosition()
                : extent.sealed().get(kept).sizeBytes();
        return new Cut(bases, kept, findCut(bases.get(kept), known, limit, target));
    }

    private Remainder truncate(Cut cut, Extent extent) throws IOException {
        boolean namesChanged = !extent.newestNamed();
        for (int i = cut.bases().size() - 1; i > cut.kept(); i--) {
            files.deleteSegment(cut.bases().get(i));
            namesChanged = true;
        }
        List<Segment> sealed = List.copyOf(extent.sealed().subList(0, cut.kept()));
        ActiveSegment active = files.openSegment(cut.base(), cut.index());
        try {
            if (indexReachesBeyond(cut, active.uuid())) {
                files.disk().delete(files.index(cut.base()));
                namesChanged = true;
            }
            active.file().truncate(cut.index().endPosition());
            namesChanged |= files.deleteSnapshotsAbove(cut.endOffset());
            if (namesChanged) {
                files.sync();
            }
            forceSealed(sealed, extent.durableOffset());
            ProducerTable producers = new ProducerReplay(files, context.clock().wallMs())
                    .rebuild(cut.bases().subList(0, cut.kept() + 1), cut.index(), cut.endOffset());
            active.file().force();
            return new Remainder(sealed, active, producers, cut.endOffset(), false, -1);
        } catch (IOException e) {
            active.file().close();
            throw e;
        }
    }

    /** Whether there is an index on disk of what is cut off, or none that can be read. */
    private boolean indexReachesBeyond(Cut cut, UUID segment) throws IOException {
        Path path = files.index(cut.base());
        try {
            return IndexFile.load(files.disk(), path, segment, cut.base()).end().endOffset() > cut.endOffset();
        } catch (NoSuchFileException none) {
            return false;
        } catch (CorruptFileException unusable) {
            return true;
        }
    }

    /** A segment that was rolled just now may not have had its last sync, and the log has forgotten that it is due. */
    private void forceSealed(List<Segment> sealed, long durableOffset) throws IOException {
        for (Segment segment : sealed) {
            if (segment.endOffset() > durableOffset) {
                try (DiskFile file = files.disk().open(files.log(segment.baseOffset()), false)) {
                    file.force();
                }
            }
        }
    }

    /** The segment's index up to the last batch that ends at or before the target. */
    private SegmentIndex findCut(long base, SegmentIndex known, int limit, long target) throws IOException {
        Path path = files.log(base);
        try (DiskFile file = files.disk().openForRead(path)) {
            SegmentIndex index = known;
            if (index.blocks() == 0) {
                index = loadIndex(file, path, base);
            }
            index.truncateTo(target);
            SegmentWalker walker = new SegmentWalker(file, index.endPosition(), limit, index.endOffset(), -1);
            while (index.endOffset() < target && walker.next() && walker.batch().nextOffset() <= target) {
                index.add(walker.batch());
            }
            if (walker.problem() != null) {
                throw new CorruptFileException(path, walker.position(), walker.problem());
            }
            return index;
        }
    }

    private SegmentIndex loadIndex(DiskFile file, Path path, long base) throws IOException {
        try {
            return IndexFile.load(
                            files.disk(),
                            files.index(base),
                            files.readHeader(file, path).uuid(),
                            base)
                    .index();
        } catch (CorruptFileException | NoSuchFileException unusable) {
            return new SegmentIndex(base);
        }
    }

    /** Drops everything and starts again at this offset. Recovery completes an interrupted reset, but without a prefix, and so at 0. */
    void reset(long offset, EvictedPrefix prefix, Runnable done) {
        boolean tiered = prefix.startOffset() < offset;
        long remoteStart = tiered ? prefix.startOffset() : -1;
        List<CheckpointRecord> completion = tiered
                ? List.of(
                        new CheckpointRecord.ResetBegun(id(), offset),
                        new CheckpointRecord.ResetDone(id()),
                        new CheckpointRecord.RemoteStart(id(), remoteStart))
                : List.of(new CheckpointRecord.ResetDone(id()));
        context.retireProducers(id());
        submit(
                "recording a reset",
                () -> checkpoints.append(List.of(new CheckpointRecord.ResetBegun(id(), tiered ? 0 : offset))));
        submit("resetting a log", () -> {
            context.awaitEviction(id());
            unwritten = null;
            ActiveSegment active = files.reset(offset);
            ProducerTable producers;
            try {
                producers = producersAt(offset, prefix.producers());
                checkpoints.append(completion);
            } catch (IOException e) {
                active.file().close();
                throw e;
            }
            Remainder remainder = new Remainder(List.of(), active, producers, offset, true, remoteStart);
            loop.execute(() -> owner.onCut(remainder, done));
        });
    }

    private ProducerTable producersAt(long offset, ByteBuffer snapshot) throws IOException {
        ProducerTable none = files.noProducers(offset);
        if (snapshot.hasRemaining()) {
            WholeFile.replace(files.disk(), files.producers(offset), snapshot.duplicate(), true);
            files.sync();
            return files.readSnapshot(offset).attach(none.files(), offset);
        }
        if (offset > 0) {
            none.markForgetful();
        }
        return none;
    }

    /** Deletes segments below the log's start, which the checkpoint must know first. Writes the snapshot if no other is left. */
    void deleteSegments(List<Segment> segments, Snapshot current) {
        long firstKept = segments.get(segments.size() - 1).endOffset();
        submit("deleting segments", () -> {
            checkpoints.write();
            if (unwritten == null && files.snapshots().stream().allMatch(offset -> offset < firstKept)) {
                unwritten = current;
            }
            writeUnwritten();
            for (Segment segment : segments) {
                // Only a snapshot keeps the producers of these segments, so it needs their space at once.
                if (unwritten == null && segment.sizeBytes() > GentleDeletion.STEP_BYTES) {
                    files.setSegmentApart(segment.baseOffset()).ifPresent(context.deletion()::add);
                } else {
                    files.deleteSegment(segment.baseOffset());
                }
            }
            writeUnwritten();
            files.sync();
        });
    }

    /** A compacted segment takes the place of the one with its base offset, and of these others. */
    void replace(ActiveSegment compacted, ByteBuffer frames, List<Long> others) {
        long base = compacted.baseOffset();
        submit("replacing compacted segments", () -> {
            files.replace(base, others);
            files.writeIndex(base, compacted.uuid(), frames.duplicate(), true, true);
            files.sync();
            loop.execute(() -> owner.onNamed(compacted));
        });
    }

    /** Ordered after the replacements: aborts below this offset are forgotten, so their records must be gone. */
    void noteCleaned(long offset) {
        submit("recording a compaction", () -> checkpoints.append(List.of(new CheckpointRecord.Cleaned(id(), offset))));
    }

    /** Notes durably how the log is flushed. */
    void noteFlush(boolean flushAsync) {
        submit("recording a flush mode", () -> {
            checkpoints.append(List.of(new CheckpointRecord.FlushNoted(id(), flushAsync)));
            loop.execute(() -> owner.onFlushNoted(flushAsync));
        });
    }

    /** Saves what a clean start relies on, then calls back. */
    void finish(ActiveSegment active, ByteBuffer frames, Snapshot snapshot, Runnable done) {
        boolean fresh = active.persistedBlocks() == 0;
        submit(
                "completing an index",
                () -> files.writeIndex(active.baseOffset(), active.uuid(), frames.duplicate(), fresh, false));
        cutSpareRoom(active);
        submit("closing a log", () -> {
            write(snapshot, false);
            loop.execute(done);
        });
    }

    /**
     * Nothing will be appended for a while: a segment that ends with its last batch is what releases before {@link SpareRoom}
     * know.
     */
    private void cutSpareRoom(ActiveSegment segment) {
        if (segment.hasSpareRoom()) {
            long base = segment.baseOffset();
            int sizeBytes = segment.sizeBytes();
            submit("removing preallocated space", () -> files.cutSpareRoom(base, sizeBytes));
        }
    }

    /**
     * Syncs journaled bytes first. The journal syncs them before it is trimmed, but the kernel may forget a write-back error of a file
     * that nobody has open.
     */
    void closeFile(ActiveSegment segment) {
        boolean journaled = segment.isJournaled();
        jobs.submitEvenIfFailed("closing a segment", () -> {
            if (!journaled || context.outcome().isFailed()) {
                segment.file().close();
            }
        });
        if (journaled) {
            jobs.submitAsync(
                    id(),
                    "syncing a segment",
                    done -> context.flushers().execute(() -> {
                        syncAndClose(segment);
                        done.run();
                    }));
        }
    }

    private void syncAndClose(ActiveSegment segment) {
        try (DiskFile file = segment.file()) {
            context.journal().sync(file::force);
        } catch (IOException failed) {
            diskFailed("syncing " + files.directory(), failed);
        }
    }

    /** From any thread. */
    void diskFailed(String what, IOException why) {
        context.outcome().onDiskFailed(what, why);
    }
}
