package io.lograft.schema.model;

import java.nio.ByteBuffer;
import java.util.List;

/** Reads and writes payloads, which are records without their schema ID. Methods throw {@link RecordMismatch}. Thread-safe. */
public interface RecordType {
    /** The full name of the Avro type or Protobuf message, or the title of the JSON Schema. */
    String name();

    /** The path of a Protobuf message in its file; empty for other languages. */
    default List<Integer> indexes() {
        return List.of();
    }

    /** Checks the remaining bytes, in a time that is proportional to their number. The buffer must have an array. */
    default void validate(ByteBuffer payload) {
        validate(payload, Steps.UNINTERRUPTED);
    }

    /** A check that takes more than one pass over the bytes runs the checkpoint often, which may throw to stop it. */
    void validate(ByteBuffer payload, Runnable checkpoint);

    /** One line of JSON. The buffer must have an array. */
    String toJson(ByteBuffer payload);

    byte[] fromJson(String json);

    DataType dataType();
}
