package io.lograft.kafka.produce;

import io.lograft.base.LograftException;
import io.lograft.dataplane.api.InvalidRecords;
import io.lograft.kafka.request.TopicRef;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.BatchValidator;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordScanner;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** What Kafka demands of a produced batch beyond the data plane's checks, or reports with another error code. */
final class BatchRules {
    private static final String AFTER_MAX = "message.timestamp.after.max.ms";
    private static final int SCANNED_BYTES_MAX = 8 << 20;
    private static final long DEFAULT_AFTER_MAX_MS = 3_600_000;
    private static final int FIRST_ZSTD_VERSION = 7;

    record Violation(Errors error, String message) {}

    private BatchRules() {}

    static @Nullable Violation check(ByteBuffer bytes, TopicImage topic, short version, long nowMs) {
        if (TopicRef.isInternal(topic.name())) {
            return new Violation(
                    Errors.INVALID_TOPIC_EXCEPTION, "topic '" + topic.name() + "' is internal; choose another topic");
        }
        if (bytes.remaining() < BatchLayout.RECORDS
                || RecordBatch.sizeAt(bytes, 0) != bytes.remaining()
                || bytes.get(BatchLayout.MAGIC) != BatchLayout.MAGIC_V2) {
            return new Violation(
                    Errors.INVALID_RECORD,
                    "the " + bytes.remaining()
                            + " bytes are not exactly one record batch; send one batch in format v2 per partition");
        }
        RecordBatch batch = RecordBatch.of(bytes);
        if (batch.compression() == Compression.ZSTD && version < FIRST_ZSTD_VERSION) {
            return new Violation(
                    Errors.UNSUPPORTED_COMPRESSION_TYPE,
                    "Produce version " + version + " cannot carry zstd; upgrade the client");
        }
        if (batch.baseOffset() != 0) {
            return new Violation(
                    Errors.INVALID_RECORD,
                    "the batch has base offset " + batch.baseOffset() + "; a producer must send 0");
        }
        if (batch.maxTimestamp() > nowMs + DEFAULT_AFTER_MAX_MS && hasDefaultBound(topic) && batch.crcMatches()) {
            return new Violation(
                    Errors.INVALID_TIMESTAMP,
                    "a record's timestamp " + batch.maxTimestamp() + " is more than an hour after the broker's time "
                            + nowMs + "; check the producer's clock, or set " + AFTER_MAX + " on the topic");
        }
        return null;
    }

    /** The indexes of the records beyond the default timestamp bound; empty if the batch is malformed, or there are too many. */
    static List<Integer> futureRecords(RecordBatch batch, long nowMs) {
        if (!new BatchValidator().fromClient(batch.buffer(), SCANNED_BYTES_MAX).good()) {
            return List.of();
        }
        List<Integer> indexes = new ArrayList<>();
        try {
            new RecordScanner().scan(batch, SCANNED_BYTES_MAX, (offset, timestampMs, hasKey) -> {
                if (timestampMs > nowMs + DEFAULT_AFTER_MAX_MS) {
                    indexes.add((int) (offset - batch.baseOffset()));
                }
                return indexes.size() <= InvalidRecords.INDEXES_MAX;
            });
        } catch (LograftException malformed) {
            return List.of();
        }
        return indexes.size() <= InvalidRecords.INDEXES_MAX ? indexes : List.of();
    }

    /** Kafka 4's default applies to Kafka producers only: gRPC producers have never had a bound. */
    private static boolean hasDefaultBound(TopicImage topic) {
        return !topic.configs().containsKey(AFTER_MAX)
                && !"LogAppendTime".equals(topic.configs().get("message.timestamp.type"));
    }
}
