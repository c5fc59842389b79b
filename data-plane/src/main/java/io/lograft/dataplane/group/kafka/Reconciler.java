package io.lograft.dataplane.group.kafka;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.group.image.Assignment;
import io.lograft.dataplane.group.image.Member;
import io.lograft.dataplane.group.image.Reconciliation;
import io.lograft.dataplane.group.op.GroupEdits;
import io.lograft.dataplane.group.op.ReleasePartitions;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Moves a Kafka member of either protocol towards the target that the coordinator has computed. */
final class Reconciler {
    private Reconciler() {}

    /** Stores a member; {@code old} is its earlier state, or the static member that it replaces. */
    static void enroll(GroupDraft draft, @Nullable Member old, Member member) {
        if (old == null
                || !old.start().subscription().equals(member.start().subscription())
                || !old.start().assignor().equals(member.start().assignor())) {
            draft.put(GroupEdits.joined(draft.group()));
        }
        if (old == null || old.id().equals(member.id())) {
            draft.put(member);
        } else {
            draft.replace(old, member);
        }
    }

    /**
     * The member gets the target's epoch and new partitions only after it has revoked those outside its target.
     *
     * @param reported the partitions that it owns; null if it did not say
     */
    static void reconcile(
            GroupDraft draft, String id, int knownEpoch, @Nullable Collection<TopicIdPartition> reported) {
        Assignment assignment = draft.group().assignments().of(id);
        Reconciliation received = assignment.reconciliation();
        if (hasRevoked(received, reported)) {
            received = received.released();
            received = received.revoke(received.owned().minus(assignment.target()));
        }
        if (hasRevoked(received, reported)) {
            // Epoch 0 means joining, so a member gets 1 even before the group's first targets.
            received = received.released()
                    .advance(Math.max(1, draft.group().generation()), knownEpoch)
                    .grant(assignment.readable());
        }
        store(draft, id, received);
    }

    /** Also hands over the partitions that the member has revoked or was never told about. */
    static void store(GroupDraft draft, String id, Reconciliation received) {
        Assignment assignment = draft.group().assignments().of(id);
        draft.put(id, assignment.with(received));
        draft.run(new ReleasePartitions(draft.name(), id, assignment.revoked().minus(received.owned())));
    }

    private static boolean hasRevoked(Reconciliation received, @Nullable Collection<TopicIdPartition> reported) {
        return received.revoking().isEmpty()
                || (reported != null && reported.stream().noneMatch(received.revoking()::contains));
    }
}
