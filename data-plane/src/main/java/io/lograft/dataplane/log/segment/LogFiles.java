package io.lograft.dataplane.log.segment;

import io.lograft.base.Clock;
import io.lograft.base.Disk;
import io.lograft.base.DiskFile;
import io.lograft.base.NoSpaceException;
import io.lograft.base.Rng;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.log.disk.CorruptFileException;
import io.lograft.dataplane.log.disk.PartitionDirectory;
import io.lograft.dataplane.log.disk.WholeFile;
import io.lograft.dataplane.log.producer.EvictedFiles;
import io.lograft.dataplane.log.producer.ProducerSnapshot;
import io.lograft.dataplane.log.producer.ProducerTable;
import io.lograft.dataplane.log.transaction.AbortedPage;
import io.lograft.dataplane.log.transaction.AbortedTransaction;
import io.lograft.dataplane.log.transaction.TransactionIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The files of one partition, by name. Every method blocks; for the disk's I/O loop, and recovery before it runs. */
public final class LogFiles {
    /** A segment that is prepared, and perhaps written to, but not yet named. */
    public static final String NEXT = "next.log";

    public static final String LOG_SUFFIX = ".log";
    public static final String INDEX_SUFFIX = ".index";
    public static final String PRODUCERS_SUFFIX = ".producers";
    public static final String ABORTED_SUFFIX = ".aborted";

    /** Ends the name of a segment that was found damaged; kept for a look, until the partition is deleted. */
    public static final String CORRUPT_MARK = ".corrupt~";

    /** A segment that compaction is writing; dropped by recovery. */
    public static final String STAGED_SUFFIX = ".cleaned";

    /**
     * A compacted segment that takes the place of all segments whose offsets it covers, or the good part of a damaged one
     * that takes its place; recovery completes that.
     */
    public static final String REPLACING_SUFFIX = ".swap";

    private static final int OFFSET_DIGITS = 20;

    /** Producer snapshots that are kept. */
    static final int SNAPSHOTS_KEPT = 3;

    private final Disk disk;
    private final Clock clock;
    private final Rng rng;
    private final Path directory;
    private final TopicIdPartition id;

    public LogFiles(Disk disk, Clock clock, Rng rng, Path directory, TopicIdPartition id) {
        this.disk = disk;
        this.clock = clock;
        this.rng = rng;
        this.directory = directory;
        this.id = id;
    }

    public Disk disk() {
        return disk;
    }

    public Path directory() {
        return directory;
    }

    /** The directory's name within the data directory. */
    public String directoryName() {
        return directory.getFileName().toString();
    }

    public TopicIdPartition id() {
        return id;
    }

    public Path log(long baseOffset) {
        return directory.resolve(name(baseOffset, LOG_SUFFIX));
    }

    public Path index(long baseOffset) {
        return directory.resolve(name(baseOffset, INDEX_SUFFIX));
    }

    public Path producers(long offset) {
        return directory.resolve(name(offset, PRODUCERS_SUFFIX));
    }

    public Path next() {
        return directory.resolve(NEXT);
    }

    public boolean hasDirectory() throws IOException {
        return disk.isDirectory(directory);
    }

    /** Makes the directory, durably; also where an attempt before came no further than to make it. */
    public void createDirectory() throws IOException {
        if (hasDirectory()) {
            disk.syncDirectory(directory.getParent());
        } else {
            disk.createDirectories(directory);
        }
    }

    public void sync() throws IOException {
        disk.syncDirectory(directory);
    }

    /** Names of all files. */
    public List<String> names() throws IOException {
        return disk.list(directory);
    }

    /** Base offsets of the segments, ascending. */
    public List<Long> segments() throws IOException {
        return offsets(names(), LOG_SUFFIX);
    }

    /** Those among these names. */
    public static List<Long> segments(List<String> names) {
        return offsets(names, LOG_SUFFIX);
    }

    /** Offsets of the producer snapshots, ascending. */
    public List<Long> snapshots() throws IOException {
        return snapshots(names());
    }

    /** Those among these names. */
    public static List<Long> snapshots(List<String> names) {
        return offsets(names, PRODUCERS_SUFFIX);
    }

    /** Makes an empty segment with a durable header; its name is durable after {@link #sync}. */
    public ActiveSegment createSegment(long baseOffset) throws IOException {
        return create(log(baseOffset), baseOffset, true);
    }

    /** As {@link #createSegment}, but the caller must sync the file before it is used. */
    public ActiveSegment createUnsyncedSegment(long baseOffset) throws IOException {
        return create(log(baseOffset), baseOffset, false);
    }

    /**
     * Makes the segment that will follow the active one; durable at once, named later.
     *
     * @throws CorruptFileException if one that was written to has not got its name
     */
    public ActiveSegment createNext() throws IOException {
        refuseIfWritten(next());
        return withDurableName(create(next(), -1, true));
    }

    private ActiveSegment withDurableName(ActiveSegment created) throws IOException {
        try {
            sync();
            return created;
        } catch (IOException e) {
            created.file().close();
            throw e;
        }
    }

    private void refuseIfWritten(Path path) throws IOException {
        if (!disk.exists(path)) {
            return;
        }
        try (DiskFile file = disk.openForRead(path)) {
            if (file.size() > SegmentHeader.BYTES) {
                throw new CorruptFileException(path, file.size(), "it has batches and was never given its name");
            }
        }
    }

    /**
     * Gives the prepared segment its name; harmless when repeated, also when the one after it has been prepared since.
     * Durable after {@link #sync}.
     */
    public void nameNext(long baseOffset) throws IOException {
        if (!disk.exists(log(baseOffset)) && disk.exists(next())) {
            disk.rename(next(), log(baseOffset));
        }
    }

    /** Opens an existing segment for appends; the index is the caller's to set. */
    public ActiveSegment openSegment(long baseOffset, SegmentIndex index) throws IOException {
        Path path = log(baseOffset);
        DiskFile file = disk.open(path, false);
        try {
            SegmentHeader header = readHeader(file, path);
            return new ActiveSegment(file, header.uuid(), header.createdMs(), baseOffset, index, true);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    public SegmentHeader readHeader(DiskFile file, Path path) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(SegmentHeader.BYTES);
        WholeFile.readFully(file, header, 0, path);
        return SegmentHeader.decode(header.flip(), id, path);
    }

    /** Appends frames to a segment's index, after a new header if {@code fresh}. */
    public void writeIndex(long baseOffset, UUID segment, ByteBuffer frames, boolean fresh, boolean force)
            throws IOException {
        Path path = index(baseOffset);
        if (fresh) {
            disk.delete(path);
        } else if (!disk.exists(path)) {
            return;
        }
        try (DiskFile file = disk.open(path, fresh)) {
            ByteBuffer[] parts = fresh
                    ? new ByteBuffer[] {IndexFile.encodeHeader(segment, baseOffset), frames}
                    : new ByteBuffer[] {frames};
            file.append(parts, parts.length);
            if (force) {
                file.force();
            }
        } catch (NoSpaceException full) {
            disk.delete(path);
        }
    }

    /** Cuts a segment to its last batch, if the disk has room for that: readers bear what is left. */
    public void cutSpareRoom(long baseOffset, int sizeBytes) throws IOException {
        try (DiskFile file = disk.open(log(baseOffset), false)) {
            file.truncate(sizeBytes);
        } catch (NoSpaceException full) {
            return;
        } catch (NoSuchFileException gone) {
            throw new CorruptFileException(log(baseOffset), 0, "the file is missing");
        }
    }

    /** Returns false if the disk is full. An unsynced snapshot never replaces another. */
    public boolean writeSnapshot(long offset, ByteBuffer content, EvictedFiles evicted, boolean force)
            throws IOException {
        if (!force && disk.exists(producers(offset))) {
            return true;
        }
        try {
            evicted.sync();
            WholeFile.replace(disk, producers(offset), content, force);
            return true;
        } catch (NoSpaceException full) {
            return false;
        }
    }

    /**
     * Keeps the newest few snapshots, and those at the start of the segments from the one with the high watermark. Once earlier segments are deleted,
     * nothing else has their producers.
     */
    public void trimSnapshots(long highWatermark) throws IOException {
        List<String> names = names();
        List<Long> snapshots = snapshots(names);
        List<Long> segments = segments(names);
        long reachable = segments.stream().filter(base -> base <= highWatermark).reduce(0L, Math::max);
        for (long offset : snapshots.subList(0, Math.max(0, snapshots.size() - SNAPSHOTS_KEPT))) {
            if (offset < reachable || !segments.contains(offset)) {
                disk.delete(producers(offset));
            }
        }
    }

    /** Does nothing on a full disk: the page can be rebuilt. */
    public void writeAborted(TransactionIndex.Sealed sealed) throws IOException {
        try {
            WholeFile.replace(
                    disk, aborted(sealed.page().lastMarker()), sealed.page().encode(sealed.entries()));
        } catch (NoSpaceException full) {
            return;
        }
    }

    public List<AbortedTransaction> readAborted(AbortedPage page) throws IOException {
        Path path = aborted(page.lastMarker());
        return page.decode(WholeFile.read(disk, path, AbortedPage.FILE_BYTES_MAX), path);
    }

    public void deleteAbortedBelow(long offset) throws IOException {
        for (long lastMarker : offsets(names(), ABORTED_SUFFIX)) {
            if (lastMarker < offset) {
                disk.delete(aborted(lastMarker));
            }
        }
    }

    private Path aborted(long lastMarker) {
        return directory.resolve(name(lastMarker, ABORTED_SUFFIX));
    }

    /** The producer state of a log that is empty at this offset. Does not block. */
    public ProducerTable noProducers(long offset) {
        return new ProducerTable().attach(new EvictedFiles(disk, directory), offset);
    }

    public ProducerTable readSnapshot(long offset) throws IOException {
        Path path = producers(offset);
        return ProducerSnapshot.decode(WholeFile.read(disk, path, ProducerSnapshot.MAX_BYTES), offset, path);
    }

    /** Deletes the snapshots that were taken above this end of the log. */
    /** Whether there were any. */
    public boolean deleteSnapshotsAbove(long endOffset) throws IOException {
        boolean any = false;
        for (long offset : snapshots()) {
            if (offset > endOffset) {
                disk.delete(producers(offset));
                any = true;
            }
        }
        return any;
    }

    /** Drops everything and makes an empty segment at this offset; harmless when repeated after a failure. */
    public ActiveSegment reset(long offset) throws IOException {
        for (long base : replacements()) {
            disk.delete(replacing(base));
        }
        List<Long> segments = segments();
        for (int i = segments.size() - 1; i >= 0; i--) {
            deleteSegment(segments.get(i));
        }
        disk.delete(next());
        deleteSnapshotsAbove(-1);
        deleteAbortedBelow(Long.MAX_VALUE);
        EvictedFiles.deleteAll(disk, directory, names());
        sync();
        return withDurableName(createSegment(offset));
    }

    /** Deletes a segment and its index. */
    public void deleteSegment(long baseOffset) throws IOException {
        disk.delete(index(baseOffset));
        disk.delete(log(baseOffset));
    }

    /**
     * Moves a segment to a directory of its own, for {@code GentleDeletion}, and drops its index; the directory's name, none
     * if the segment has gone already.
     */
    public Optional<String> setSegmentApart(long baseOffset) throws IOException {
        disk.delete(index(baseOffset));
        if (!disk.exists(log(baseOffset))) {
            return Optional.empty();
        }
        String apart = "segment-" + id.partition() + "." + id.topicId() + "-" + baseOffset
                + PartitionDirectory.DELETED_MARK + clock.wallMs();
        try {
            disk.createDirectories(directory.resolveSibling(apart));
            disk.rename(log(baseOffset), directory.resolveSibling(apart).resolve(name(baseOffset, LOG_SUFFIX)));
            return Optional.of(apart);
        } catch (NoSpaceException full) {
            // A full disk has no room for a directory either, and needs the segment's.
            disk.delete(log(baseOffset));
            return Optional.empty();
        }
    }

    /** Renames a damaged segment out of the way, and drops its index. */
    public void setSegmentAside(long baseOffset) throws IOException {
        disk.delete(index(baseOffset));
        disk.rename(log(baseOffset), directory.resolve(name(baseOffset, LOG_SUFFIX) + CORRUPT_MARK + clock.wallMs()));
    }

    /** Gives up what was kept for a look. */
    public void deleteAside() throws IOException {
        for (String name : names()) {
            if (name.contains(CORRUPT_MARK)) {
                disk.delete(directory.resolve(name));
            }
        }
    }

    /** The header of a new segment of this partition. */
    public SegmentHeader newHeader() {
        return new SegmentHeader(new UUID(rng.nextLong(), rng.nextLong()), id, clock.wallMs());
    }

    /** Begins a segment that compaction writes. */
    public DiskFile createStaged(long baseOffset, SegmentHeader header) throws IOException {
        Path path = staged(baseOffset);
        disk.delete(path);
        DiskFile file = disk.open(path, true);
        try {
            file.append(new ByteBuffer[] {header.encode()}, 1);
            return file;
        } catch (IOException e) {
            file.close();
            disk.delete(path);
            throw e;
        }
    }

    public void dropStaged(long baseOffset) throws IOException {
        disk.delete(staged(baseOffset));
    }

    private Path staged(long baseOffset) {
        return directory.resolve(name(baseOffset, STAGED_SUFFIX));
    }

    public Path replacing(long baseOffset) {
        return directory.resolve(name(baseOffset, REPLACING_SUFFIX));
    }

    /** Base offsets of the compacted segments that were taking the place of others, ascending. */
    public List<Long> replacements() throws IOException {
        return offsets(names(), REPLACING_SUFFIX);
    }

    /**
     * The staged segment takes the place of the one with the same base offset and of these others; FORMAT.md gives the
     * order. Harmless when repeated. Durable after {@link #sync}.
     */
    public void replace(long baseOffset, List<Long> others) throws IOException {
        if (disk.exists(staged(baseOffset))) {
            disk.rename(staged(baseOffset), replacing(baseOffset));
        }
        sync();
        completeReplacement(baseOffset, others);
    }

    /** Goes on where {@link #replace} had been when the process ended. */
    public void completeReplacement(long baseOffset, List<Long> others) throws IOException {
        if (!disk.exists(replacing(baseOffset))) {
            return;
        }
        for (long other : others) {
            deleteSegment(other);
        }
        disk.delete(index(baseOffset));
        sync();
        disk.rename(replacing(baseOffset), log(baseOffset));
    }

    /** Keeps a compacted segment that was found damaged, for a look. */
    public void setReplacementAside(long baseOffset) throws IOException {
        String aside = name(baseOffset, REPLACING_SUFFIX) + CORRUPT_MARK + clock.wallMs();
        disk.rename(replacing(baseOffset), directory.resolve(aside));
    }

    private ActiveSegment create(Path path, long baseOffset, boolean sync) throws IOException {
        disk.delete(path);
        SegmentHeader header = newHeader();
        DiskFile file = disk.open(path, true);
        try {
            file.append(new ByteBuffer[] {header.encode()}, 1);
            if (sync) {
                file.force();
            }
            SegmentIndex index = new SegmentIndex(Math.max(baseOffset, 0));
            return new ActiveSegment(file, header.uuid(), header.createdMs(), baseOffset, index, baseOffset >= 0);
        } catch (IOException e) {
            file.close();
            disk.delete(path);
            throw e;
        }
    }

    private static List<Long> offsets(List<String> names, String suffix) {
        List<Long> offsets = new ArrayList<>();
        for (String entry : names) {
            long offset = entry.endsWith(suffix) ? offsetOf(entry.substring(0, entry.length() - suffix.length())) : -1;
            if (offset >= 0) {
                offsets.add(offset);
            }
        }
        return offsets;
    }

    public static long offsetOf(String digits) {
        if (digits.length() != OFFSET_DIGITS || !digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return -1;
        }
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException tooLarge) {
            return -1;
        }
    }

    public static String name(long offset, String suffix) {
        String digits = Long.toString(offset);
        return "0".repeat(OFFSET_DIGITS - digits.length()) + digits + suffix;
    }
}
