package io.lograft.torture.sim.kafka;

import io.lograft.base.TopicIdPartition;
import io.lograft.kafka.request.TopicRef;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** A partition and its leader, as a client knows them. The leader is -1 if there is none. */
record Route(TopicPartition name, Uuid topicId, int leader, int leaderEpoch) {
    TopicIdPartition id() {
        return new TopicIdPartition(TopicRef.topicId(topicId), name.partition());
    }
}
