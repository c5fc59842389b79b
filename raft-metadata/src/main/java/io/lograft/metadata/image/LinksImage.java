package io.lograft.metadata.image;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.base.text.Values;
import io.lograft.proto.metadata.v1.LinkRecord;
import io.lograft.proto.metadata.v1.PartitionMirror;
import io.lograft.proto.metadata.v1.PartitionNote;
import io.lograft.proto.metadata.v1.StoredLink;
import io.lograft.proto.metadata.v1.TopicMirror;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The cluster's links, and the topics that they mirror or have promoted. Immutable. */
@NullMarked
public record LinksImage(
        PSortedMap<String, StoredLink> byName, PSortedMap<TopicId, TopicMirror> topics, long sharedProducerIds) {
    public static final LinksImage EMPTY = new LinksImage(TreePMap.empty(), TreePMap.empty(), 0);

    /** Throws UNKNOWN_LINK if there is none. */
    public StoredLink require(String name) {
        StoredLink link = byName.get(name);
        if (link == null) {
            throw new LograftException(
                    ErrorCode.UNKNOWN_LINK,
                    "there is no link " + Values.shown(name) + "; " + ErrorCode.UNKNOWN_LINK.remedy());
        }
        return link;
    }

    /** The default instance for a topic that no link has touched. */
    public TopicMirror of(TopicId topic) {
        return topics.getOrDefault(topic, TopicMirror.getDefaultInstance());
    }

    /** The link that keeps the topic read-only; empty if it is writable. */
    public String ownerOf(TopicId topic) {
        TopicMirror mirror = of(topic);
        return mirror.getLink().isEmpty() ? mirror.getAdoptingLink() : mirror.getLink();
    }

    public static PartitionMirror partition(TopicMirror topic, int index) {
        return index < topic.getPartitionsCount() ? topic.getPartitions(index) : PartitionMirror.getDefaultInstance();
    }

    LinksImage apply(LinkRecord record) {
        PSortedMap<String, StoredLink> links = byName;
        for (StoredLink link : record.getLinksList()) {
            links = links.plus(link.getLink().getName(), link);
        }
        Map<TopicId, TopicMirror.Builder> changed = new HashMap<>();
        record.getTopicsList().forEach(topic -> changed.put(RecordIds.topicId(topic.getTopicId()), topic.toBuilder()));
        for (PartitionNote note : record.getNotesList()) {
            TopicMirror.Builder topic =
                    changed.computeIfAbsent(RecordIds.topicId(note.getTopicId()), id -> of(id).toBuilder());
            while (topic.getPartitionsCount() <= note.getPartition()) {
                topic.addPartitions(PartitionMirror.getDefaultInstance());
            }
            topic.setPartitions(note.getPartition(), note.getState());
        }
        PSortedMap<TopicId, TopicMirror> mirrors = topics;
        for (Map.Entry<TopicId, TopicMirror.Builder> topic : changed.entrySet()) {
            mirrors = mirrors.plus(topic.getKey(), topic.getValue().build());
        }
        return new LinksImage(
                links.minusAll(record.getRemovedLinksList()),
                mirrors,
                Math.max(sharedProducerIds, record.getSharedProducerIds()));
    }

    LinksImage without(TopicId topic) {
        return topics.containsKey(topic) ? new LinksImage(byName, topics.minus(topic), sharedProducerIds) : this;
    }

    /** What rebuilds this image from the empty one. */
    List<LinkRecord> records() {
        List<LinkRecord> records = new ArrayList<>();
        byName.values()
                .forEach(link ->
                        records.add(LinkRecord.newBuilder().addLinks(link).build()));
        topics.values()
                .forEach(topic ->
                        records.add(LinkRecord.newBuilder().addTopics(topic).build()));
        if (sharedProducerIds > 0) {
            records.add(LinkRecord.newBuilder()
                    .setSharedProducerIds(sharedProducerIds)
                    .build());
        }
        return records;
    }

    /** Without the credentials. */
    @Override
    public String toString() {
        return "links " + byName.keySet();
    }
}
