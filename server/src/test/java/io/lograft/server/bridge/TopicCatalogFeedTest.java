package io.lograft.server.bridge;

import static io.lograft.metadata.image.TestImages.broker;
import static io.lograft.metadata.image.TestImages.cluster;
import static io.lograft.metadata.image.TestImages.leader;
import static io.lograft.metadata.image.TestImages.partitions;
import static io.lograft.metadata.image.TestImages.removed;
import static io.lograft.metadata.image.TestImages.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lograft.base.TopicId;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.metadata.image.TestImages;
import io.lograft.proto.metadata.v1.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TopicCatalogFeedTest {
    private static final TopicId FLIGHTS = new TopicId(1, 1);
    private static final TopicId TRAINS = new TopicId(2, 2);

    private final TestImages history = new TestImages();
    private final List<TopicCatalog> told = new ArrayList<>();
    private final TopicCatalogFeed feed = new TopicCatalogFeed(told::add);

    @Test
    void groupsHearOfTopicsAndNotOfLeaders() {
        history.step(
                cluster(), broker(1, "a"), broker(2, "b"), topic(FLIGHTS, "flights"), partitions(FLIGHTS, 3, 1, 2));
        feed.begin(history.image());
        assertEquals(new TopicCatalog.Entry(FLIGHTS, "flights", 3), last().topic("flights"));
        step(leader(FLIGHTS, 0, 2, 2));
        assertEquals(1, told.size());

        step(topic(TRAINS, "trains"), partitions(TRAINS, 1, 1));
        assertEquals(List.of("flights", "trains"), List.copyOf(last().names()));
        step(more(TRAINS));
        assertEquals(2, last().topic(TRAINS).partitions());
        step(removed(FLIGHTS));
        assertNull(last().topic(FLIGHTS));
        assertNull(last().topic("flights"));
        assertEquals(history.image().version(), last().version());
        assertEquals(4, told.size());
    }

    private TopicCatalog last() {
        return told.get(told.size() - 1);
    }

    /** A second partition. */
    private static MetadataRecord more(TopicId id) {
        MetadataRecord.Builder added = partitions(id, 1, 2).toBuilder();
        added.getPartitionsBuilder().setFirstPartition(1);
        return added.build();
    }

    private void step(MetadataRecord... records) {
        feed.onImage(history.step(records));
    }
}
