package io.lograft.gateway;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.core.TopicView;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.metadata.op.TopicSettings;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchSizes;
import io.lograft.proto.batch.DeliveryDelay;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.PublishRecord;
import java.nio.ByteBuffer;

/** What is checked of a record before anything of its request is written. Pure. */
final class RecordRules {
    private static final String MAX_MESSAGE_BYTES = "max.message.bytes";

    private static final int MAX_MESSAGE_BYTES_DEFAULT = BatchSizes.BYTES_DEFAULT;

    private RecordRules() {}

    /** Largest batch that the topic takes. */
    static int batchBytesMax(TopicView topic) {
        String configured = topic.configs().get(MAX_MESSAGE_BYTES);
        try {
            return configured == null ? MAX_MESSAGE_BYTES_DEFAULT : Integer.parseInt(configured);
        } catch (NumberFormatException notANumber) {
            return MAX_MESSAGE_BYTES_DEFAULT;
        }
    }

    /** Why the record cannot be written; null if it can. */
    static LograftException problem(PublishRecord record, OutgoingRecord outgoing, TopicView topic) {
        if (record.getHeadersCount() > GatewayLimits.HEADERS_MAX) {
            return refused("the record has " + record.getHeadersCount() + " headers, at most "
                    + GatewayLimits.HEADERS_MAX + " are allowed; send fewer");
        }
        if (record.hasTimestampMs() && record.getTimestampMs() < 0) {
            return refused("the record's timestamp_ms is " + record.getTimestampMs()
                    + "; it must be 0 or more, or absent for the present time");
        }
        int partitions = topic.partitions().size();
        if (record.hasPartition() && (record.getPartition() < 0 || record.getPartition() >= partitions)) {
            return unknownPartition(topic, record.getPartition());
        }
        long bytes = BatchBuilder.upperBoundBytes(outgoing.key(), outgoing.value(), outgoing.headers());
        if (bytes > batchBytesMax(topic)) {
            return new LograftException(
                    ErrorCode.BATCH_TOO_LARGE,
                    "the record is " + bytes + " bytes, max.message.bytes of topic '" + topic.name() + "' allows "
                            + batchBytesMax(topic) + "; send a smaller one, or raise that setting");
        }
        return null;
    }

    /**
     * Why the leader would refuse any batch with this record; null if it would not. Records of several callers share a batch,
     * and one caller's mistake must not fail the others.
     */
    static LograftException topicRuleProblem(OutgoingRecord record, TopicSettings settings, long nowMs) {
        String problem = settings.compact() && record.key() == null
                ? "the record has no key, and the topic is compacted (cleanup.policy); give every record a key"
                : new LogConfig.Timestamps(
                                settings.logAppendTime(),
                                settings.timestampBeforeMaxMs(),
                                settings.timestampAfterMaxMs())
                        .problem(record.timestampMs(), nowMs);
        if (problem == null) {
            problem = delayProblem(record, settings.delete() ? settings.retentionMs() : -1);
        }
        return problem == null ? null : new LograftException(ErrorCode.INVALID_BATCH, problem);
    }

    /** Of several headers with that name, the last one counts. */
    private static String delayProblem(OutgoingRecord record, long retentionMs) {
        byte[] delay = null;
        for (RecordHeader header : record.headers()) {
            delay = header.key().equals(DeliveryDelay.HEADER) ? header.value() : delay;
        }
        return delay == null ? null : DeliveryDelay.problem(ByteBuffer.wrap(delay), retentionMs);
    }

    static LograftException unknownPartition(TopicView topic, int unsignedIndex) {
        return new LograftException(
                ErrorCode.UNKNOWN_PARTITION,
                "topic '" + topic.name() + "' has no partition " + Integer.toUnsignedString(unsignedIndex)
                        + ", its partitions are 0 to " + (topic.partitions().size() - 1)
                        + "; choose one of them, or none");
    }

    private static LograftException refused(String why) {
        return new LograftException(ErrorCode.INVALID_REQUEST, why);
    }
}
