package io.lograft.dataplane.log.journal;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.log.disk.FileFormat;
import io.lograft.dataplane.log.segment.ActiveSegment;
import java.nio.ByteBuffer;
import java.util.List;

/** The layout of a journal's files: groups of entries, each group written and synced before the next. */
public final class JournalFormat {
    /** The two files, which are overwritten in turn. */
    public static final List<String> FILES = List.of("journal-0", "journal-1");

    /** Groups start at multiples of a sector, so that a torn write cannot damage the previous group. */
    static final int ALIGNMENT = 512;

    static final int SALT_AT = FileFormat.PREAMBLE_BYTES;
    static final int NUMBER_AT = SALT_AT + Long.BYTES;
    static final int LENGTH_AT = NUMBER_AT + Long.BYTES;
    static final int HEADER_BYTES = LENGTH_AT + Integer.BYTES;
    static final int GROUP_BYTES_MAX = 1 << 20;

    static final byte APPEND = 1;
    static final byte REMOVAL = 2;
    static final int REMOVAL_BYTES = 1 + TopicId.BYTES + Integer.BYTES;

    /** Without the batches. */
    static final int APPEND_BYTES = REMOVAL_BYTES + 3 * Long.BYTES + 2 * Integer.BYTES;

    private JournalFormat() {}

    static void beginGroup(ByteBuffer group, long salt, long number) {
        FileFormat.putPreamble(group.clear(), FileFormat.JOURNAL_MAGIC);
        group.putLong(salt).putLong(number).putInt(0);
    }

    /** The batches follow. */
    static void putAppend(ByteBuffer group, TopicIdPartition id, ActiveSegment segment, int position, int length) {
        putKind(group, APPEND, id)
                .putLong(segment.baseOffset())
                .putLong(segment.uuid().getMostSignificantBits())
                .putLong(segment.uuid().getLeastSignificantBits())
                .putInt(position)
                .putInt(length);
    }

    static void putRemoval(ByteBuffer group, TopicIdPartition id) {
        putKind(group, REMOVAL, id);
    }

    private static ByteBuffer putKind(ByteBuffer group, byte kind, TopicIdPartition id) {
        return group.put(kind).put(id.topicId().toBytes()).putInt(id.partition());
    }

    /** Completes the group and flips the buffer. */
    static void endGroup(ByteBuffer group) {
        group.putInt(LENGTH_AT, group.position() + Integer.BYTES);
        FileFormat.putCrc(group);
        group.flip();
    }

    static long roundUp(long position, int unit) {
        return (position + unit - 1) / unit * unit;
    }
}
