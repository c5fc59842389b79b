package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.proto.group.v1.ShareClaim;
import io.lograft.proto.internal.v1.ShareState;
import io.lograft.proto.internal.v1.TransactionResponse;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A partition leader's claim of a share group's state, or its write under that claim.
 *
 * @param token for a claim: a number that no earlier one has had
 */
@NullMarked
public record StoreShareState(ShareState state, TopicCatalog topics, long token)
        implements Operation<GroupsImage, TransactionResponse> {
    @Override
    public Decision<StateRecord, TransactionResponse> decide(GroupsImage image, long nowMs) {
        GroupImage group = image.group(state.getGroup());
        TopicIdPartition id =
                new TopicIdPartition(TopicId.fromBytes(state.getTopicId().toByteArray()), state.getPartition());
        TopicCatalog.Entry topic = topics.topic(id.topicId());
        if (topic == null || id.partition() >= topic.partitions()) {
            return refused(ErrorCode.NOT_READY, "the coordinator does not know partition " + id + " yet");
        }
        int knownPartitions = CheckedOffsets.knownPartitions(topic, group.offsets(), Map.of());
        return state.getClaim().getToken() == 0 ? claim(group, id, knownPartitions) : write(group, id, knownPartitions);
    }

    private Decision<StateRecord, TransactionResponse> claim(
            GroupImage group, TopicIdPartition id, int knownPartitions) {
        GroupOffset stored = group.offsets().get(id);
        if (!group.isShare() || (stored == null && group.members().isEmpty())) {
            return refused(
                    ErrorCode.UNKNOWN_GROUP,
                    "group '" + state.getGroup() + "' is no queue with members; join it first");
        }
        ShareClaim before = group.offsets().claim(id);
        if (before.getLeaderEpoch() > state.getClaim().getLeaderEpoch()) {
            return fenced();
        }
        // A partition that was added after the queue began is read from its start.
        long initial = id.partition() >= knownPartitions ? 0 : state.getOffset();
        long offset = stored == null ? initial : stored.offset();
        if (offset < 0) {
            return Decision.noChange(TransactionResponses.DONE);
        }
        ShareClaim claim = before.toBuilder()
                .setLeaderEpoch(state.getClaim().getLeaderEpoch())
                .setToken(Math.max(token, before.getToken() + 1))
                .setSequence(0)
                .build();
        return new Decision<>(
                records(group, id, offset, knownPartitions, claim),
                TransactionResponse.newBuilder()
                        .setShare(state.toBuilder().setOffset(offset).setClaim(claim))
                        .build());
    }

    private Decision<StateRecord, TransactionResponse> write(
            GroupImage group, TopicIdPartition id, int knownPartitions) {
        ShareClaim before = group.offsets().claim(id);
        if (before.getToken() != state.getClaim().getToken()) {
            return fenced();
        }
        if (state.getClaim().getSequence() <= before.getSequence()) {
            return Decision.noChange(TransactionResponses.DONE);
        }
        return new Decision<>(
                records(group, id, state.getOffset(), knownPartitions, state.getClaim()), TransactionResponses.DONE);
    }

    private List<StateRecord> records(
            GroupImage group, TopicIdPartition id, long offset, int knownPartitions, ShareClaim claim) {
        StateRecord record = GroupRecords.share(state.getGroup(), id, offset, knownPartitions, claim);
        return List.of(CheckedOffsets.withRewind(record, id, offset, topics, group.offsets()));
    }

    private static Decision<StateRecord, TransactionResponse> fenced() {
        return refused(
                ErrorCode.FENCED_LEADER_EPOCH, "the partition has a newer leader, or the queue was reset or deleted");
    }

    private static Decision<StateRecord, TransactionResponse> refused(ErrorCode code, String message) {
        return Decision.noChange(TransactionResponses.refused(code, message));
    }
}
