package io.lograft.dataplane.log.disk;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/** What all files of a log have in common: eight bytes of magic, a version, a CRC-32C. FORMAT.md lists the layouts. */
public final class FileFormat {
    static final int VERSION = 1;

    public static final long SEGMENT_MAGIC = magic("LGRFTSEG");
    public static final long INDEX_MAGIC = magic("LGRFTIDX");
    public static final long PRODUCERS_MAGIC = magic("LGRFTPRD");
    public static final long TRANSACTIONAL_PRODUCERS_MAGIC = magic("LGRFTPTX");
    public static final long ABORTED_MAGIC = magic("LGRFTABT");
    public static final long KEYS_MAGIC = magic("LGRFTKEY");
    public static final long CHECKPOINT_MAGIC = magic("LGRFTCKP");
    public static final long STATE_MAGIC = magic("LGRFTSTA");

    public static final long INCARNATIONS_MAGIC = magic("LGRFTINC");
    public static final long JOURNAL_MAGIC = magic("LGRFTJNL");

    /** Magic and version: what every file begins with. */
    public static final int PREAMBLE_BYTES = Long.BYTES + Integer.BYTES;

    private FileFormat() {}

    public static void putPreamble(ByteBuffer target, long magic) {
        putPreamble(target, magic, VERSION);
    }

    public static void putPreamble(ByteBuffer target, long magic, int version) {
        target.putLong(magic).putInt(version);
    }

    /**
     * Checks what begins with magic and version and ends in a CRC-32C: a header, or a whole small file. The buffer's
     * position is after the version then.
     *
     * @throws LograftException {@link ErrorCode#UNSUPPORTED_VERSION} if another version wrote the file
     */
    public static void check(ByteBuffer source, long magic, Path file) throws IOException {
        check(source, magic, VERSION, file);
    }

    /** The same for a file that has versions 1 to {@code newest}; returns its version. */
    public static int check(ByteBuffer source, long magic, int newest, Path file) throws IOException {
        if (source.remaining() < PREAMBLE_BYTES) {
            throw new CorruptFileException(file, 0, "it has " + source.remaining() + " bytes, too few for its header");
        }
        long found = source.getLong();
        if (found != magic) {
            throw new CorruptFileException(
                    file, 0, "it begins with 0x" + Long.toHexString(found) + " instead of " + text(magic));
        }
        int version = source.getInt();
        if (version < VERSION || version > newest) {
            throw unknownVersion(source, version, newest, file);
        }
        checkTrailingCrc(source, file);
        return version;
    }

    /** Every version has its checksum in the same place: where it is not right, bits have changed, not the release. */
    private static IOException unknownVersion(ByteBuffer source, int version, int newest, Path file) {
        if (version < 1 || !hasTrailingCrc(source)) {
            return new CorruptFileException(file, Long.BYTES, "its version was changed to " + version);
        }
        throw new LograftException(
                ErrorCode.UNSUPPORTED_VERSION,
                file + " has format version " + version + ", this release reads " + newest
                        + "; start the release that wrote it, or a newer one");
    }

    /** Makes sure that so many bytes are left of a file whose checksum is right. */
    public static void need(ByteBuffer source, int bytes, Path file) throws IOException {
        if (source.remaining() < bytes) {
            throw new CorruptFileException(file, source.position(), "it ends before it should");
        }
    }

    /** CRC-32C of the bytes between two absolute positions. */
    public static int crc(ByteBuffer buffer, int from, int to) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.duplicate().position(from).limit(to));
        return (int) crc.getValue();
    }

    /** Appends the CRC-32C of everything before the buffer's position. */
    public static void putCrc(ByteBuffer target) {
        target.putInt(crc(target, 0, target.position()));
    }

    private static void checkTrailingCrc(ByteBuffer content, Path file) throws IOException {
        if (!hasTrailingCrc(content)) {
            throw new CorruptFileException(
                    file, Math.max(content.limit() - Integer.BYTES, 0), "its checksum does not match its content");
        }
    }

    /** Whether the last four bytes are the CRC-32C of all bytes before them. */
    private static boolean hasTrailingCrc(ByteBuffer content) {
        int end = content.limit() - Integer.BYTES;
        return end >= 0 && content.getInt(end) == crc(content, 0, end);
    }

    private static long magic(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)).getLong();
    }

    private static String text(long magic) {
        return new String(ByteBuffer.allocate(Long.BYTES).putLong(magic).array(), StandardCharsets.US_ASCII);
    }
}
