package io.lograft.sql.connector;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplit;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplitSerializer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** The first release wrote and reads its checkpoints with Flink's serializer. */
final class PartitionStateTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 2);

    private final KafkaPartitionSplitSerializer flink = new KafkaPartitionSplitSerializer();
    private final PartitionState.Serializer own = new PartitionState.Serializer();

    @Test
    void aCheckpointWithoutATopicIdIsRead() throws Exception {
        byte[] old = flink.serialize(new KafkaPartitionSplit(PARTITION, 7));
        PartitionState restored = new PartitionState(own.deserialize(flink.getVersion(), old));
        assertEquals(7, restored.getCurrentOffset());
        assertEquals(Uuid.ZERO_UUID, restored.topicId);
        assertEquals(Long.MIN_VALUE, restored.newestMs);
        assertEquals(-1, restored.leaderEpoch);
    }

    @Test
    void aCheckpointKeepsTheTopicAndItsTimeAndFlinkStillReadsIt() throws Exception {
        PartitionState state = new PartitionState(new KafkaPartitionSplit(PARTITION, 7));
        state.setCurrentOffset(9);
        state.topicId = new Uuid(3, 4);
        state.newestMs = 5;
        state.leaderEpoch = 6;
        state.clusterHash = 8;
        byte[] bytes = own.serialize(state.toKafkaPartitionSplit());
        PartitionState restored = new PartitionState(own.deserialize(own.getVersion(), bytes));
        assertEquals(9, restored.getCurrentOffset());
        assertEquals(new Uuid(3, 4), restored.topicId);
        assertEquals(5, restored.newestMs);
        assertEquals(6, restored.leaderEpoch);
        assertEquals(8, restored.clusterHash);
        assertEquals(new KafkaPartitionSplit(PARTITION, 9), flink.deserialize(own.getVersion(), bytes));
    }
}
