package io.lograft.dataplane.log.journal;

import io.lograft.base.DiskFile;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.log.checkpoint.JournalStart;
import io.lograft.dataplane.log.disk.FileFormat;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The live entries of a journal's files, by segment, without their batches. */
public final class JournalContents {
    private static final int CHUNK_BYTES = 1 << 20;

    private final JournalStart start;
    private final TreeMap<Long, List<Entry>> groups = new TreeMap<>();
    private final Map<TopicIdPartition, Map<SegmentId, List<Extent>>> partitions = new LinkedHashMap<>();

    /** Entries share these, so that a full journal of tiny batches takes less heap than its files' size. */
    private final Map<TopicIdPartition, TopicIdPartition> ids = new HashMap<>();

    private final Map<SegmentId, SegmentId> segments = new HashMap<>();

    /** A removal has neither segment nor extent. */
    private record Entry(
            TopicIdPartition id,
            @Nullable SegmentId segment,
            @Nullable Extent extent) {}

    /** A segment. The UUID tells it from another that has replaced it. */
    public record SegmentId(long baseOffset, UUID uuid) {}

    /** Bytes at {@code at} in a journal file that belong at {@code position} in a segment. */
    public record Extent(DiskFile file, long at, int length, int position) {
        public ByteBuffer read() throws IOException {
            return JournalContents.read(file, at, length);
        }
    }

    /** Reads the files, which must stay open as long as extents are read. */
    public JournalContents(List<DiskFile> files, JournalStart start) throws IOException {
        this.start = start;
        for (DiskFile file : files) {
            findGroups(file);
        }
        groups.values().forEach(entries -> entries.forEach(this::apply));
    }

    /** Each segment's extents, oldest first. */
    public Map<TopicIdPartition, Map<SegmentId, List<Extent>>> partitions() {
        return partitions;
    }

    /** Whether a group is missing before the last. That is damage, because only the last one can be torn. */
    public boolean hasGap() {
        return !groups.isEmpty() && groups.lastKey() - start.firstGroup() >= groups.size();
    }

    private void findGroups(DiskFile file) throws IOException {
        long size = file.size();
        for (long from = 0; from < size; from += CHUNK_BYTES) {
            ByteBuffer chunk = read(file, from, (int) Math.min(CHUNK_BYTES, size - from));
            for (int at = 0; at + JournalFormat.HEADER_BYTES <= chunk.limit(); at += JournalFormat.ALIGNMENT) {
                long number = chunk.getLong(at + JournalFormat.NUMBER_AT);
                int length = chunk.getInt(at + JournalFormat.LENGTH_AT);
                if (chunk.getLong(at) == FileFormat.JOURNAL_MAGIC
                        && chunk.getLong(at + JournalFormat.SALT_AT) == start.salt()
                        && number >= start.firstGroup()
                        && length >= JournalFormat.HEADER_BYTES + Integer.BYTES
                        && length <= Math.min(JournalFormat.GROUP_BYTES_MAX, size - from - at)) {
                    ByteBuffer group =
                            at + length <= chunk.limit() ? chunk.slice(at, length) : read(file, from + at, length);
                    int end = length - Integer.BYTES;
                    if (group.getInt(end) == FileFormat.crc(group, 0, end)) {
                        groups.put(number, entries(group.limit(end), file, from + at));
                    }
                }
            }
        }
    }

    private List<Entry> entries(ByteBuffer group, DiskFile file, long groupAt) {
        List<Entry> entries = new ArrayList<>(1);
        group.position(JournalFormat.HEADER_BYTES);
        while (group.hasRemaining()) {
            byte kind = group.get();
            TopicIdPartition id = ids.computeIfAbsent(
                    new TopicIdPartition(new TopicId(group.getLong(), group.getLong()), group.getInt()),
                    first -> first);
            if (kind == JournalFormat.REMOVAL) {
                entries.add(new Entry(id, null, null));
                continue;
            }
            SegmentId segment = segments.computeIfAbsent(
                    new SegmentId(group.getLong(), new UUID(group.getLong(), group.getLong())), first -> first);
            int position = group.getInt();
            int length = group.getInt();
            entries.add(new Entry(id, segment, new Extent(file, groupAt + group.position(), length, position)));
            group.position(group.position() + length);
        }
        return entries;
    }

    private void apply(Entry entry) {
        if (entry.segment() == null || entry.extent() == null) {
            partitions.remove(entry.id());
        } else {
            partitions
                    .computeIfAbsent(entry.id(), first -> new LinkedHashMap<>())
                    .computeIfAbsent(entry.segment(), first -> new ArrayList<>())
                    .add(entry.extent());
        }
    }

    private static ByteBuffer read(DiskFile file, long at, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        if (file.read(bytes, at) < length) {
            throw new EOFException(file + " ends before byte " + (at + length));
        }
        return bytes.flip();
    }
}
