package io.lograft.features.tiering.partition;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/** The frame of every object that no extent names: magic, version, a protobuf message, and a CRC-32C of all that. */
final class Envelope {
    private static final long MAGIC =
            ByteBuffer.wrap("LGRFTOBJ".getBytes(UTF_8)).getLong();
    private static final int VERSION = 1;
    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

    private Envelope() {}

    static ByteBuffer wrap(MessageLite message) {
        ByteBuffer content = ByteBuffer.allocate(HEADER_BYTES + message.getSerializedSize() + Integer.BYTES);
        content.putLong(MAGIC).putInt(VERSION).put(message.toByteArray());
        return content.putInt(crc(List.of(content.duplicate().flip()))).flip();
    }

    static <T> T open(ByteBuffer content, Parser<T> parser) throws IOException {
        ByteBuffer all = content.slice();
        int end = all.limit() - Integer.BYTES;
        if (end < HEADER_BYTES || all.getLong(0) != MAGIC || all.getInt(end) != crc(List.of(all.slice(0, end)))) {
            throw new UnusableObject("the object is damaged, or was not written by Lograft");
        }
        if (all.getInt(Long.BYTES) != VERSION) {
            throw new UnusableObject("the object has format version " + all.getInt(Long.BYTES)
                    + "; use the release that wrote it, or a newer one");
        }
        return parser.parseFrom(all.slice(HEADER_BYTES, end - HEADER_BYTES));
    }

    static int crc(List<ByteBuffer> parts) {
        CRC32C crc = new CRC32C();
        parts.forEach(part -> crc.update(part.duplicate()));
        return (int) crc.getValue();
    }
}
