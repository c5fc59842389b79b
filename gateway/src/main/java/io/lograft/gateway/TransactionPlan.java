package io.lograft.gateway;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.base.text.Values;
import io.lograft.client.core.TopicView;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.Acknowledgement;
import io.lograft.proto.v1.AddOffsetsToTransactionRequest;
import io.lograft.proto.v1.ConsumedRecords;
import io.lograft.proto.v1.ProducerState;
import io.lograft.proto.v1.ProducerTopic;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.PublishTransactionRequest;
import io.lograft.proto.v1.TopicRecords;
import io.lograft.proto.v1.TransactionalProducer;
import io.lograft.proto.v1.TransactionalProducerState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Turns a PublishTransaction request into batches and offsets, the same ones on every node. Does no I/O. */
@NullMarked
final class TransactionPlan {
    /** The estimated memory of one pending lookup or call. */
    static final long CALL_BYTES = 1 << 10;

    private static final int ID_CHARS_MAX = 1_024;
    private static final int DIGEST_BYTES = 16;

    /** The transaction's only batch for a partition. */
    record Batch(TopicIdPartition id, TopicPartition name, ByteBuffer bytes) {}

    private final PublishTransactionRequest request;
    private final List<PublishRequest> publishes = new ArrayList<>();

    /** Throws {@link ErrorCode#INVALID_REQUEST} for what every node rejects at any time, so that no attempt can have written it. */
    TransactionPlan(PublishTransactionRequest request) {
        this.request = request;
        TransactionalProducerState state = request.getProducer();
        checkProducer(state.getTransactionalId(), state.getTopicsCount());
        String timeout = PublishService.timeout(request.getTimeoutMs());
        if (timeout != null) {
            throw invalid(timeout);
        }
        long records = request.getPublishList().stream()
                .mapToLong(TopicRecords::getRecordsCount)
                .sum();
        long acknowledgements = acknowledgements();
        if (records + acknowledgements == 0 || Math.max(records, acknowledgements) > GatewayLimits.RECORDS_MAX) {
            throw invalid("the transaction has " + records + " records and " + acknowledgements
                    + " acknowledgements; allowed: at least one of either, at most " + GatewayLimits.RECORDS_MAX
                    + " of each");
        }
        checkAcknowledgements();
        Map<String, ProducerTopic> remaining = new HashMap<>();
        state.getTopicsList().forEach(topic -> remaining.put(topic.getTopic(), topic));
        for (TopicRecords each : request.getPublishList()) {
            if (CheckedPublish.isNeeded(each.getRecordsList())) {
                throw invalid(CheckedPublish.notWith("a transaction"));
            }
            ProducerTopic topic = remaining.remove(each.getTopic());
            if (topic == null) {
                throw invalid(
                        "the topic of publish[" + publishes.size()
                                + "] is repeated, or was not given to OpenTransactionalProducer; name each of the producer's topics at most once");
            }
            publishes.add(publish(topic, each));
        }
    }

    static void checkProducer(String transactionalId, int topics) {
        if (transactionalId.isEmpty() || transactionalId.length() > ID_CHARS_MAX) {
            throw invalid(
                    "transactional_id has " + transactionalId.length() + " characters; allowed: 1.." + ID_CHARS_MAX);
        }
        if (topics > GatewayLimits.TRANSACTION_TOPICS_MAX) {
            throw invalid(
                    "the producer has " + topics + " topics; allowed: at most " + GatewayLimits.TRANSACTION_TOPICS_MAX);
        }
    }

    TransactionalProducer producer() {
        TransactionalProducerState state = request.getProducer();
        return TransactionalProducer.newBuilder()
                .setTransactionalId(state.getTransactionalId())
                .setProducerId(state.getProducerId())
                .setProducerEpoch(state.getProducerEpoch())
                .build();
    }

    /** The same for all attempts of a request, whatever their timeouts. */
    ByteString digest() {
        return ByteString.copyFrom(
                Digests.sha256(request.toBuilder().clearTimeoutMs().build()), 0, DIGEST_BYTES);
    }

    List<String> topicNames() {
        return Stream.concat(
                        publishes.stream().map(PublishRequest::getTopic),
                        request.getAcknowledgeList().stream().map(ConsumedRecords::getTopic))
                .toList();
    }

    long memoryBytes() {
        long batches = Math.min(
                publishes.stream().mapToLong(each -> each.getRecordsCount()).sum(),
                request.getProducer().getTopicsList().stream()
                        .mapToLong(topic -> Integer.toUnsignedLong(topic.getPartitionCount()))
                        .sum());
        // The payload is held in the request and in the batches.
        return 2L * request.getSerializedSize()
                + CALL_BYTES * batches
                + CALL_BYTES * (1 + publishes.size() + request.getAcknowledgeCount())
                + GatewayLimits.RECORD_OVERHEAD_BYTES * acknowledgements()
                + publishes.stream()
                        .mapToLong(each -> GatewayLimits.chargeOf(0, each.getRecordsList()))
                        .sum();
    }

    /** Throws if any record cannot be written. */
    List<Batch> batches(Map<String, TopicView> topics, long wallMs) {
        List<Batch> batches = new ArrayList<>();
        for (PublishRequest publish : publishes) {
            TopicView topic = Objects.requireNonNull(topics.get(publish.getTopic()));
            LograftException mismatch = SequencedPlan.mismatch(publish.getProducer(), topic);
            if (mismatch != null) {
                throw mismatch;
            }
            SequencedPlan plan = new SequencedPlan(publish, topic, wallMs);
            plan.problems().entrySet().stream().findFirst().ifPresent(first -> {
                throw rejected(publish, first.getKey(), first.getValue());
            });
            for (SequencedPlan.Batch batch : plan.batches()) {
                RecordBatch.of(batch.bytes()).setTransactional();
                batches.add(new Batch(
                        new TopicIdPartition(topic.id(), batch.partition()),
                        new TopicPartition(topic.name(), batch.partition()),
                        batch.bytes()));
            }
        }
        return batches;
    }

    List<AddOffsetsToTransactionRequest> offsets(Map<String, TopicView> topics) {
        return request.getAcknowledgeList().stream()
                .filter(consumed -> consumed.getRecordsCount() > 0)
                .map(consumed -> offsetsOf(consumed, Objects.requireNonNull(topics.get(consumed.getTopic()))))
                .toList();
    }

    /** The state for the next transaction, which also uses partitions that were added to these topics. */
    TransactionalProducerState next(TransactionalProducer producer, Map<String, TopicView> topics) {
        TransactionalProducerState.Builder next = request.getProducer().toBuilder()
                .setProducerId(producer.getProducerId())
                .setProducerEpoch(producer.getProducerEpoch());
        for (ProducerTopic.Builder topic : next.getTopicsBuilderList()) {
            TopicView view = topics.get(topic.getTopic());
            if (view != null) {
                topic.setPartitionCount(
                        Math.max(topic.getPartitionCount(), view.partitions().size()));
            }
        }
        return next.build();
    }

    private AddOffsetsToTransactionRequest offsetsOf(ConsumedRecords consumed, TopicView topic) {
        Map<Integer, Long> last = new TreeMap<>();
        consumed.getRecordsList().forEach(each -> last.merge(each.getPartition(), each.getOffset(), Math::max));
        ByteString topicId = ByteString.copyFrom(topic.id().toBytes());
        AddOffsetsToTransactionRequest.Builder add = AddOffsetsToTransactionRequest.newBuilder()
                .setProducer(producer())
                .setGroup(consumed.getGroup())
                .setMemberId(consumed.getMemberId());
        last.forEach((partition, offset) -> add.addOffsetsBuilder()
                .setTopicId(topicId)
                .setPartition(partition)
                .setOffset(offset + 1)
                .setLeaderEpoch(-1));
        return add.build();
    }

    private PublishRequest publish(ProducerTopic topic, TopicRecords records) {
        ProducerState state = ProducerState.newBuilder()
                .setProducerId(request.getProducer().getProducerId())
                .setProducerEpoch(request.getProducer().getProducerEpoch())
                .setTopicId(topic.getTopicId())
                .setPartitionCount(topic.getPartitionCount())
                .build();
        String problem = SequencedPlan.malformed(state);
        if (problem != null) {
            throw invalid("the producer state is malformed: " + problem + "; pass it back unchanged");
        }
        return PublishRequest.newBuilder()
                .setTopic(topic.getTopic())
                .setProducer(state)
                .addAllRecords(records.getRecordsList())
                .build();
    }

    private long acknowledgements() {
        return request.getAcknowledgeList().stream()
                .mapToLong(ConsumedRecords::getRecordsCount)
                .sum();
    }

    private void checkAcknowledgements() {
        if (request.getAcknowledgeCount() > GatewayLimits.TRANSACTION_TOPICS_MAX) {
            throw invalid("acknowledge has " + request.getAcknowledgeCount() + " entries; allowed: at most "
                    + GatewayLimits.TRANSACTION_TOPICS_MAX);
        }
        Set<List<String>> seen = new HashSet<>();
        for (ConsumedRecords consumed : request.getAcknowledgeList()) {
            if (!seen.add(List.of(consumed.getGroup(), consumed.getTopic()))) {
                throw invalid("acknowledge[" + seen.size() + "] repeats an earlier group and topic; merge the entries");
            }
            for (Acknowledgement each : consumed.getRecordsList()) {
                if (each.getPartition() < 0 || each.getOffset() < 0 || each.getOffset() == Long.MAX_VALUE) {
                    throw invalid("an acknowledgement has partition " + Integer.toUnsignedString(each.getPartition())
                            + " and offset " + each.getOffset() + "; use those of a received record");
                }
                if (!each.getTopic().isEmpty() && !each.getTopic().equals(consumed.getTopic())) {
                    throw invalid(
                            "an acknowledgement of topic " + Values.shown(each.getTopic()) + " is in the entry for "
                                    + Values.shown(consumed.getTopic()) + "; give each topic its own entry");
                }
            }
        }
    }

    /** Unlike Publish, a transaction can treat an unknown partition as final, because its abort covers every attempt. */
    private static LograftException rejected(PublishRequest publish, int index, LograftException why) {
        String record = "record " + index + " for topic '" + publish.getTopic() + "': ";
        return why.code() == ErrorCode.NOT_READY
                ? new LograftException(
                        ErrorCode.UNKNOWN_PARTITION,
                        record + "partition " + publish.getRecords(index).getPartition()
                                + " is unknown; choose one that exists")
                : new LograftException(why.code(), record + why.getMessage());
    }

    private static LograftException invalid(String message) {
        return new LograftException(ErrorCode.INVALID_REQUEST, message);
    }
}
