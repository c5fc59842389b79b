package io.lograft.client;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * What a {@link QueueWorker} works on.
 *
 * @param recordsMax the records that it holds at a time. More are faster, but wait for this worker while others may be idle.
 * @param holdMax how long it renews a record's lock. This keeps a handler that hangs from blocking the record permanently.
 */
@NullMarked
public record WorkerConfig(String queue, String topic, int recordsMax, Duration holdMax) {
    private static final int RECORDS_LIMIT = 10_000;

    /** Refuses values that are out of range with {@link ErrorCode#INVALID_CONFIG}. */
    public WorkerConfig {
        if (recordsMax < 1 || recordsMax > RECORDS_LIMIT || holdMax.isNegative()) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG,
                    "recordsMax is " + recordsMax + " and holdMax is " + holdMax + "; use 1 to " + RECORDS_LIMIT
                            + " records, and a time that is not negative");
        }
    }

    /** One record at a time, for up to five minutes. */
    public static WorkerConfig of(String queue, String topic) {
        return new WorkerConfig(queue, topic, 1, Duration.ofMinutes(5));
    }

    public WorkerConfig withRecordsMax(int records) {
        return new WorkerConfig(queue, topic, records, holdMax);
    }

    public WorkerConfig withHoldMax(Duration time) {
        return new WorkerConfig(queue, topic, recordsMax, time);
    }
}
