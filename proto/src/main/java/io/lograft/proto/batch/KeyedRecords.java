package io.lograft.proto.batch;

import java.security.MessageDigest;
import org.jspecify.annotations.NullMarked;

/** What compaction reads of the records of a batch, in this order for each record. */
@NullMarked
public interface KeyedRecords {
    /** Moves to the next record; false after the last. */
    boolean next();

    long offset();

    /** Bytes of the key, -1 if it is null. */
    int keyLength();

    /** Adds the key's bytes to a digest, at most once; the record must have a key. */
    void digestKey(MessageDigest digest);

    /** Bytes of the value, -1 if it is null. */
    int valueLength();
}
