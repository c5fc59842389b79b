package io.lograft.dataplane.group.op;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.Offsets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The offsets of one commit, apart by whether they can be committed. Pure.
 *
 * @param records of those that can
 * @param refused the others
 */
public record CheckedOffsets(List<StateRecord> records, List<RefusedOffset> refused) {
    private static final int BYTES_PER_CHARACTER_MAX = 3;

    /** Of whoever may commit anything. */
    public static CheckedOffsets of(String group, List<GroupOffset> offsets, TopicCatalog topics, Offsets before) {
        return of(group, offsets, topics, before, Map.of(), any -> null);
    }

    /**
     * Of a committer who may not commit everything.
     *
     * @param check what is wrong with an offset, or null
     */
    public static CheckedOffsets of(
            String group,
            List<GroupOffset> offsets,
            TopicCatalog topics,
            Offsets before,
            Map<TopicId, Integer> firstPartitionCounts,
            Function<GroupOffset, RefusedOffset> check) {
        List<StateRecord> records = new ArrayList<>(offsets.size());
        List<RefusedOffset> refused = new ArrayList<>(0);
        for (GroupOffset offset : offsets) {
            RefusedOffset problem = check.apply(offset);
            problem = problem == null ? check(topics, offset) : problem;
            if (problem == null) {
                TopicCatalog.Entry topic = topics.topic(offset.id().topicId());
                StateRecord record =
                        GroupRecords.offset(group, offset, knownPartitions(topic, before, firstPartitionCounts));
                int epoch = offset.leaderEpoch() < 0 ? before.epochAtCommit(offset, topics) : -1;
                record = epoch < 0 ? record : GroupRecords.committedInEpoch(record, epoch);
                records.add(withRewind(record, offset.id(), offset.offset(), topics, before));
            } else {
                refused.add(problem);
            }
        }
        return new CheckedOffsets(records, refused);
    }

    /** Keeps a cluster link from undoing a move backwards. */
    static StateRecord withRewind(
            StateRecord record, TopicIdPartition id, long offset, TopicCatalog topics, Offsets before) {
        return topics.isMirrored(id.topicId()) && offset < before.reached(id)
                ? GroupRecords.rewound(record, before.reached(id))
                : record;
    }

    /** The count stays as it was at the first commit until every partition has an offset of its own. */
    static int knownPartitions(TopicCatalog.Entry topic, Offsets before, Map<TopicId, Integer> firstPartitionCounts) {
        int committed = before.size(topic.id());
        if (committed == 0) {
            return firstPartitionCounts.getOrDefault(topic.id(), topic.partitions());
        }
        if (committed >= topic.partitions()) {
            return committed;
        }
        int known = before.knownPartitions(topic.id());
        return known > 0 ? known : before.highestPartition(topic.id()) + 1;
    }

    private static RefusedOffset check(TopicCatalog topics, GroupOffset offset) {
        TopicIdPartition id = offset.id();
        TopicCatalog.Entry topic = topics.topic(id.topicId());
        if (topic == null) {
            return new RefusedOffset(
                    id,
                    ErrorCode.UNKNOWN_TOPIC,
                    "there is no topic with the id " + id.topicId()
                            + "; if it was deleted, its offsets were deleted too");
        }
        if (id.partition() >= topic.partitions()) {
            return new RefusedOffset(
                    id,
                    ErrorCode.UNKNOWN_PARTITION,
                    "topic '" + topic.name() + "' has no partition " + id.partition() + ", it has 0.."
                            + (topic.partitions() - 1) + "; correct the request");
        }
        if (offset.offset() < 0) {
            return invalid(id, topic, "it is " + offset.offset() + ", and must be 0 or more");
        }
        int bytes = utf8Bytes(offset.metadata());
        return bytes <= GroupLimits.METADATA_BYTES
                ? null
                : invalid(
                        id,
                        topic,
                        "its metadata has " + bytes + " bytes, at most " + GroupLimits.METADATA_BYTES
                                + " are allowed; keep it elsewhere");
    }

    private static RefusedOffset invalid(TopicIdPartition id, TopicCatalog.Entry topic, String why) {
        return new RefusedOffset(
                id,
                ErrorCode.INVALID_REQUEST,
                "the offset of " + topic.name() + "-" + id.partition() + " was refused: " + why);
    }

    /** Exact only where it matters. */
    private static int utf8Bytes(String text) {
        return text.length() * BYTES_PER_CHARACTER_MAX <= GroupLimits.METADATA_BYTES
                ? text.length()
                : text.getBytes(StandardCharsets.UTF_8).length;
    }
}
