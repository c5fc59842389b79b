package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.TopicId;
import io.lograft.proto.v1.Partition;
import io.lograft.proto.v1.Topic;
import io.lograft.proto.v1.WatchMetadataResponse;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Nodes tell of the same cluster, some later than others. */
class ClusterViewTest {
    private static final String NAME = "flights";
    private static final TopicId FIRST = new TopicId(1, 1);
    private static final TopicId SECOND = new TopicId(2, 2);

    @Test
    void aDeletedTopicDoesNotComeBackThroughANodeThatIsBehind() {
        ClusterView deleted = ClusterView.EMPTY
                .apply(complete(5).addTopics(topic(FIRST)).build())
                .apply(delta(8).addDeletedTopics(bytes(FIRST)).build());
        assertTrue(deleted.saidUnknown(NAME));
        ClusterView after = deleted.apply(complete(7).addTopics(topic(FIRST)).build());
        assertNull(after.topic(NAME));
        assertTrue(after.saidUnknown(NAME));
    }

    @Test
    void aTopicThatOnlySomeNodesHaveHeardOfIsThere() {
        ClusterView known = ClusterView.EMPTY
                .apply(complete(5).addUnknownTopics(NAME).build())
                .apply(complete(8).addTopics(topic(FIRST)).build());
        assertFalse(known.saidUnknown(NAME));
        ClusterView after = known.apply(complete(7).addUnknownTopics(NAME).build());
        assertEquals(FIRST, after.topic(NAME).id());
    }

    @Test
    void aTopicMadeAnewTakesThePlaceOfTheOneBefore() {
        ClusterView after = ClusterView.EMPTY
                .apply(complete(5).addTopics(topic(FIRST)).build())
                .apply(delta(8).addDeletedTopics(bytes(FIRST)).build())
                .apply(delta(9).addTopics(topic(SECOND)).build());
        assertEquals(SECOND, after.topic(NAME).id());
        assertNull(after.topic(FIRST));
    }

    @Test
    void removingTheLastSettingOfATopicIsNoticed() {
        ClusterView after = ClusterView.EMPTY
                .apply(complete(5)
                        .addTopics(topic(FIRST).toBuilder().putConfigs("max.message.bytes", "2000"))
                        .build())
                .apply(delta(6).addTopics(topic(FIRST)).build());

        assertEquals(Map.of(), after.topic(NAME).configs());
    }

    private static WatchMetadataResponse.Builder complete(long version) {
        return delta(version).setComplete(true);
    }

    private static WatchMetadataResponse.Builder delta(long version) {
        return WatchMetadataResponse.newBuilder().setMetadataVersion(version);
    }

    private static Topic topic(TopicId id) {
        return Topic.newBuilder()
                .setName(NAME)
                .setId(bytes(id))
                .addPartitions(Partition.newBuilder().setLeader(1))
                .build();
    }

    private static ByteString bytes(TopicId id) {
        return ByteString.copyFrom(id.toBytes());
    }
}
