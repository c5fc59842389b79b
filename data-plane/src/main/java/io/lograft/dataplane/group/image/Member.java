package io.lograft.dataplane.group.image;

import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.proto.group.v1.ClassicMember;

/**
 * A member as it presented itself.
 *
 * @param start as in force: with the defaults filled in, and not resuming
 * @param classic empty but in a classic group
 */
public record Member(MemberStart start, ClassicMember classic) {
    /** Includes the member's session and connection, which a follower needs once it leads. */
    private static final int OVERHEAD_BYTES = 560;

    /** Held by the member, its assignment and its connection. */
    private static final int ID_COPIES = 3;

    /** Chosen by the member. */
    public String id() {
        return start.memberId();
    }

    Member sharing(GroupSubscription equal) {
        return new Member(
                new MemberStart(
                        start.group(),
                        start.memberId(),
                        start.resuming(),
                        start.instanceId(),
                        start.clientId(),
                        start.clientHost(),
                        start.rack(),
                        equal,
                        start.assignor(),
                        start.sessionTimeoutMs(),
                        start.rebalanceTimeoutMs()),
                classic);
    }

    /** What it takes, but for its subscription, which it shares with others. */
    long bytes() {
        return OVERHEAD_BYTES
                + ID_COPIES * (HeapBytes.of(start.memberId()) + HeapBytes.of(start.instanceId()))
                + HeapBytes.of(start.group())
                + HeapBytes.of(start.clientId())
                + HeapBytes.of(start.clientHost())
                + HeapBytes.of(start.rack())
                + HeapBytes.of(start.assignor())
                + classic.getSerializedSize();
    }
}
