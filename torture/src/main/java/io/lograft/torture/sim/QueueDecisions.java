package io.lograft.torture.sim;

import io.lograft.base.sim.SimRng;
import io.lograft.proto.QueueDecision;
import io.lograft.proto.v1.QueueAcknowledgement;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.proto.v1.QueueRecord;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/** The random decisions of the simulated gRPC workers. */
@NullMarked
final class QueueDecisions {
    private QueueDecisions() {}

    /** Half of them with a delay, which is often long enough for the record to be parked. */
    static QueueDecision release(SimRng rng) {
        OptionalLong delayMs = rng.chance(500) ? OptionalLong.of(rng.between(0, 3_000)) : OptionalLong.empty();
        return new QueueDecision(QueueOutcome.QUEUE_OUTCOME_RELEASE, delayMs, reason(rng), 0);
    }

    static QueueDecision reject(SimRng rng) {
        return new QueueDecision(QueueOutcome.QUEUE_OUTCOME_REJECT, OptionalLong.empty(), reason(rng), 0);
    }

    private static String reason(SimRng rng) {
        return rng.chance(700) ? "reason " + rng.nextInt(1_000) : "";
    }

    static QueueDecision any(SimRng rng, boolean calm) {
        if (calm || rng.chance(750)) {
            return QueueDecision.of(QueueOutcome.QUEUE_OUTCOME_ACCEPT);
        }
        return rng.chance(600) ? release(rng) : reject(rng);
    }

    static QueueAcknowledgement message(QueueRecord record, QueueDecision decision) {
        QueueAcknowledgement.Builder message = QueueAcknowledgement.newBuilder()
                .setPartition(record.getPartition())
                .setOffset(record.getOffset())
                .setDeliveryCount(record.getDeliveryCount())
                .setLockId(record.getLockId())
                .setOutcome(decision.outcome())
                .setReason(decision.reason());
        decision.delayMs().ifPresent(message::setDelayMs);
        return message.build();
    }
}
