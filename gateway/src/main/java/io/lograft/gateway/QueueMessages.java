package io.lograft.gateway;

import com.google.protobuf.UnsafeByteOperations;
import io.lograft.base.ErrorCode;
import io.lograft.client.core.Failures;
import io.lograft.client.core.queue.LeasedRecord;
import io.lograft.proto.QueueDecision;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.AcknowledgementResult;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.Header;
import io.lograft.proto.v1.QueueAcknowledgement;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.proto.v1.QueueRecord;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the calls of {@code QueueService} share. Pure. */
@NullMarked
final class QueueMessages {
    private QueueMessages() {}

    static QueueRecord.Builder record(LeasedRecord record) {
        QueueRecord.Builder message = QueueRecord.newBuilder()
                .setPartition(record.partition())
                .setOffset(record.offset())
                .setDeliveryCount(record.deliveryCount())
                .setLockMs(record.lockMs())
                .setTimestampMs(record.timestampMs());
        if (record.key() != null) {
            message.setKey(UnsafeByteOperations.unsafeWrap(record.key()));
        }
        if (record.value() != null) {
            message.setValue(UnsafeByteOperations.unsafeWrap(record.value()));
        }
        for (RecordHeader header : record.headers()) {
            Header.Builder added = message.addHeadersBuilder().setName(header.key());
            if (header.value() != null) {
                added.setValue(UnsafeByteOperations.unsafeWrap(header.value()));
            }
        }
        return message;
    }

    /** Why a request with these is refused as a whole; null if it is not. */
    static @Nullable String problem(List<QueueAcknowledgement> acknowledgements) {
        for (QueueAcknowledgement one : acknowledgements) {
            String problem = one.getOutcome() == QueueOutcome.QUEUE_OUTCOME_UNSPECIFIED
                            || one.getOutcome() == QueueOutcome.UNRECOGNIZED
                    ? "has the outcome " + one.getOutcomeValue() + "; set one of QueueOutcome"
                    : Optional.ofNullable(QueueDecision.of(one).problem())
                            .map(why -> "is invalid: " + why)
                            .orElse(null);
            if (problem != null) {
                return "the acknowledgement of offset " + one.getOffset() + " " + problem;
            }
        }
        return null;
    }

    /** What a result repeats. Ten thousand reasons would fit no response. */
    static QueueAcknowledgement withoutReason(QueueAcknowledgement sent) {
        return sent.getReasonBytes().isEmpty()
                ? sent
                : sent.toBuilder().clearReason().build();
    }

    static AcknowledgementResult result(QueueAcknowledgement sent, Error error) {
        AcknowledgementResult.Builder result =
                AcknowledgementResult.newBuilder().setAcknowledgement(sent);
        return (Failures.code(error) == ErrorCode.NONE ? result : result.setError(error)).build();
    }
}
