package io.lograft.dataplane.group.kafka;

import com.google.protobuf.ByteString;
import io.lograft.dataplane.api.group.GroupPhase;
import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberRequest.Identity;
import io.lograft.dataplane.api.group.MemberRequest.Sync;
import io.lograft.dataplane.api.group.MemberRequest.Synced;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.group.image.Assignment;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.Member;
import io.lograft.proto.group.v1.GroupRecord;
import org.jspecify.annotations.Nullable;

/** Decides SyncGroup requests. */
public final class ClassicSync {
    private ClassicSync() {}

    /** Checks the request, and stores the assignments if it is the leader's first of the generation. */
    public static MemberError accept(GroupDraft draft, Sync request) {
        GroupImage group = draft.group();
        String id = request.member().memberId();
        MemberError error = Fencing.generation(group, request.member(), request.generation());
        if (error != MemberError.NONE) {
            return error;
        }
        if (differs(request.protocolType(), group.protocolType())
                || !supports(group.members().get(id), request.protocol())) {
            return MemberError.INCONSISTENT_GROUP_PROTOCOL;
        }
        // The protocol of a member can change when the group migrates between its join and its sync.
        if (differs(request.protocol(), protocol(group, id))) {
            return group.isClassic() && !group.needsTargets()
                    ? MemberError.INCONSISTENT_GROUP_PROTOCOL
                    : MemberError.REBALANCE_IN_PROGRESS;
        }
        if (group.isClassic()
                && group.phase() == GroupPhase.COMPLETING_REBALANCE
                && ClassicJoin.leader(group).equals(id)) {
            for (String member : group.members().ids()) {
                draft.put(member, new Assignment(request.assignments().getOrDefault(member, ByteString.EMPTY)));
            }
            GroupRecord.Builder record = group.record().toBuilder();
            record.getClassicBuilder().setAssignedGeneration(group.generation());
            draft.put(record.build());
        }
        return MemberError.NONE;
    }

    /** The answer to an accepted request; null while it must wait for the leader's. */
    public static @Nullable MemberResult<Synced> answer(
            GroupImage group, Identity who, int generation, @Nullable String expectedProtocol, TopicCatalog topics) {
        String id = who.memberId();
        MemberError error = Fencing.generation(group, who, generation);
        if (error != MemberError.NONE) {
            return MemberResult.status(error);
        }
        if ((group.isClassic() && group.needsTargets()) || differs(expectedProtocol, protocol(group, id))) {
            return MemberResult.status(MemberError.REBALANCE_IN_PROGRESS);
        }
        if (group.isClassic() && group.phase() == GroupPhase.COMPLETING_REBALANCE) {
            return null;
        }
        ByteString assignment = group.isClassic()
                ? group.assignments().of(id).classic()
                : ConsumerProtocol.granted(group, group.members().get(id), topics);
        return MemberResult.of(new Synced(group.protocolType(), protocol(group, id), assignment));
    }

    private static String protocol(GroupImage group, String id) {
        return group.isClassic()
                ? group.record().getClassic().getProtocol()
                : group.members().get(id).classic().getProtocols(0).getName();
    }

    private static boolean supports(Member member, @Nullable String protocol) {
        return member.classic().getProtocolsList().stream().anyMatch(own -> !differs(protocol, own.getName()));
    }

    private static boolean differs(@Nullable String sent, String actual) {
        return sent != null && !sent.equals(actual);
    }
}
