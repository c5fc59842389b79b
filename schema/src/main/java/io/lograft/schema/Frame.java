package io.lograft.schema;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.ParsedSchema;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.RecordType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A key or value that names its schema, in Confluent's wire format: a zero byte and the ID, or a one byte and the GUID. For
 * Protobuf, the message indexes follow. These bytes precede the payload, or are in a header.
 *
 * @param id 0 if there is a GUID
 * @param afterId the bytes that follow the ID or GUID
 * @param data the key or value, if the ID is in a header
 */
public record Frame(
        int id,
        @Nullable UUID guid,
        ByteBuffer afterId,
        @Nullable ByteBuffer data) {
    public static final String KEY_HEADER = "__key_schema_id";
    public static final String VALUE_HEADER = "__value_schema_id";

    /** Enough for a GUID and any path of message indexes. */
    public static final int PREFIX_BYTES_MAX = 128;

    /** A payload and its type. */
    public record Body(RecordType type, ByteBuffer payload) {}

    /** Throws {@link RecordMismatch} if the bytes name no schema. The buffers are not changed. */
    public static Frame of(ByteBuffer data, @Nullable ByteBuffer header) {
        ByteBuffer in = (header == null ? data : header).slice();
        ByteBuffer apart = header == null ? null : data;
        if (!isFramed(in)) {
            throw new RecordMismatch(
                    "it does not begin with a schema ID; write it with a schema registry's serializer");
        }
        return in.get() == 0
                ? new Frame(in.getInt(), null, in, apart)
                : new Frame(0, new UUID(in.getLong(), in.getLong()), in, apart);
    }

    public static boolean isFramed(ByteBuffer bytes) {
        return bytes.remaining() > Integer.BYTES
                && (bytes.get(bytes.position()) == 0
                        || (bytes.get(bytes.position()) == 1 && bytes.remaining() > 2 * Long.BYTES));
    }

    public Body body(ParsedSchema schema) {
        ByteBuffer rest = afterId.duplicate();
        List<Integer> indexes = schema.type() == SchemaType.SCHEMA_TYPE_PROTOBUF ? indexes(rest) : List.of();
        return new Body(schema.recordType(indexes), data == null ? rest : data.duplicate());
    }

    private static List<Integer> indexes(ByteBuffer rest) {
        CodedInputStream in = CodedInputStream.newInstance(rest.slice());
        try {
            int count = in.readSInt32();
            if (count < 0 || count > Limits.NESTING_MAX) {
                throw new RecordMismatch(
                        "it claims " + count + " message indexes; write it with a Protobuf serializer");
            }
            List<Integer> indexes = new ArrayList<>(count);
            while (indexes.size() < count) {
                indexes.add(in.readSInt32());
            }
            rest.position(rest.position() + in.getTotalBytesRead());
            return indexes;
        } catch (IOException truncated) {
            throw new RecordMismatch("it lacks the message indexes of a Protobuf record");
        }
    }

    /** The payload with its prefix. {@code path} is {@link RecordType#indexes}. */
    public static byte[] write(int id, List<Integer> path, byte[] payload) {
        // The first message of a file is written as an empty list.
        List<Integer> indexes = path.equals(List.of(0)) ? List.of() : path;
        byte[] prefix = new byte[PREFIX_BYTES_MAX];
        ByteBuffer.wrap(prefix).put((byte) 0).putInt(id);
        CodedOutputStream out =
                CodedOutputStream.newInstance(prefix, 1 + Integer.BYTES, prefix.length - 1 - Integer.BYTES);
        try {
            if (!path.isEmpty()) {
                out.writeSInt32NoTag(indexes.size());
            }
            for (int index : indexes) {
                out.writeSInt32NoTag(index);
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        int length = prefix.length - out.spaceLeft();
        return ByteBuffer.allocate(length + payload.length)
                .put(prefix, 0, length)
                .put(payload)
                .array();
    }

    /** For messages. */
    public String name() {
        return guid == null ? "schema ID " + id : "schema GUID " + guid;
    }
}
