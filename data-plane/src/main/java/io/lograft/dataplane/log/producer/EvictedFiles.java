package io.lograft.dataplane.log.producer;

import io.lograft.base.Disk;
import io.lograft.base.DiskFile;
import io.lograft.base.NoSpaceException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.NullMarked;

/**
 * The evicted producer state of one log, in a file per hour. A snapshot and the records written before it hold the whole state at its
 * offset. So the files are synced before each snapshot, and recovery drops the later records and evicts again as it replays.
 * Thread-safe, with one writer at a time.
 */
@NullMarked
public final class EvictedFiles {
    public static final String SUFFIX = ".evicted";

    /** Exists in a data directory from feature level 9. An older release would truncate a log and leave its files stale. */
    public static final String ENABLED_FILE = "evicted.enabled";

    private static final long HOUR_MS = 3_600_000;

    private final Disk disk;
    private final Path directory;

    /** By the end of each file's hour, an offset that none of its batches is below. */
    private final NavigableMap<Long, Long> firstOffsets = new ConcurrentSkipListMap<>();

    private final Set<Long> unsynced = new ConcurrentSkipListSet<>();

    /** When upkeep first saw each file, by the monotonic clock. It bounds the files of a wall clock that was far ahead. */
    private final Map<Long, Long> seenMs = new HashMap<>();

    /** The lowest name that a file may have to take more records. */
    private volatile long openFromMs;

    /** Encoded entries. None has a batch below {@code firstOffset}, or wrote after {@code newestMs}. */
    record Chunk(ByteBuffer records, long firstOffset, long newestMs) {
        static Chunk of(List<ProducerEntry> entries, long logEndOffset, long newestMs) {
            long firstOffset = entries.stream()
                    .filter(entry -> entry.batches() > 0)
                    .mapToLong(entry -> entry.offset(0))
                    .reduce(logEndOffset, Math::min);
            return new Chunk(EvictedRecords.encode(entries, logEndOffset), firstOffset, newestMs);
        }
    }

    /** For a log that has no files. */
    public EvictedFiles(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    public static void enable(Disk disk, Path dataDirectory) throws IOException {
        if (!disk.exists(dataDirectory.resolve(ENABLED_FILE))) {
            disk.open(dataDirectory.resolve(ENABLED_FILE), true).close();
            disk.syncDirectory(dataDirectory);
        }
    }

    /** Opens the files among {@code names} as they were when the log ended at this offset. */
    public static EvictedFiles recover(Disk disk, Path directory, List<String> names, long offset) throws IOException {
        EvictedFiles files = new EvictedFiles(disk, directory);
        for (long hourEndMs : hours(names)) {
            try (DiskFile file = disk.open(path(directory, hourEndMs), false)) {
                long valid = EvictedRecords.bytesUpTo(file, offset);
                if (valid < file.size()) {
                    file.truncate(valid);
                    file.force();
                }
            }
            files.firstOffsets.put(hourEndMs, 0L);
        }
        return files;
    }

    /** Makes what has been appended durable. For one thread at a time. */
    public void sync() throws IOException {
        for (long hourEndMs : List.copyOf(unsynced)) {
            unsynced.remove(hourEndMs);
            try (DiskFile file = disk.open(path(directory, hourEndMs), false)) {
                file.force();
                disk.syncDirectory(directory);
            } catch (NoSuchFileException expired) {
                // Nothing of it needs to be durable.
            } catch (IOException failed) {
                unsynced.add(hourEndMs);
                throw failed;
            }
        }
    }

    public static void deleteAll(Disk disk, Path directory, List<String> names) throws IOException {
        for (long hourEndMs : hours(names)) {
            disk.delete(path(directory, hourEndMs));
        }
    }

    private static List<Long> hours(List<String> names) {
        return names.stream()
                .filter(name -> name.endsWith(SUFFIX))
                .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                .filter(digits -> digits.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .toList();
    }

    private static Path path(Path directory, long hourEndMs) {
        return directory.resolve(hourEndMs + SUFFIX);
    }

    /** Stores entries that are about to be evicted, if the feature level allows it. Does not sync. */
    void append(Chunk chunk) throws IOException {
        if (!disk.exists(directory.resolveSibling(ENABLED_FILE))) {
            return;
        }
        long earliestMs = Math.max((chunk.newestMs() / HOUR_MS + 1) * HOUR_MS, openFromMs);
        long hourEndMs = firstOffsets.keySet().stream().reduce(earliestMs, Math::max);
        try (DiskFile file = disk.open(path(directory, hourEndMs), true)) {
            firstOffsets.merge(hourEndMs, chunk.firstOffset(), Math::min);
            write(file, chunk.records());
            unsynced.add(hourEndMs);
        } catch (NoSuchFileException directoryGone) {
            // The log is lost with its directory, and its next recovery starts without any state.
            return;
        }
    }

    private static void write(DiskFile file, ByteBuffer records) throws IOException {
        long end = EvictedRecords.wholeBytes(file);
        try {
            file.write(records, end);
        } catch (NoSpaceException full) {
            file.truncate(end);
            throw full;
        }
    }

    /** No stored batch is below this offset. */
    long firstOffset() {
        return firstOffsets.values().stream().reduce(Long.MAX_VALUE, Math::min);
    }

    /** Forgets the files that have expired by either clock, and returns them for deletion. For the log's loop. */
    public List<Path> expire(long wallMs, long monotonicMs, long expirationMs) {
        List<Long> expired = new ArrayList<>();
        for (long hourEndMs : firstOffsets.keySet()) {
            long ageMs = monotonicMs - seenMs.computeIfAbsent(hourEndMs, first -> monotonicMs);
            if (ageMs >= HOUR_MS) {
                openFromMs = Math.max(openFromMs, hourEndMs + 1);
            }
            if (hourEndMs <= wallMs - expirationMs || ageMs - 2 * HOUR_MS >= expirationMs) {
                expired.add(hourEndMs);
            }
        }
        expired.forEach(firstOffsets::remove);
        expired.forEach(seenMs::remove);
        return paths(expired);
    }

    EvictedScan scan(long producerId) {
        return new EvictedScan(disk, paths(firstOffsets.keySet()), producerId);
    }

    private List<Path> paths(Collection<Long> hours) {
        return hours.stream().map(hourEndMs -> path(directory, hourEndMs)).toList();
    }
}
