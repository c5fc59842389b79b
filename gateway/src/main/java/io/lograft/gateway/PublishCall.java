package io.lograft.gateway;

import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.Peer;
import io.lograft.base.Timer;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.broker.request.RequestKind;
import io.lograft.client.core.Failures;
import io.lograft.client.core.SequencedBatches;
import io.lograft.client.core.TopicView;
import io.lograft.metadata.op.InternalTopics;
import io.lograft.metadata.op.SchemaConfigs;
import io.lograft.proto.internal.v1.StateReservation;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.PublishResponse;
import java.util.List;

/** One publish, from its arrival to its answer. Owned by its caller's loop. */
final class PublishCall implements TopicDirectory.Found {
    private static final long RESERVE_BACKOFF_MS = 50;

    /** A batch that times out gives a better reason than the call's own timer. */
    private static final long CHECKED_GRACE_MS = 200;

    /** What a publish needs of its node. */
    record Node(SchemaCheck schemas, StateReservations reservations, NodeMetadata metadata) {}

    private final Gateway gateway;
    private final Node node;
    private final Peer caller;
    private final LoopGateway here;
    private final CallReply<PublishResponse> reply;
    private final Statuses statuses;
    private final long timeoutMs;
    private final long chargedBytes;
    private final long arrivedNs;
    /** Without its records once they are in batches: the request is charged for one copy. */
    private PublishRequest request;

    private Timer deadline;
    private SequencedPlan plan;

    PublishCall(
            Gateway gateway,
            Node node,
            Peer caller,
            LoopGateway here,
            PublishRequest request,
            CallReply<PublishResponse> reply) {
        this.gateway = gateway;
        this.node = node;
        this.caller = caller;
        this.here = here;
        this.request = request;
        this.reply = reply;
        this.statuses = new Statuses(request.getRecordsCount(), this::answer, this::release);
        this.timeoutMs = request.getTimeoutMs() == 0 ? GatewayLimits.TIMEOUT_DEFAULT_MS : request.getTimeoutMs();
        this.chargedBytes = GatewayLimits.chargeOf(request.getSerializedSize(), request.getRecordsList());
        this.arrivedNs = here.loop().clock().monotonicNs();
    }

    void start() {
        gateway.work().begin();
        gateway.listener().onBytes(RequestKind.PUBLISH, request.getSerializedSize());
        // A request that is larger than the whole budget could never fit, so it passes while the budget is not used up.
        boolean fits = gateway.published().take(chargedBytes)
                || (chargedBytes > gateway.published().bytesMax()
                        && gateway.publishedBytes() - chargedBytes
                                < gateway.published().bytesMax());
        if (gateway.work().isStopping()) {
            statuses.failRest(new LograftException(
                    ErrorCode.SHUTTING_DOWN, "the node is stopping; send the request to another node"));
        } else if (!fits) {
            statuses.failRest(new LograftException(
                    ErrorCode.THROTTLED,
                    "unacknowledged records on this node use " + gateway.publishedBytes()
                            + " bytes, at most gateway.bytes.max="
                            + gateway.published().bytesMax()
                            + " are allowed; this attempt wrote no records; retry"
                            + " later"));
        } else {
            deadline = here.loop().schedule(timeoutMs, this::expire);
            here.topics().find(request.getTopic(), this);
        }
    }

    @Override
    public void onTopic(TopicView topic) {
        LoopFutures.finish(
                here.loop(),
                SchemaFraming.frame(request.getRecordsList(), node.metadata(), here.loop()),
                records -> {
                    if (records != request.getRecordsList()) {
                        request = request.toBuilder()
                                .clearRecords()
                                .addAllRecords(records)
                                .build();
                    }
                    publish(topic);
                },
                statuses::failRest);
    }

    private void publish(TopicView topic) {
        if (request.hasProducer()) {
            publishSequenced(topic);
        } else if (CheckedPublish.isNeeded(request.getRecordsList())) {
            deadline.cancel();
            deadline = here.loop().schedule(leftMs() + CHECKED_GRACE_MS, this::expire);
            CheckedPublish checked = new CheckedPublish(
                    here, topic, statuses, here.loop().clock().monotonicMs() + leftMs());
            LoopFutures.finish(
                    here.loop(),
                    checked.prepare(request.getRecordsList(), node.metadata()),
                    ready -> checked.send(),
                    statuses::failRest);
        } else {
            new RecordSender(here.shared(), topic, here.loop().clock()).send(request.getRecordsList(), statuses);
            // The leader refuses a whole batch for one record, and that must not fail another caller.
            if (SchemaConfigs.isValidated(topic.configs())) {
                here.shared().accumulator().endBatches(topic);
            }
        }
        request = request.toBuilder().clearRecords().build();
    }

    @Override
    public void onFailed(LograftException why) {
        statuses.failRest(why);
    }

    private void publishSequenced(TopicView topic) {
        LograftException mismatch = SequencedPlan.mismatch(request.getProducer(), topic);
        if (mismatch != null) {
            statuses.failRest(mismatch);
            return;
        }
        plan = new SequencedPlan(request, topic, here.loop().clock().wallMs());
        for (int record = 0; record < statuses.count(); record++) {
            statuses.chosen(record, plan.partitionOf(record));
        }
        if (!plan.problems().isEmpty()) {
            refuse();
            return;
        }
        if (topic.partitions().size() == 1) {
            write(topic); // Its only log has seen every use of the state.
        } else {
            reserve(topic, plan.reservation(request.getRecordsList()));
        }
    }

    private void reserve(TopicView topic, StateReservation reservation) {
        node.reservations().reserve(caller, reservation, here.loop(), refusal -> {
            ErrorCode code = Failures.code(refusal);
            if (code == ErrorCode.NONE) {
                write(topic);
            } else if (!code.retriable()) {
                statuses.failRest(Failures.of(refusal));
            } else if (leftMs() > RESERVE_BACKOFF_MS && !gateway.work().isStopping()) {
                here.loop().schedule(RESERVE_BACKOFF_MS, () -> reserve(topic, reservation));
            } else {
                statuses.failRest(new LograftException(
                        ErrorCode.NOT_READY,
                        "this attempt wrote no records, because the producer's state could not be reserved in "
                                + InternalTopics.TRANSACTION_STATE + " (" + refusal.getMessage()
                                + "); repeat the same request"));
            }
        });
    }

    private void write(TopicView topic) {
        List<SequencedPlan.Batch> batches = plan.batches();
        if (batches.size() == 1) {
            send(topic, batches);
            return;
        }
        BatchScreening.firstInvalid(batches, topic, node.schemas(), here.loop()).whenComplete((invalid, failed) -> {
            if (failed != null) {
                statuses.failRest(Failures.of(failed));
            } else if (invalid.isPresent()) {
                sendAfter(invalid.get(), topic, batches);
            } else {
                send(topic, batches);
            }
        });
    }

    /** The leader decides about the invalid batch, because it confirms one that an earlier attempt wrote under other rules. */
    private void sendAfter(SequencedPlan.Batch invalid, TopicView topic, List<SequencedPlan.Batch> all) {
        send(topic, invalid, new BatchOutcome(invalid) {
            @Override
            public void onWritten(long baseOffset) {
                super.onWritten(baseOffset);
                send(
                        topic,
                        all.stream()
                                .filter(batch -> batch.partition() != invalid.partition())
                                .toList());
            }

            @Override
            public void onFailed(LograftException why) {
                super.onFailed(why);
                failOthers(invalid.records().get(0), why.code().retriable());
            }
        });
    }

    private void send(TopicView topic, List<SequencedPlan.Batch> batches) {
        batches.forEach(batch -> send(topic, batch, new BatchOutcome(batch)));
    }

    private void send(TopicView topic, SequencedPlan.Batch batch, BatchOutcome outcome) {
        deadline.cancel(); // From here on the batches keep it, and know better what became of them.
        here.sequenced()
                .send(
                        new TopicIdPartition(topic.id(), batch.partition()),
                        new TopicPartition(topic.name(), batch.partition()),
                        batch.bytes(),
                        leftMs(),
                        outcome);
    }

    private long leftMs() {
        return Math.max(1, timeoutMs - (here.loop().clock().monotonicNs() - arrivedNs) / 1_000_000);
    }

    /**
     * Nothing is written: whatever is left out would shift the sequences of what follows. What an earlier attempt wrote
     * is not known here.
     */
    private void refuse() {
        plan.problems().forEach(statuses::failed);
        failOthers(
                plan.problems().keySet().iterator().next(),
                plan.problems().values().stream().anyMatch(why -> why.code().retriable()));
    }

    private void failOthers(int first, boolean later) {
        String why = "this attempt wrote no records, because record " + first + " was refused; ";
        statuses.failRest(
                later
                        ? new LograftException(
                                ErrorCode.NOT_READY, why + "follow its error's advice for the whole request")
                        : new LograftException(
                                ErrorCode.INVALID_REQUEST,
                                why
                                        + "send the others without it, with another producer, unless an earlier attempt of this"
                                        + " request had an unknown outcome: then they may be in the log already"));
    }

    private void expire() {
        statuses.expire(new LograftException(
                ErrorCode.UNKNOWN_OUTCOME,
                "the record was not acknowledged within timeout_ms=" + timeoutMs
                        + "; it may be in the log, or may still be written; "
                        + (request.hasProducer()
                                ? "repeat the same request"
                                : "to repeat it can double it, unless it has a message_id")));
    }

    private void release() {
        gateway.published().release(chargedBytes);
        gateway.work().end();
    }

    private void answer(Statuses decided) {
        if (deadline != null) {
            deadline.cancel();
        }
        ErrorCode first = decided.firstFailure();
        PublishResponse.Builder response = PublishResponse.newBuilder().addAllStatuses(decided.messages());
        if (plan != null && first == ErrorCode.NONE) {
            response.setProducer(plan.next());
        }
        reply.reply(response.build());
        gateway.listener().onAnswered(RequestKind.PUBLISH, here.loop().clock().monotonicNs() - arrivedNs, first);
    }

    private class BatchOutcome implements SequencedBatches.Outcome {
        private final int partition;
        private final List<Integer> records;

        private BatchOutcome(SequencedPlan.Batch batch) {
            this.partition = batch.partition();
            this.records = batch.records();
        }

        @Override
        public void onWritten(long baseOffset) {
            for (int i = 0; i < records.size(); i++) {
                statuses.written(records.get(i), partition, baseOffset < 0 ? -1 : baseOffset + i);
            }
        }

        @Override
        public void onFailed(LograftException why) {
            records.forEach(record -> statuses.failed(record, why));
        }
    }
}
