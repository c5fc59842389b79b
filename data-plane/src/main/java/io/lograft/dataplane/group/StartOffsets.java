package io.lograft.dataplane.group;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.group.image.Offsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Where a group resumes: at its committed offset, or at the beginning of a partition that was added after the group
 * began to read the topic. The latter is reported as offset 0, so it needs no support in clients. Pure.
 */
@NullMarked
final class StartOffsets {
    /** The commit time that marks the start of an added partition; see {@code group.proto}. */
    private static final long NEVER_COMMITTED = -1;

    private StartOffsets() {}

    /** All start offsets that the group's records imply, by topic and index. */
    static List<GroupOffset> all(Offsets offsets, @Nullable TopicCatalog topics) {
        List<GroupOffset> all = new ArrayList<>(offsets.size());
        for (TopicId id : offsets.topics()) {
            TopicCatalog.Entry topic = topics == null ? null : topics.topic(id);
            int known = offsets.knownPartitions(id);
            if (topic == null || known == 0 || known >= topic.partitions()) {
                all.addAll(offsets.of(id));
                continue;
            }
            for (int index = 0; index < Math.max(topic.partitions(), offsets.highestPartition(id) + 1); index++) {
                GroupOffset start = recorded(offsets, new TopicIdPartition(id, index));
                if (start != null) {
                    all.add(start);
                }
            }
        }
        return all;
    }

    /** The start offset that the group's records imply; null if the consumer chooses. */
    static @Nullable GroupOffset recorded(Offsets offsets, TopicIdPartition id) {
        return start(offsets, id, offsets.knownPartitions(id.topicId()));
    }

    /**
     * The start offset for the member that is assigned the partition; null if the member chooses. If the offsets carry no
     * partition count, all partitions above the highest committed one count as added.
     *
     * @param firstAssigned the topic's partition count when it was first assigned to the group, or 0
     */
    static @Nullable GroupOffset assigned(Offsets offsets, TopicIdPartition id, int firstAssigned) {
        if (!offsets.topics().contains(id.topicId())) {
            return start(offsets, id, firstAssigned);
        }
        int known = offsets.knownPartitions(id.topicId());
        return start(offsets, id, known > 0 ? known : offsets.highestPartition(id.topicId()) + 1);
    }

    /** The start offset in a partition that is newer than the group's subscription. */
    static GroupOffset orBeginning(Offsets offsets, TopicIdPartition id) {
        GroupOffset committed = offsets.get(id);
        return committed != null ? committed : new GroupOffset(id, 0, -1, "", NEVER_COMMITTED);
    }

    private static @Nullable GroupOffset start(Offsets offsets, TopicIdPartition id, int knownPartitions) {
        GroupOffset committed = offsets.get(id);
        boolean added = knownPartitions > 0 && id.partition() >= knownPartitions;
        return added ? orBeginning(offsets, id) : committed;
    }
}
