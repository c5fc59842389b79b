package io.lograft.dataplane.log.journal;

import io.lograft.base.Disk;
import io.lograft.base.DiskFile;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.log.checkpoint.JournalStart;
import io.lograft.dataplane.log.disk.CorruptFileException;
import io.lograft.dataplane.log.segment.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Copies a journal's entries back into their segments and syncs them, before the logs are recovered. Blocks; may be repeated. */
public final class JournalReplay {
    private static final int WRITE_BYTES_MAX = 8 * JournalRequest.BYTES_MAX;

    /** Replay's buffers: a chunk of a file, a group that crosses its end, a part's extents and one write. */
    public static final int BUFFER_BYTES = 4_000_000;

    private JournalReplay() {}

    /** Replays what is readable into the logs that exist. Returns what is damaged, or null. */
    public static @Nullable String run(
            Disk disk, Path directory, JournalStart start, Map<TopicIdPartition, LogFiles> logs) throws IOException {
        List<DiskFile> files = new ArrayList<>();
        try {
            String damage = null;
            for (String name : JournalFormat.FILES) {
                try {
                    files.add(disk.openForRead(directory.resolve(name)));
                } catch (NoSuchFileException gone) {
                    damage = directory.resolve(name) + " is missing";
                }
            }
            JournalContents contents = new JournalContents(files, start);
            ByteBuffer buffer = ByteBuffer.allocate(WRITE_BYTES_MAX);
            for (int part = 0; part < contents.parts(); part++) {
                replayPart(contents, part, logs, buffer);
            }
            return damage == null && contents.hasGap()
                    ? "the journal in " + directory + " is damaged: a group before its last is not readable"
                    : damage;
        } finally {
            for (DiskFile file : files) {
                file.close();
            }
        }
    }

    private static void replayPart(
            JournalContents contents, int part, Map<TopicIdPartition, LogFiles> logs, ByteBuffer buffer)
            throws IOException {
        for (var partition : contents.part(part).entrySet()) {
            LogFiles log = logs.get(partition.getKey());
            if (log != null) {
                for (var segment : partition.getValue().entrySet()) {
                    replay(log, segment.getKey(), segment.getValue(), buffer);
                }
            }
        }
    }

    /** Joins adjacent extents into one write. */
    private static void copy(List<JournalContents.Extent> extents, DiskFile segment, ByteBuffer buffer)
            throws IOException {
        long position = extents.get(0).position();
        buffer.clear();
        for (JournalContents.Extent extent : extents) {
            if (extent.position() != position + buffer.position() || extent.length() > buffer.remaining()) {
                segment.write(buffer.flip(), position);
                buffer.clear();
                position = extent.position();
            }
            buffer.put(extent.read());
        }
        segment.write(buffer.flip(), position);
    }

    private static void replay(
            LogFiles log, JournalContents.SegmentId segment, List<JournalContents.Extent> extents, ByteBuffer buffer)
            throws IOException {
        Path path = log.log(segment.baseOffset());
        try (DiskFile file = log.disk().open(path, false)) {
            if (log.readHeader(file, path).uuid().equals(segment.uuid())) {
                copy(extents, file, buffer);
                file.force();
            }
        } catch (NoSuchFileException | CorruptFileException unusable) {
            // The segment was deleted, or else the log's recovery reports the damage.
        }
    }
}
