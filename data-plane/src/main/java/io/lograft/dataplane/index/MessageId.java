package io.lograft.dataplane.index;

import io.lograft.proto.batch.RecordCursor;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.CRC32C;

/** A message ID, as the first 96 bits of its SHA-256 digest. */
public record MessageId(long high, int low) {
    /**
     * The record that has an ID.
     *
     * @param checksum of its key and value
     */
    public record Holder(long offset, int checksum) {}

    /** Reads the records of stamped batches. Not thread-safe. */
    public static final class Reader {
        private final MessageDigest digest;
        private final CRC32C crc = new CRC32C();

        public Reader() {
            try {
                digest = MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException impossible) {
                throw new IllegalStateException("every JDK has SHA-256", impossible);
            }
        }

        public MessageId id(RecordCursor record) {
            digest.update(record.lastHeaderValue());
            ByteBuffer bits = ByteBuffer.wrap(digest.digest());
            return new MessageId(bits.getLong(), bits.getInt());
        }

        public int checksum(RecordCursor record) {
            return record.keyAndValueChecksum(crc);
        }
    }
}
