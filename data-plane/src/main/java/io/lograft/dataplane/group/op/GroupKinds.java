package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.proto.group.v1.GroupRecord;
import io.lograft.proto.group.v1.GroupType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Keeps share groups and other groups apart: a name belongs to one kind until its group is deleted. Pure. */
@NullMarked
public final class GroupKinds {
    /** Why there are no share groups yet. */
    public static final String NEEDS_LEVEL =
            "queues need feature level 9; once all nodes are upgraded, run: lograft feature upgrade";

    private GroupKinds() {}

    /** Why the group cannot be used as a share group, or as another one; null if it can. */
    public static @Nullable String conflict(String name, GroupImage group, boolean asQueue) {
        if (!group.exists() || group.isShare() == asQueue) {
            return null;
        }
        return "group '" + name + "' is "
                + (asQueue
                        ? "a consumer group, not a queue (share group)"
                        : "a queue (share group), not a consumer group")
                + "; use another name, or delete it";
    }

    /** Refuses the commit for a group of the other kind. A group that it creates is of this kind. */
    public static Operation<GroupsImage, CommitReply> only(
            boolean asQueue, String name, TopicCatalog topics, Operation<GroupsImage, CommitReply> commit) {
        return (image, nowMs) -> {
            if (asQueue && !topics.hasQueues()) {
                return CommitReply.refused(ErrorCode.UNSUPPORTED_VERSION, NEEDS_LEVEL);
            }
            GroupImage before = image.group(name);
            String conflict = conflict(name, before, asQueue);
            if (conflict != null) {
                return CommitReply.refused(ErrorCode.UNKNOWN_GROUP, conflict);
            }
            Decision<StateRecord, CommitReply> decision = commit.decide(image, nowMs);
            if (!asQueue || before.exists() || decision.records().isEmpty()) {
                return decision;
            }
            List<StateRecord> records = new ArrayList<>(decision.records());
            records.add(GroupRecords.group(
                    name,
                    GroupRecord.newBuilder()
                            .setType(GroupType.GROUP_TYPE_SHARE)
                            .setEmptySinceMs(nowMs)
                            .build()));
            return new Decision<>(records, decision.reply());
        };
    }
}
