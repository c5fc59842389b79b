package io.lograft.features.links.kafka;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicPartition;
import io.lograft.features.links.copy.Source;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Reads a source's partitions, as a consumer does. Each request names the leader epoch, so that an election fails it. */
record SourceLogs(Wire wire, Brokers brokers) {
    private static final int CONSUMER = -1;
    private static final int LAST_FETCH_BY_NAME = 12;

    CompletableFuture<List<Source.Fetched>> fetch(List<Source.Read> reads, int bytesMax, int waitMs) {
        FetchRequestData request = new FetchRequestData()
                .setReplicaId(CONSUMER)
                .setMaxWaitMs(waitMs)
                .setMinBytes(1)
                .setMaxBytes(bytesMax)
                .setSessionEpoch(FetchMetadata.FINAL_EPOCH);
        Map<Uuid, String> names = new HashMap<>();
        FetchTopic topic = null;
        for (Source.Read read : reads) {
            Source.Partition partition = read.partition();
            if (topic == null || !topic.topic().equals(partition.name().topic())) {
                topic = new FetchTopic().setTopic(partition.name().topic()).setTopicId(uuid(partition.topicId()));
                request.topics().add(topic);
                names.put(topic.topicId(), topic.topic());
            }
            topic.partitions()
                    .add(new FetchPartition()
                            .setPartition(partition.name().partition())
                            .setCurrentLeaderEpoch(partition.leaderEpoch())
                            .setFetchOffset(read.offset())
                            .setPartitionMaxBytes(read.bytesMax()));
        }
        int newest = names.containsKey(Uuid.ZERO_UUID) ? LAST_FETCH_BY_NAME : LAST_FETCH_BY_NAME + 1;
        return wire.send(reads.get(0).partition().leader(), request, 11, newest, waitMs > 0)
                .thenApply(message -> {
                    FetchResponseData response = (FetchResponseData) message;
                    Brokers.check(response.errorCode(), "a fetch");
                    Map<TopicPartition, Source.Fetched> results = new HashMap<>();
                    response.responses()
                            .forEach(answered -> answered.partitions()
                                    .forEach(partition -> results.put(
                                            new TopicPartition(
                                                    answered.topic().isEmpty()
                                                            ? names.getOrDefault(answered.topicId(), "")
                                                            : answered.topic(),
                                                    partition.partitionIndex()),
                                            fetched(partition))));
                    // A source that enforces a quota responds without partitions.
                    return reads.stream()
                            .map(read -> results.getOrDefault(read.partition().name(), Source.Fetched.NOTHING))
                            .toList();
                });
    }

    private static Source.Fetched fetched(FetchResponseData.PartitionData partition) {
        ErrorCode error = switch (Errors.forCode(partition.errorCode())) {
            case NONE -> ErrorCode.NONE;
            case OFFSET_OUT_OF_RANGE -> ErrorCode.OFFSET_OUT_OF_RANGE;
            default -> ErrorCode.NOT_READY;
        };
        return new Source.Fetched(
                error,
                error == ErrorCode.NONE ? "" : Brokers.describe(partition.errorCode(), "a fetch"),
                partition.logStartOffset(),
                partition.highWatermark(),
                partition.records() instanceof MemoryRecords records ? records.buffer() : ByteBuffer.allocate(0));
    }

    CompletableFuture<Map<TopicPartition, Long>> offsets(Collection<Source.Partition> partitions, Source.Bound bound) {
        Map<Address, Map<String, ListOffsetsTopic>> byLeader = new TreeMap<>();
        for (Source.Partition partition : partitions) {
            byLeader.computeIfAbsent(partition.leader(), leader -> new TreeMap<>())
                    .computeIfAbsent(partition.name().topic(), name -> new ListOffsetsTopic().setName(name))
                    .partitions()
                    .add(new ListOffsetsPartition()
                            .setPartitionIndex(partition.name().partition())
                            .setCurrentLeaderEpoch(partition.leaderEpoch())
                            .setTimestamp(
                                    bound == Source.Bound.START
                                            ? ListOffsetsRequest.EARLIEST_TIMESTAMP
                                            : ListOffsetsRequest.LATEST_TIMESTAMP));
        }
        IsolationLevel isolation =
                bound == Source.Bound.LAST_STABLE ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED;
        return LoopFutures.all(byLeader.entrySet().stream()
                        .map(leader -> brokers.ask(
                                leader.getKey(),
                                new ListOffsetsRequestData()
                                        .setReplicaId(CONSUMER)
                                        .setIsolationLevel(isolation.id())
                                        .setTopics(List.copyOf(leader.getValue().values())),
                                5,
                                6,
                                ListOffsetsResponseData.class))
                        .toList())
                .thenApply(responses -> {
                    Map<TopicPartition, Long> offsets = new TreeMap<>();
                    responses.stream()
                            .flatMap(response -> response.topics().stream())
                            .forEach(topic -> topic.partitions().forEach(partition -> {
                                TopicPartition name = new TopicPartition(topic.name(), partition.partitionIndex());
                                Brokers.check(partition.errorCode(), "the offsets of " + name);
                                offsets.put(name, partition.offset());
                            }));
                    return offsets;
                });
    }

    CompletableFuture<Source.EpochEnd> epochEnd(Source.Partition partition, int epoch) {
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData().setReplicaId(CONSUMER);
        request.topics()
                .add(new OffsetForLeaderTopic()
                        .setTopic(partition.name().topic())
                        .setPartitions(List.of(new OffsetForLeaderPartition()
                                .setPartition(partition.name().partition())
                                .setCurrentLeaderEpoch(partition.leaderEpoch())
                                .setLeaderEpoch(epoch))));
        return brokers.ask(partition.leader(), request, 3, 4, OffsetForLeaderEpochResponseData.class)
                .thenApply(response -> {
                    var found = response.topics().iterator().next().partitions().get(0);
                    Brokers.check(found.errorCode(), "the end of leader epoch " + epoch);
                    return new Source.EpochEnd(found.leaderEpoch(), found.endOffset());
                });
    }

    private static Uuid uuid(ByteString id) {
        ByteBuffer bytes = id.asReadOnlyByteBuffer();
        return id.isEmpty() ? Uuid.ZERO_UUID : new Uuid(bytes.getLong(), bytes.getLong());
    }
}
