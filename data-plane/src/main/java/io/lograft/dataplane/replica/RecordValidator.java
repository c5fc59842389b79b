package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.dataplane.api.InvalidRecords;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.proto.batch.BatchCheck;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.batch.DeliveryDelay;
import io.lograft.proto.batch.Recompression;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordDecompressor;
import io.lograft.proto.batch.RecordPart;
import io.lograft.proto.batch.RecordScanner;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The leader's check of the records in a produced batch: their structure, keys on a compacted topic, and timestamps. Also
 * sets the header's largest timestamp, on which retention and lookups by time rely. One per loop.
 */
@NullMarked
final class RecordValidator {
    private static final Logger LOG = LogManager.getLogger(RecordValidator.class);

    /** What consumers and the gateway read by default. A larger batch would stop them. */
    private static final int DECOMPRESSED_BYTES_MAX = RecordDecompressor.DEFAULT_LIMIT_BYTES;

    /** Up to this size a conversion holds all records at once, which is faster, and may use a slow level. */
    private static final int CONVERTED_BYTES_MAX = 1 << 20;

    private final RecordBatch view = new RecordBatch();
    private final RecordScanner scanner = new RecordScanner();
    private final RecordPart delay = new RecordPart(0, DeliveryDelay.HEADER);
    private final List<Integer> invalidIndexes = new ArrayList<>();
    private String firstProblem = "";
    private boolean badTimestamp;
    private long largestTimestampMs;
    private long decompressedBytes;
    private boolean warned;

    /** Checks a batch whose header and CRC are valid. May change its header in place. */
    BatchCheck check(ByteBuffer batch, LogConfig config, long nowMs) {
        view.wrap(batch, batch.position());
        largestTimestampMs = Long.MIN_VALUE;
        invalidIndexes.clear();
        badTimestamp = false;
        try {
            // librdkafka compresses a whole batch as one Snappy block.
            RecordScanner used = config.maxMessageBytes() > RecordScanner.BLOCK_BYTES_MAX
                    ? new RecordScanner(config.maxMessageBytes())
                    : scanner;
            used.scan(view, DECOMPRESSED_BYTES_MAX, delay, null, (offset, timestampMs, hasKey) -> {
                checkRecord(offset, timestampMs, hasKey, config, nowMs);
                return invalidIndexes.size() <= InvalidRecords.INDEXES_MAX;
            });
            decompressedBytes = used.scannedBytes();
        } catch (LograftException refused) {
            invalidIndexes.clear();
            if (refused.code() != ErrorCode.UNSUPPORTED_COMPRESSION
                    || config.compact()
                    || config.timestamps().isBounded()) {
                return new BatchCheck(refused.code(), refused.getMessage());
            }
            // A broker that cannot load the codec still stores batches to which no topic rule applies.
            largestTimestampMs = view.maxTimestamp();
            if (!warned) {
                warned = true;
                LOG.warn("Compressed batches are stored without validation: {}", refused.getMessage());
            }
        }
        if (!invalidIndexes.isEmpty()) {
            return new BatchCheck(ErrorCode.INVALID_BATCH, firstProblem);
        }
        if (config.timestamps().logAppendTime()) {
            view.setLogAppendTime(nowMs);
        } else if (view.maxTimestamp() != largestTimestampMs) {
            view.setMaxTimestamp(largestTimestampMs);
        }
        return BatchCheck.GOOD;
    }

    /** The records for which the last {@link #check} failed; null if it passed, or the batch as a whole is at fault. */
    @Nullable
    InvalidRecords invalidRecords() {
        return invalidIndexes.isEmpty() ? null : new InvalidRecords(firstProblem, badTimestamp, invalidIndexes);
    }

    /**
     * The batch that was last checked, in the topic's {@code compression.type}: itself, or a copy.
     *
     * @throws LograftException if it cannot be converted, or becomes too large
     */
    ByteBuffer toStore(ByteBuffer batch, LogConfig config) {
        view.wrap(batch, batch.position());
        Compression target = config.compression().orElse(view.compression());
        if (target == view.compression()) {
            return batch;
        }
        ByteBuffer converted = decompressedBytes <= CONVERTED_BYTES_MAX
                ? Recompression.convert(view, target, config.compressionLevel(), CONVERTED_BYTES_MAX)
                : Recompression.convertInBlocks(view, target, config.maxMessageBytes());
        if (converted == null || converted.remaining() > config.maxMessageBytes()) {
            throw new LograftException(
                    ErrorCode.BATCH_TOO_LARGE,
                    "in the topic's compression.type the batch, whose records take " + decompressedBytes
                            + " bytes uncompressed, is larger than max.message.bytes=" + config.maxMessageBytes()
                            + "; send smaller batches, or raise the setting");
        }
        return converted;
    }

    private void checkRecord(long offset, long timestampMs, boolean hasKey, LogConfig config, long nowMs) {
        int index = (int) (offset - view.baseOffset());
        boolean keyMissing = config.compact() && !hasKey;
        String problem = keyMissing
                ? "record " + index + " of the batch has no key, and the topic is compacted (cleanup.policy): the"
                        + " last record of each key is kept; give every record a key"
                : config.timestamps().problem(timestampMs, nowMs);
        badTimestamp |= problem != null && !keyMissing;
        ByteBuffer delayMs = delay.header();
        if (problem == null && delayMs != null) {
            problem = DeliveryDelay.problem(delayMs, config.delete() ? config.retentionMs() : -1);
        }
        if (problem != null) {
            firstProblem = invalidIndexes.isEmpty() ? problem : firstProblem;
            invalidIndexes.add(index);
        }
        largestTimestampMs = Math.max(largestTimestampMs, timestampMs);
    }
}
