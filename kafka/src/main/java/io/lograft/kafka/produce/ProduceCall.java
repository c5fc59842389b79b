package io.lograft.kafka.produce;

import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.broker.partition.ProduceQueue;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.InvalidRecords;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.kafka.produce.FirstSequences.Start;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.PartitionErrors;
import io.lograft.kafka.request.TopicRef;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** One produce request, answered when all its batches are. Owned by the connection's loop. */
final class ProduceCall {
    private static final int FIRST_HINT_VERSION = 10;
    private static final int FIRST_IMPLICIT_ADD_VERSION = 12;
    private static final int FIRST_TOPIC_ID_VERSION = 13;
    private static final long TIMEOUT_MAX_MS = 3_600_000;

    /** Kafka applies the request's timeout only to replication, so clients may send 0 with acks 0 and 1. */
    private static final long LOCAL_TIMEOUT_MIN_MS = 30_000;

    private final KafkaRequest request;
    private final ProduceSession session;
    private final ProduceResponseData response = new ProduceResponseData();
    private final CompletableFuture<ProduceResponseData> done = new CompletableFuture<>();
    private int missing;
    private boolean explained;
    private boolean transactionDenied;

    ProduceCall(KafkaRequest request) {
        this.request = request;
        this.session = request.connection().state(ProduceSession.class, ProduceSession::new);
    }

    CompletableFuture<ProduceResponseData> start(ProduceRequestData message) {
        Acks acks = switch (message.acks()) {
            case 0 -> Acks.NONE;
            case 1 -> Acks.LEADER;
            case -1 -> Acks.ALL;
            default -> null;
        };
        if (acks == Acks.NONE) {
            request.expectNoResponse();
        }
        transactionDenied = message.transactionalId() != null
                && Access.deniesTransactionalId(request, RequestKind.PRODUCE, message.transactionalId());
        List<ProduceQueue.Batch> batches = new ArrayList<>();
        for (TopicProduceData topic : message.topicData()) {
            TopicRef name = new TopicRef(topic.name(), topic.topicId(), request.version() >= FIRST_TOPIC_ID_VERSION);
            TopicProduceResponse results =
                    new TopicProduceResponse().setName(topic.name()).setTopicId(topic.topicId());
            response.responses().add(results);
            for (PartitionProduceData data : topic.partitionData()) {
                PartitionProduceResponse result =
                        new PartitionProduceResponse().setIndex(data.index()).setBaseOffset(-1);
                results.partitionResponses().add(result);
                admit(name, data, acks != null, result, batches);
            }
        }
        missing = batches.size();
        if (acks == null || batches.isEmpty()) {
            return CompletableFuture.completedFuture(response);
        }
        long timeoutMs =
                Math.max(acks == Acks.ALL ? 1 : LOCAL_TIMEOUT_MIN_MS, Math.min(TIMEOUT_MAX_MS, message.timeoutMs()));
        session.submit(
                request.caller(),
                message.transactionalId() == null
                        ? null
                        : new ProduceQueue.Transaction(
                                message.transactionalId(), request.version() >= FIRST_IMPLICIT_ADD_VERSION),
                acks,
                timeoutMs,
                batches,
                done);
        return done;
    }

    private void admit(
            TopicRef name,
            PartitionProduceData data,
            boolean validAcks,
            PartitionProduceResponse result,
            List<ProduceQueue.Batch> batches) {
        ClusterImage image = request.image();
        ByteBuffer bytes = data.records() instanceof MemoryRecords records ? records.buffer() : ByteBuffer.allocate(0);
        boolean complete = RecordBatch.isComplete(bytes, 0);
        FirstSequences.Key key = new FirstSequences.Key(
                name, data.index(), complete ? RecordBatch.of(bytes).producerId() : -1);
        TopicRef.Partition partition = name.find(image, data.index());
        // Also for a topic that this node has not heard of yet: the next batch must not overtake this one.
        Start start = complete ? mayStart(key, RecordBatch.of(bytes), partition) : Start.NO;
        if (transactionDenied) {
            result.setErrorCode(request.error(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED));
            return;
        }
        if (partition == null) {

            result.setErrorCode(request.error(name.missing(request, RequestKind.PRODUCE)));
            return;
        }
        BatchRules.Violation violation = BatchRules.check(
                bytes,
                partition.topic(),
                request.version(),
                request.loop().clock().wallMs());
        // The broker authorizes the batches that it gets. Other errors would show that the topic exists.
        if ((violation != null || !validAcks) && name.isDenied(request, RequestKind.PRODUCE)) {
            result.setErrorCode(request.error(Errors.TOPIC_AUTHORIZATION_FAILED));
            return;
        }
        if (violation != null) {
            result.setErrorCode(request.error(violation.error())).setErrorMessage(violation.message());
            if (violation.error() == Errors.INVALID_TIMESTAMP && !explained) {
                addRecordErrors(
                        result,
                        BatchRules.futureRecords(
                                RecordBatch.of(bytes), request.loop().clock().wallMs()));
            }
            return;
        }
        if (!validAcks) {
            result.setErrorCode(request.error(Errors.INVALID_REQUIRED_ACKS));
            return;
        }
        RecordBatch batch = RecordBatch.of(bytes.duplicate());
        if (start == Start.YES) {
            batch.markStarting();
        } else if (batch.hasProducerId()) {
            batch.markSearchable();
        }
        batches.add(new ProduceQueue.Batch(
                partition.id(), partition.leaderEpoch(-1), bytes, new Outcome(key, batch, start, result)));
    }

    private Start mayStart(FirstSequences.Key key, RecordBatch batch, TopicRef.@Nullable Partition partition) {
        // KafkaJS names no software. After any error it reuses the sequences of the request's successful batches too.
        boolean mayOvertake = request.connection().isIdentified();
        int leaderEpoch = partition == null ? -1 : partition.leaderEpoch(-1);
        Start start = session.sequences()
                .mayStart(
                        key,
                        batch,
                        mayOvertake,
                        leaderEpoch,
                        request.loop().clock().monotonicMs());
        // From this version on every transaction starts at sequence 0 (KIP-890), so a higher one means that records are
        // missing.
        return batch.isTransactional() && request.version() >= FIRST_IMPLICIT_ADD_VERSION && batch.baseSequence() != 0
                ? Start.NO
                : start;
    }

    private void addHint(PartitionProduceResponse result, LeaderHint leader) {
        Address address = leader.clientAddress();
        if (request.version() < FIRST_HINT_VERSION || address == null) {
            return;
        }
        result.currentLeader().setLeaderId(leader.leader()).setLeaderEpoch(leader.leaderEpoch());
        if (response.nodeEndpoints().find(leader.leader()) == null) {
            response.nodeEndpoints()
                    .add(new NodeEndpoint()
                            .setNodeId(leader.leader())
                            .setHost(address.host())
                            .setPort(address.port())
                            .setRack(request.rackOf(leader.leader())));
        }
    }

    /** At most one batch of a request is explained, which bounds the work and the response. */
    private void addRecordErrors(PartitionProduceResponse result, List<Integer> indexes) {
        if (!explained) {
            explained = true;
            indexes.forEach(index -> result.recordErrors().add(new BatchIndexAndErrorMessage().setBatchIndex(index)));
        }
    }

    private void onResult() {
        if (--missing == 0) {
            done.complete(response);
        }
    }

    /** Called on the partition's loop. */
    private final class Outcome implements ProduceReply {
        private final FirstSequences.Key key;
        private final RecordBatch batch;
        private final Start start;
        private final PartitionProduceResponse result;

        private long logStartOffset = -1;

        Outcome(FirstSequences.Key key, RecordBatch batch, Start start, PartitionProduceResponse result) {
            this.key = key;
            this.batch = batch;
            this.start = start;
            this.result = result;
        }

        @Override
        public void onLogStartOffset(long offset) {
            logStartOffset = offset;
        }

        @Override
        public void onAppended(long baseOffset) {
            request.loop().run(() -> {
                session.sequences()
                        .onAcknowledged(key, batch, request.loop().clock().monotonicMs());
                result.setBaseOffset(baseOffset)
                        .setLogStartOffset(logStartOffset)
                        .setLogAppendTimeMs(batch.isLogAppendTime() ? batch.maxTimestamp() : -1);
                onResult();
            });
        }

        @Override
        public void onInvalidRecords(InvalidRecords invalid, LeaderHint leader) {
            request.loop().run(() -> {
                Errors error = invalid.badTimestamp() ? Errors.INVALID_TIMESTAMP : Errors.INVALID_RECORD;
                result.setErrorCode(request.error(error))
                        .setLogStartOffset(logStartOffset)
                        .setErrorMessage(invalid.message());
                addRecordErrors(result, invalid.indexes());
                onResult();
            });
        }

        @Override
        public void onError(ErrorCode code, String message, LeaderHint leader) {
            if (code == ErrorCode.OUT_OF_ORDER_SEQUENCE && start == Start.NOT_YET) {
                onError(
                        ErrorCode.THROTTLED,
                        "the partition does not know the batch before sequence " + batch.baseSequence()
                                + ", which may be in flight to a former leader; retry",
                        leader);
                return;
            }
            request.loop().run(() -> {
                Errors error = PartitionErrors.ofProduce(code, request.version());
                // Clients retry CORRUPT_MESSAGE, which cannot help if the producer itself wrote bad records.
                if (error == Errors.CORRUPT_MESSAGE && batch.crcMatches()) {
                    error = Errors.INVALID_RECORD;
                }
                // A text would tell a denied topic from one that does not exist.
                result.setErrorCode(request.error(error))
                        .setLogStartOffset(logStartOffset)
                        .setErrorMessage(code == ErrorCode.NOT_ALLOWED ? null : message);
                if (code == ErrorCode.NOT_LEADER
                        && leader.leader() == request.connection().nodeId()) {
                    request.connection().doubtLeadership();
                }
                if (error == Errors.NOT_LEADER_OR_FOLLOWER) {
                    addHint(result, leader);
                }
                onResult();
            });
        }
    }
}
