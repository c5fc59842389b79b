package io.lograft.schema.model;

import io.lograft.proto.v1.SchemaType;
import java.util.List;

/** A schema with its references resolved. Thread-safe. */
public interface ParsedSchema {
    SchemaType type();

    /** The text that a registry stores. */
    String text();

    /** Equal for texts that differ only in layout, comments, the order of options, or how they qualify names. */
    String normalized();

    /** Why this schema cannot read all records of another of the same type; empty if it can. */
    List<Incompatibility> problemsReading(ParsedSchema writer, Steps steps);

    /** At least the memory that it keeps, also once it has checked records. */
    long heapBytes();

    /** The type of a record with these message indexes, which only Protobuf has. Throws {@link RecordMismatch}. */
    RecordType recordType(List<Integer> indexes);

    /** Throws for mistakes that are refused in a new schema, but tolerated in one that has been in use. */
    default void checkNew() {}

    /** Throws for those of them that keep it from being applied to some records. */
    default void checkEnforceable() {}
}
