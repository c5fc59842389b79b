package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.proto.group.v1.SharePage;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Deletes the pages that a reset or a deletion has left without a claim, some at a time, because they may not fit its batch. Replies whether those
 * were all.
 */
@NullMarked
public record ForgetPages() implements Operation<GroupsImage, Boolean> {
    @Override
    public Decision<StateRecord, Boolean> decide(GroupsImage image, long nowMs) {
        for (Map.Entry<String, GroupImage> group : image.groups().entrySet()) {
            for (TopicIdPartition id : group.getValue().pages().partitions()) {
                List<StateRecord> records = leftOver(group.getKey(), group.getValue(), id);
                if (!records.isEmpty()) {
                    return new Decision<>(records, false);
                }
            }
        }
        return Decision.noChange(true);
    }

    /** Deletions for one batch; none if the partition is claimed, or has no page. */
    static List<StateRecord> leftOver(String name, GroupImage group, TopicIdPartition id) {
        return group.offsets().claim(id).getToken() != 0
                ? List.of()
                : group.pages().of(id).keySet().stream()
                        .limit(GroupLimits.scaled(ForgetTopic.OFFSETS_MAX, name))
                        .map(page -> GroupRecords.page(
                                name, id, SharePage.newBuilder().setId(page).build()))
                        .toList();
    }
}
