package io.lograft.dataplane.group.image;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.proto.group.v1.OffsetOrigin;
import io.lograft.proto.group.v1.ShareClaim;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Committed offsets of a group, by topic. Immutable. */
public final class Offsets {
    static final Offsets NONE = new Offsets(TreePMap.empty(), 0, 0);

    private static final int TOPIC_BYTES = 150;

    private final PSortedMap<TopicId, PSortedMap<Integer, CommittedOffset>> byTopic;
    private final int size;
    private final long bytes;

    private Offsets(PSortedMap<TopicId, PSortedMap<Integer, CommittedOffset>> byTopic, int size, long bytes) {
        this.byTopic = byTopic;
        this.size = size;
        this.bytes = bytes;
    }

    /** Null if there is none. */
    public GroupOffset get(TopicIdPartition id) {
        CommittedOffset offset = committed(id);
        return offset == null ? null : offset.of(id);
    }

    /**
     * One of these offsets as a consumer needs it. An offset that was committed without a leader epoch gets the epoch of that
     * time once its partition may have lost records, so that the consumer detects the truncation. Until then it stays as it was
     * committed: the coordinator's metadata may have been behind, and too low an epoch makes a consumer read records again.
     */
    public GroupOffset toResume(GroupOffset offset, TopicCatalog topics) {
        CommittedOffset stored = committed(offset.id());
        int epoch = stored == null ? -1 : stored.epochAtCommit();
        return epoch >= 0 && topics != null && topics.lostRecordsSince(offset.id(), epoch)
                ? new GroupOffset(offset.id(), offset.offset(), epoch, offset.metadata(), offset.committedAtMs())
                : offset;
    }

    /** The epoch to store with an offset that has none, or -1. Repeating a commit must not hide a loss since the first one. */
    public int epochAtCommit(GroupOffset next, TopicCatalog topics) {
        CommittedOffset stored = committed(next.id());
        return stored != null && stored.offset() == next.offset() && stored.epochAtCommit() >= 0
                ? stored.epochAtCommit()
                : topics.leaderEpoch(next.id());
    }

    /** Unspecified if there is no offset. */
    public OffsetOrigin origin(TopicIdPartition id) {
        CommittedOffset offset = committed(id);
        return offset == null ? OffsetOrigin.OFFSET_ORIGIN_UNSPECIFIED : offset.origin();
    }

    /** The committed offset, or the higher one from which the group has moved back in a mirror topic; 0 if there is none. */
    public long reached(TopicIdPartition id) {
        CommittedOffset offset = committed(id);
        return offset == null ? 0 : Math.max(offset.offset(), offset.rewoundFrom());
    }

    /** Without a token unless a leader has claimed the partition for a share group. */
    public ShareClaim claim(TopicIdPartition id) {
        CommittedOffset offset = committed(id);
        return offset == null ? ShareClaim.getDefaultInstance() : offset.share();
    }

    /** By topic and index. */
    public List<GroupOffset> all() {
        List<GroupOffset> all = new ArrayList<>(size);
        byTopic.keySet().forEach(topic -> all.addAll(of(topic)));
        return all;
    }

    /** Those of one topic, by index. */
    public List<GroupOffset> of(TopicId topic) {
        List<GroupOffset> offsets = new ArrayList<>();
        byTopic.getOrDefault(topic, TreePMap.empty())
                .forEach((index, offset) -> offsets.add(offset.of(new TopicIdPartition(topic, index))));
        return offsets;
    }

    /** Topics with an offset, in order. */
    public Set<TopicId> topics() {
        return byTopic.keySet();
    }

    /** How many there are. */
    public int size() {
        return size;
    }

    /** Partitions from this index on were added after the group began to read the topic; 0 if that is not recorded. */
    public int knownPartitions(TopicId topic) {
        PSortedMap<Integer, CommittedOffset> ofTopic = byTopic.get(topic);
        if (ofTopic == null) {
            return 0;
        }
        int known = ofTopic.firstEntry().getValue().knownPartitions();
        // The lowest offset may have been written by a release without the count.
        return known > 0 ? known : ofTopic.lastEntry().getValue().knownPartitions();
    }

    /** The highest index with an offset; -1 if the topic has none. */
    public int highestPartition(TopicId topic) {
        PSortedMap<Integer, CommittedOffset> ofTopic = byTopic.get(topic);
        return ofTopic == null ? -1 : ofTopic.lastKey();
    }

    /** How many of the topic's partitions have an offset. */
    public int size(TopicId topic) {
        PSortedMap<Integer, CommittedOffset> ofTopic = byTopic.get(topic);
        return ofTopic == null ? 0 : ofTopic.size();
    }

    /** Whether committing the offset takes more memory. */
    public boolean growsWith(GroupOffset offset) {
        CommittedOffset before = committed(offset.id());
        return before == null || HeapBytes.of(offset.metadata()) > HeapBytes.of(before.metadata());
    }

    long bytes() {
        return bytes + (long) TOPIC_BYTES * byTopic.size();
    }

    Offsets with(TopicIdPartition id, CommittedOffset offset) {
        CommittedOffset before = committed(id);
        PSortedMap<Integer, CommittedOffset> ofTopic = byTopic.getOrDefault(id.topicId(), TreePMap.empty());
        return new Offsets(
                byTopic.plus(id.topicId(), ofTopic.plus(id.partition(), offset)),
                before == null ? size + 1 : size,
                bytes + offset.bytes() - (before == null ? 0 : before.bytes()));
    }

    Offsets without(TopicIdPartition id) {
        CommittedOffset before = committed(id);
        if (before == null) {
            return this;
        }
        PSortedMap<Integer, CommittedOffset> left = byTopic.get(id.topicId()).minus(id.partition());
        return new Offsets(
                left.isEmpty() ? byTopic.minus(id.topicId()) : byTopic.plus(id.topicId(), left),
                size - 1,
                bytes - before.bytes());
    }

    private CommittedOffset committed(TopicIdPartition id) {
        PSortedMap<Integer, CommittedOffset> ofTopic = byTopic.get(id.topicId());
        return ofTopic == null ? null : ofTopic.get(id.partition());
    }
}
