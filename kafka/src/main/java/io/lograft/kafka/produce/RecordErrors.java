package io.lograft.kafka.produce;

import io.lograft.base.LograftException;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.TopicSettings;
import io.lograft.proto.batch.BatchValidator;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordScanner;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;

/** Names the records for which a batch was refused (KIP-467), so that its producer can tell them from the others. */
final class RecordErrors {
    private static final int ERRORS_MAX = 1_000;
    private static final int DECOMPRESSED_BYTES_MAX = 8 << 20;

    private RecordErrors() {}

    /** Empty if the batch as a whole is at fault, or too many of its records are. */
    static List<BatchIndexAndErrorMessage> of(RecordBatch batch, TopicImage topic, long nowMs) {
        TopicSettings settings = TopicSettings.of(topic.configs());
        LogConfig.Timestamps bounds = new LogConfig.Timestamps(
                settings.logAppendTime(),
                settings.timestampBeforeMaxMs(),
                BatchRules.hasDefaultBound(topic) ? BatchRules.DEFAULT_AFTER_MAX_MS : settings.timestampAfterMaxMs());
        List<BatchIndexAndErrorMessage> errors = new ArrayList<>();
        if (!new BatchValidator()
                .fromClient(batch.buffer(), settings.maxMessageBytes())
                .good()) {
            return errors;
        }
        try {
            new RecordScanner().scan(batch, DECOMPRESSED_BYTES_MAX, (offset, timestampMs, hasKey) -> {
                if ((settings.compact() && !hasKey) || bounds.problem(timestampMs, nowMs) != null) {
                    errors.add(new BatchIndexAndErrorMessage().setBatchIndex((int) (offset - batch.baseOffset())));
                }
                return errors.size() <= ERRORS_MAX;
            });
        } catch (LograftException malformed) {
            return List.of();
        }
        return errors.size() <= ERRORS_MAX ? errors : List.of();
    }
}
