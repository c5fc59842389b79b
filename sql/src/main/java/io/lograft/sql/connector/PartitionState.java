package io.lograft.sql.connector;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplit;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplitSerializer;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplitState;
import org.apache.kafka.common.Uuid;

/** What a checkpoint keeps of a partition, beside Flink's offset. Used by the task's thread. */
final class PartitionState extends KafkaPartitionSplitState {
    /** The topic to which the offset belongs; zero until it is known. */
    Uuid topicId = Uuid.ZERO_UUID;
    /** The greatest ROWTIME so far. */
    long newestMs = Long.MIN_VALUE;
    /** Of the record before the offset, by which a truncation is detected; -1 if unknown. */
    int leaderEpoch = -1;
    /** Of the ID of the cluster to which the epoch belongs. A restored cluster has the same topic IDs, but not all epochs. */
    int clusterHash;

    PartitionState(KafkaPartitionSplit split) {
        super(split);
        if (split instanceof PartitionState saved) {
            topicId = saved.topicId;
            newestMs = saved.newestMs;
            leaderEpoch = saved.leaderEpoch;
            clusterHash = saved.clusterHash;
        }
    }

    /** A copy that starts at the current offset. */
    @Override
    public KafkaPartitionSplit toKafkaPartitionSplit() {
        PartitionState copy = new PartitionState(super.toKafkaPartitionSplit());
        copy.topicId = topicId;
        copy.newestMs = newestMs;
        copy.leaderEpoch = leaderEpoch;
        copy.clusterHash = clusterHash;
        return copy;
    }

    /** Appends the fields to Flink's format. Flink ignores further bytes, so checkpoints stay readable with and without them. */
    static final class Serializer extends KafkaPartitionSplitSerializer {
        private static final int ADDED_BYTES = 3 * Long.BYTES;

        @Override
        public byte[] serialize(KafkaPartitionSplit split) throws IOException {
            byte[] flink = super.serialize(split);
            PartitionState state = new PartitionState(split);
            return ByteBuffer.allocate(flink.length + ADDED_BYTES + 2 * Integer.BYTES)
                    .put(flink)
                    .putLong(state.topicId.getMostSignificantBits())
                    .putLong(state.topicId.getLeastSignificantBits())
                    .putLong(state.newestMs)
                    .putInt(state.leaderEpoch)
                    .putInt(state.clusterHash)
                    .array();
        }

        @Override
        public KafkaPartitionSplit deserialize(int version, byte[] bytes) throws IOException {
            PartitionState state = new PartitionState(super.deserialize(version, bytes));
            ByteBuffer added = ByteBuffer.wrap(bytes).position(super.serialize(state).length);
            if (added.remaining() >= ADDED_BYTES) {
                state.topicId = new Uuid(added.getLong(), added.getLong());
                state.newestMs = Math.min(added.getLong(), System.currentTimeMillis());
            }
            if (added.hasRemaining()) {
                state.leaderEpoch = added.getInt();
                state.clusterHash = added.getInt();
            }
            return state;
        }
    }
}
