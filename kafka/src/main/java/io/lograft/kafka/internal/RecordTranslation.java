package io.lograft.kafka.internal;

import com.google.protobuf.InvalidProtocolBufferException;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** Translates the records of one internal topic. */
public interface RecordTranslation {
    /** Null if Kafka has no such record. */
    @Nullable
    SimpleRecord translate(long timestampMs, byte[] key, byte @Nullable [] value) throws InvalidProtocolBufferException;
}
