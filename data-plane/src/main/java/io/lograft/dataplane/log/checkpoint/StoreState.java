package io.lograft.dataplane.log.checkpoint;

import io.lograft.base.Disk;
import io.lograft.dataplane.log.disk.CorruptFileException;
import io.lograft.dataplane.log.disk.FileFormat;
import io.lograft.dataplane.log.disk.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * How the last run on a data directory ended, or that it did not end: the running-marker.
 *
 * @param phase see there
 * @param bootId of the operating system's run in which this was written; empty if not known
 * @param checkpointSequence with {@link Phase#CLEAN}: number of the checkpoint's last group; a clean end that does not
 *     match the checkpoint counts as none
 * @param detail with {@link Phase#FAILED}: why
 * @param journal null unless the journal may hold data that segments lack
 */
public record StoreState(Phase phase, String bootId, long checkpointSequence, String detail, JournalStart journal) {
    public static final String FILE = "store.state";

    /** From feature level 9, exists while the journal is on, so that it can be replayed if {@link #FILE} is damaged. */
    public static final String COPY_FILE = "journal.state";

    /** With a journal. Releases that cannot replay one refuse this version. */
    private static final int JOURNAL_VERSION = 2;

    private static final int MAX_BYTES = 64 << 10;
    private static final int MAX_TEXT_BYTES = 8 << 10;

    /** How things stand. */
    public enum Phase {
        /** A process uses the directory, or did and ended without closing it. */
        RUNNING,
        /** Everything was flushed and noted. */
        CLEAN,
        /** A write or a sync failed: what this disk holds must not be relied on. */
        FAILED
    }

    /** Without a journal. */
    public StoreState(Phase phase, String bootId, long checkpointSequence, String detail) {
        this(phase, bootId, checkpointSequence, detail, null);
    }

    public void write(Disk disk, Path directory) throws IOException {
        // The copy must never name entries that are obsolete: replaying them could undo a truncation.
        if (journal == null) {
            disk.delete(directory.resolve(COPY_FILE));
        }
        WholeFile.replace(disk, directory.resolve(FILE), encode());
        disk.syncDirectory(directory);
    }

    /** Durable with the directory's next sync. Once there is a copy, it must precede each {@link #write} of a new journal start. */
    public void writeCopy(Disk disk, Path directory) throws IOException {
        WholeFile.replace(disk, directory.resolve(COPY_FILE), encode());
    }

    /** Null if the directory has none: it is new. */
    public static StoreState read(Disk disk, Path directory) throws IOException {
        Path path = directory.resolve(FILE);
        return disk.exists(path) ? decode(WholeFile.read(disk, path, MAX_BYTES), path) : null;
    }

    /** The journal's start according to the copy; null if there is no readable one. */
    public static JournalStart readJournalCopy(Disk disk, Path directory) throws IOException {
        Path path = directory.resolve(COPY_FILE);
        try {
            return disk.exists(path)
                    ? decode(WholeFile.read(disk, path, MAX_BYTES), path).journal()
                    : null;
        } catch (CorruptFileException damaged) {
            return null;
        }
    }

    private ByteBuffer encode() {
        byte[] boot = text(bootId);
        byte[] why = text(detail);
        ByteBuffer target = ByteBuffer.allocate(FileFormat.PREAMBLE_BYTES
                + 1
                + Long.BYTES
                + 2 * Short.BYTES
                + boot.length
                + why.length
                + (journal == null ? 0 : JournalStart.BYTES)
                + Integer.BYTES);
        FileFormat.putPreamble(target, FileFormat.STATE_MAGIC, journal == null ? 1 : JOURNAL_VERSION);
        target.put((byte) phase.ordinal()).putLong(checkpointSequence);
        target.putShort((short) boot.length)
                .put(boot)
                .putShort((short) why.length)
                .put(why);
        if (journal != null) {
            target.putLong(journal.salt()).putLong(journal.firstGroup());
        }
        FileFormat.putCrc(target);
        return target.flip();
    }

    public static StoreState decode(ByteBuffer source, Path path) throws IOException {
        int version = FileFormat.check(source, FileFormat.STATE_MAGIC, JOURNAL_VERSION, path);
        FileFormat.need(source, 1 + Long.BYTES, path);
        int phase = source.get();
        if (phase < 0 || phase >= Phase.values().length) {
            throw new CorruptFileException(path, FileFormat.PREAMBLE_BYTES, "it names phase " + phase);
        }
        long sequence = source.getLong();
        String boot = text(source, path);
        String detail = text(source, path);
        JournalStart journal = null;
        if (version == JOURNAL_VERSION) {
            FileFormat.need(source, JournalStart.BYTES, path);
            journal = new JournalStart(source.getLong(), source.getLong());
        }
        return new StoreState(Phase.values()[phase], boot, sequence, detail, journal);
    }

    private static byte[] text(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return bytes.length <= MAX_TEXT_BYTES ? bytes : java.util.Arrays.copyOf(bytes, MAX_TEXT_BYTES);
    }

    private static String text(ByteBuffer source, Path path) throws IOException {
        FileFormat.need(source, Short.BYTES, path);
        int length = source.getShort();
        if (length < 0 || length > source.remaining()) {
            throw new CorruptFileException(path, source.position(), "a text has " + length + " bytes");
        }
        byte[] bytes = new byte[length];
        source.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
