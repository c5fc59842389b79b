package io.lograft.compat;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Builds partition requests. */
public final class Requests {
    private Requests() {}

    /** One batch of one record with a value of this size. */
    public static MemoryRecords record(int bytes) {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[bytes]));
    }

    public static ProduceRequestData produce(String topic, Uuid id, int partition, MemoryRecords records) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        request.topicData()
                .add(new TopicProduceData()
                        .setName(topic)
                        .setTopicId(id)
                        .setPartitionData(List.of(
                                new PartitionProduceData().setIndex(partition).setRecords(records))));
        return request;
    }

    public static FetchPartition at(int partition, long offset) {
        return new FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(1 << 20);
    }

    /** A fetch that does not wait. */
    public static FetchRequestData fetch(String topic, Uuid id, FetchPartition... partitions) {
        return new FetchRequestData()
                .setMinBytes(1)
                .setTopics(
                        partitions.length == 0
                                ? List.of()
                                : List.of(new FetchTopic()
                                        .setTopic(topic)
                                        .setTopicId(id)
                                        .setPartitions(List.of(partitions))));
    }

    public static ListOffsetsRequestData listOffset(String topic, int partition, int leaderEpoch, long timestamp) {
        return new ListOffsetsRequestData()
                .setReplicaId(-1)
                .setTopics(List.of(new ListOffsetsTopic()
                        .setName(topic)
                        .setPartitions(List.of(new ListOffsetsPartition()
                                .setPartitionIndex(partition)
                                .setCurrentLeaderEpoch(leaderEpoch)
                                .setTimestamp(timestamp)))));
    }

    /** Waits until the client's broker leads the topic's partitions. */
    public static void awaitPartitions(WireClient client, String topic, int partitions) {
        IntStream.range(0, partitions)
                .forEach(partition -> await().pollDelay(Duration.ZERO)
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> client.call(listOffset(topic, partition, -1, -1), 7, ListOffsetsResponseData.class)
                                        .topics()
                                        .get(0)
                                        .partitions()
                                        .get(0)
                                        .errorCode()
                                == 0));
    }
}
