package io.lograft.dataplane.group.classic;

import io.lograft.base.Decision;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.op.CheckedOffsets;
import java.util.List;

/**
 * A member commits how far it has come. The coordinator does not know who reads what: what fences it is the generation, which
 * still counts while the next one is being prepared, so that members can commit before they join it.
 */
public record CommitClassicOffsets(
        String group, String member, int generation, List<GroupOffset> offsets, TopicCatalog topics)
        implements Operation<GroupsImage, CommitClassicOffsets.Reply> {
    /** What became of it; with an error nothing is written, otherwise all but the refused ones. */
    public record Reply(ClassicError error, List<RefusedOffset> refused) {}

    /** UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION; and for single offsets UNKNOWN_TOPIC, INVALID_REQUEST. */
    @Override
    public Decision<StateRecord, Reply> decide(GroupsImage image, long nowMs) {
        ClassicError refused = Classic.check(image.group(group), member, generation);
        if (refused != ClassicError.NONE) {
            return Decision.noChange(new Reply(refused, List.of()));
        }
        CheckedOffsets checked =
                CheckedOffsets.of(group, offsets, topics, image.group(group).offsets());
        return new Decision<>(checked.records(), new Reply(ClassicError.NONE, checked.refused()));
    }
}
