package io.lograft.dataplane.group.kafka;

import static io.lograft.proto.group.v1.GroupType.GROUP_TYPE_CLASSIC;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupPhase;
import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberRequest.Commit;
import io.lograft.dataplane.api.group.MemberRequest.FetchOffsets;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.Member;
import io.lograft.dataplane.group.image.Offsets;
import io.lograft.dataplane.group.image.PartitionSet;
import io.lograft.dataplane.group.image.Reconciliation;
import io.lograft.dataplane.group.op.CheckedOffsets;
import io.lograft.dataplane.group.op.Outcome;
import io.lograft.dataplane.group.op.SetOffsets;
import io.lograft.proto.group.v1.GroupRecord;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Commits and fetches offsets under Kafka's rules, which fence by generation or member epoch instead of by ownership. */
public final class KafkaOffsets {
    private KafkaOffsets() {}

    /** A negative offset deletes the committed one: clients read both as "no offset". */
    public static MemberResult<List<RefusedOffset>> commit(
            GroupDraft draft, Commit request, LongFunction<Outcome> budget) {
        GroupImage group = draft.group();
        MemberError error = checkCommit(group, request);
        if (error != MemberError.NONE) {
            return MemberResult.status(error);
        }
        if (request.offsets().size() > GroupLimits.scaled(GroupLimits.OFFSETS, draft.name())) {
            return MemberResult.status(MemberError.INVALID_COMMIT_OFFSET_SIZE);
        }
        if (group.members().isEmpty() && draft.full() != null) {
            return MemberResult.status(MemberError.GROUP_MAX_SIZE_REACHED);
        }
        CheckedOffsets checked = admit(
                draft,
                request.offsets().stream()
                        .filter(offset -> offset.offset() >= 0)
                        .toList(),
                budget);
        PartitionSet deleted = PartitionSet.of(request.offsets().stream()
                .filter(offset -> offset.offset() < 0 && group.offsets().get(offset.id()) != null)
                .map(GroupOffset::id)
                .toList());
        GroupRecords.supersede(draft.name(), group.transactions(), deleted).forEach(draft::add);
        deleted.forEach(id -> draft.add(GroupRecords.noOffset(draft.name(), id)));
        checked.records().forEach(draft::add);
        if (!group.exists()) {
            draft.put(GroupRecord.newBuilder()
                    .setType(GROUP_TYPE_CLASSIC)
                    .setEmptySinceMs(draft.nowMs())
                    .build());
        } else if (group.members().isEmpty()
                && draft.nowMs() - group.record().getEmptySinceMs() > SetOffsets.EMPTY_SINCE_PRECISION_MS) {
            draft.put(group.record().toBuilder().setEmptySinceMs(draft.nowMs()).build());
        }
        return MemberResult.of(checked.refused());
    }

    /** If the budget refuses an existing group's growth in bytes, the offsets that need no memory are still committed. */
    private static CheckedOffsets admit(GroupDraft draft, List<GroupOffset> offsets, LongFunction<Outcome> budget) {
        Offsets before = draft.group().offsets();
        CheckedOffsets all = CheckedOffsets.of(draft.name(), offsets, draft.topics(), before);
        Outcome admitted = draft.group().exists() && offsets.stream().anyMatch(before::growsWith)
                ? budget.apply(draft.growth(all.records()))
                : Outcome.DONE;
        return admitted.done()
                ? all
                : CheckedOffsets.of(
                        draft.name(),
                        offsets,
                        draft.topics(),
                        before,
                        Map.of(),
                        offset -> before.growsWith(offset)
                                ? new RefusedOffset(offset.id(), admitted.error(), admitted.message())
                                : null);
    }

    private static MemberError checkCommit(GroupImage group, Commit request) {
        boolean transactional = request.transaction() != null;
        // Before KIP-447, a producer did not name the member.
        boolean anonymous = transactional && request.member().equals(new MemberRequest.Identity("", ""));
        if (request.epoch() < 0 && (anonymous || group.members().isEmpty())) {
            return MemberError.NONE;
        }
        if (!group.exists()) {
            return request.supportsMemberEpochs() ? MemberError.GROUP_ID_NOT_FOUND : MemberError.ILLEGAL_GENERATION;
        }
        if (group.isClassic()) {
            MemberError error = Fencing.generation(group, request.member(), request.epoch());
            return error == MemberError.NONE && !transactional && group.phase() == GroupPhase.COMPLETING_REBALANCE
                    ? MemberError.REBALANCE_IN_PROGRESS
                    : error;
        }
        Member member = group.members().get(request.member().memberId());
        if (member == null || member.protocol() == MemberProtocol.GRPC) {
            return MemberError.UNKNOWN_MEMBER_ID;
        }
        if (member.consumerProtocol() && !request.supportsMemberEpochs()) {
            return MemberError.UNSUPPORTED_VERSION;
        }
        Reconciliation reported = group.assignments().of(member.id()).reconciliation();
        boolean current = request.epoch() == reported.epoch()
                || (request.epoch() < reported.epoch()
                        && request.offsets().stream()
                                .map(GroupOffset::id)
                                .allMatch(reported.ownedAt(request.epoch())::contains));
        return current ? MemberError.NONE : stale(member);
    }

    /** Added partitions get no implied start offset: Kafka clients apply {@code auto.offset.reset} to them. */
    public static MemberResult<List<GroupOffset>> fetch(
            GroupImage group, FetchOffsets request, @Nullable TopicCatalog topics) {
        String id = request.memberId();
        if (group.exists() && !group.isClassic() && (id != null || request.epoch() >= 0)) {
            Member member = id == null ? null : group.members().get(id);
            if (member == null) {
                return MemberResult.status(MemberError.UNKNOWN_MEMBER_ID);
            }
            if (group.epochOf(member) != request.epoch()) {
                return MemberResult.status(stale(member));
            }
        }
        List<TopicIdPartition> partitions = request.partitions();
        PartitionSet unstable = request.requireStable() ? group.transactions().unstable() : PartitionSet.EMPTY;
        return MemberResult.of(
                (partitions == null ? group.offsets().all().stream().map(GroupOffset::id) : partitions.stream())
                        .map(partition -> unstable.contains(partition)
                                ? new GroupOffset(partition, FetchOffsets.UNSTABLE, -1, "", 0)
                                : group.offsets().get(partition))
                        .filter(Objects::nonNull)
                        .map(offset -> group.offsets().toResume(offset, topics))
                        .toList());
    }

    private static MemberError stale(Member member) {
        return member.consumerProtocol() ? MemberError.STALE_MEMBER_EPOCH : MemberError.ILLEGAL_GENERATION;
    }
}
