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
import io.lograft.proto.group.v1.SharePage;
import io.lograft.proto.group.v1.ShareWindow;
import io.lograft.proto.internal.v1.ShareState;
import io.lograft.proto.internal.v1.TransactionResponse;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A partition leader's claim of a share group's state, or its write under that claim.
 *
 * @param token for a claim: a number that no earlier one has had
 */
@NullMarked
public record StoreShareState(ShareState state, TopicCatalog topics, long token)
        implements Operation<GroupsImage, TransactionResponse> {
    private static final int RESPONSE_PAGE_BYTES = 256 << 10;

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
        return state.getClaim().getToken() == 0
                ? claim(group, id, knownPartitions)
                : write(group, id, knownPartitions, nowMs);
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
        List<StateRecord> leftOver = ForgetPages.leftOver(state.getGroup(), group, id);
        if (!leftOver.isEmpty()) {
            return new Decision<>(
                    leftOver,
                    TransactionResponses.refused(
                            ErrorCode.NOT_READY, "the queue's state from before its reset is being deleted"));
        }
        boolean begins =
                state.getStartsCount() > id.partition() && group.offsets().size(id.topicId()) == 0;
        // Once the queue has begun, a partition without state is read from its start.
        boolean fromStart = !begins && (id.partition() >= knownPartitions || state.getStartsCount() > 0);
        long offset = stored != null ? stored.offset() : fromStart ? 0 : state.getOffset();
        if (offset < 0) {
            return Decision.noChange(TransactionResponses.DONE);
        }
        ShareClaim claim = before.toBuilder()
                .setLeaderEpoch(state.getClaim().getLeaderEpoch())
                .setToken(Math.max(token, before.getToken() + 1))
                .setSequence(0)
                .clearSuspectHolders()
                .clearLockMs()
                .clearHoldersUntilMs()
                .build();
        int known = begins ? state.getStartsCount() : knownPartitions;
        List<StateRecord> records = new ArrayList<>(records(group, id, offset, known, claim));
        if (begins) {
            records.addAll(otherStarts(id));
        }
        return new Decision<>(
                records,
                TransactionResponse.newBuilder()
                        .setShare(state.toBuilder()
                                .clearStarts()
                                .setOffset(offset)
                                .setClaim(claim.toBuilder().addAllPages(pages(group, id, 0))))
                        .build());
    }

    /** As many as one response takes. */
    private static List<SharePage> pages(GroupImage group, TopicIdPartition id, long fromId) {
        List<SharePage> pages = new ArrayList<>();
        int bytes = 0;
        for (SharePage page : group.pages().of(id).tailMap(fromId).values()) {
            pages.add(page);
            bytes += page.getSerializedSize();
            if (bytes >= RESPONSE_PAGE_BYTES) {
                break;
            }
        }
        return pages;
    }

    /** Stores the start of the topic's other partitions, so that it does not depend on when their first worker comes. */
    private List<StateRecord> otherStarts(TopicIdPartition claimed) {
        return IntStream.range(0, state.getStartsCount())
                .filter(index -> index != claimed.partition())
                .mapToObj(index -> GroupRecords.share(
                        state.getGroup(),
                        new TopicIdPartition(claimed.topicId(), index),
                        state.getStarts(index).getOffset(),
                        state.getStartsCount(),
                        ShareClaim.newBuilder()
                                .setWindow(ShareWindow.newBuilder()
                                        .setEndEpoch(state.getStarts(index).getLeaderEpoch())
                                        .build()
                                        .toByteString())
                                .build()))
                .toList();
    }

    private Decision<StateRecord, TransactionResponse> write(
            GroupImage group, TopicIdPartition id, int knownPartitions, long nowMs) {
        ShareClaim before = group.offsets().claim(id);
        if (before.getToken() != state.getClaim().getToken()) {
            return fenced();
        }
        if (state.hasPagesFrom()) {
            ShareClaim.Builder next = ShareClaim.newBuilder().addAllPages(pages(group, id, state.getPagesFrom()));
            return Decision.noChange(TransactionResponse.newBuilder()
                    .setShare(ShareState.newBuilder().setClaim(next))
                    .build());
        }
        if (state.getClaim().getSequence() <= before.getSequence()) {
            return Decision.noChange(written(before));
        }
        ShareClaim claim =
                withoutBusyHolders(group, id, nowMs).toBuilder().clearPages().build();
        List<StateRecord> records = new ArrayList<>(records(group, id, state.getOffset(), knownPartitions, claim));
        state.getClaim().getPagesList().forEach(page -> records.add(GroupRecords.page(state.getGroup(), id, page)));
        return new Decision<>(records, written(claim));
    }

    /** Leaves out the workers that hold a suspect of another partition. Only the coordinator sees all leaders of a queue. Every renewal is a write, so an older state than the lock duration is that of a failed leader. */
    private ShareClaim withoutBusyHolders(GroupImage group, TopicIdPartition id, long nowMs) {
        if (state.getClaim().getSuspectHoldersCount() == 0) {
            return state.getClaim();
        }
        Set<Long> free = new LinkedHashSet<>(state.getClaim().getSuspectHoldersList());
        for (GroupOffset other : group.offsets().all()) {
            if (!other.id().equals(id)) {
                ShareClaim theirs = group.offsets().claim(other.id());
                if (nowMs < theirs.getHoldersUntilMs()) {
                    theirs.getSuspectHoldersList().forEach(free::remove);
                }
            }
        }
        return state.getClaim().toBuilder()
                .clearSuspectHolders()
                .addAllSuspectHolders(free)
                .setHoldersUntilMs(nowMs + state.getClaim().getLockMs())
                .build();
    }

    private TransactionResponse written(ShareClaim stored) {
        Set<Long> refused = new LinkedHashSet<>(state.getClaim().getSuspectHoldersList());
        stored.getSuspectHoldersList().forEach(refused::remove);
        return refused.isEmpty()
                ? TransactionResponses.DONE
                : TransactionResponse.newBuilder()
                        .setShare(ShareState.newBuilder().addAllRefusedHolders(refused))
                        .build();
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
