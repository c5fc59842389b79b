package io.lograft.dataplane.group;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupMemberListener;
import io.lograft.dataplane.api.group.GroupMembership;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberAssignment;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.group.image.PartitionSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One connection of a member: posts what the member says to the partition's loop, and knows what the member was told, and
 * which partitions it may therefore still be reading. But for the methods of {@link GroupMembership}, owned by that loop.
 */
final class MemberConnection implements GroupMembership {
    /** How it ended. */
    private record End(ErrorCode error, String message, LeaderHint coordinator) {}

    private static final GroupSubscription NO_SUBSCRIPTION = new GroupSubscription(List.of(), "");

    private final EventLoop loop;
    private MemberStart start;
    private final GroupMemberListener listener;

    private LiveGroup group;
    private End end;
    private boolean placed;
    private boolean joined;
    private long newest;
    private PartitionSet told = PartitionSet.EMPTY;
    /** What assignments took away, and the member has not released: number of the assignment → partitions. */
    private final TreeMap<Long, PartitionSet> owed = new TreeMap<>();

    MemberConnection(EventLoop loop, MemberStart start, GroupMemberListener listener) {
        this.loop = loop;
        this.start = start;
        this.listener = listener;
    }

    // -- what the member says, from any thread

    @Override
    public void onAlive() {
        post(live -> live.alive(this));
    }

    @Override
    public void released(long assignment) {
        post(live -> live.released(this, assignment));
    }

    @Override
    public void commit(List<GroupOffset> offsets, GroupReply<List<RefusedOffset>> reply) {
        loop.execute(() -> {
            if (end == null) {
                group.commit(this, offsets, reply);
            } else {
                reply.onError(end.error(), "nothing was committed: " + end.message(), end.coordinator());
            }
        });
    }

    @Override
    public void subscribe(GroupSubscription subscription) {
        post(live -> live.subscribe(this, subscription));
    }

    @Override
    public void leave() {
        post(live -> live.leave(this));
    }

    @Override
    public void disconnected() {
        post(live -> live.disconnected(this));
    }

    private void post(Consumer<LiveGroup> action) {
        loop.execute(() -> {
            if (end == null) {
                action.accept(group);
            }
        });
    }

    // -- on the loop

    MemberStart start() {
        return start;
    }

    /** Where the member's words go from now on. */
    void attach(LiveGroup to) {
        group = to;
        // The image holds one copy of a subscription for all members. Keep only what the session needs.
        start = new MemberStart(
                to.name(),
                start.memberId(),
                start.resuming(),
                start.instanceId(),
                "",
                "",
                "",
                NO_SUBSCRIPTION,
                "",
                start.sessionTimeoutMs(),
                start.rebalanceTimeoutMs());
    }

    /** Whether the connection is to become its member's newest: true once. */
    boolean takePlace() {
        boolean first = !placed;
        placed = true;
        return first;
    }

    /** Whether the member knows that it is in the group. */
    boolean joined() {
        return joined && end == null;
    }

    void join(String assignor) {
        if (end == null) {
            joined = true;
            listener.onJoined(Math.toIntExact(start.sessionTimeoutMs()), assignor);
        }
    }

    /**
     * Tells what the member may read, if it does not know. The first assignment is always told. It holds nothing that the
     * member owes: what it has done there may not be committed yet, and it would go on from an older offset.
     *
     * @param revoked what it may have been reading until now, if this is the first
     */
    void assign(
            int groupEpoch,
            PartitionSet readable,
            PartitionSet revoked,
            Function<TopicIdPartition, GroupOffset> starts) {
        if (newest > 0 && readable.equals(told)) {
            return;
        }
        newest++;
        PartitionSet added = readable.minus(told);
        // What an earlier connection was told is not known here; so the member may be reading all that it has.
        owed.put(newest, newest == 1 ? revoked : told.minus(readable));
        owed.values().removeIf(PartitionSet::isEmpty);
        told = readable;
        List<GroupOffset> offsets = new ArrayList<>();
        added.stream().map(starts).filter(Objects::nonNull).forEach(offsets::add);
        listener.onAssignment(new MemberAssignment(newest, groupEpoch, List.copyOf(readable), offsets));
    }

    void acknowledged(long assignment) {
        owed.headMap(assignment, true).clear();
    }

    /** Whether something was taken away that the member has yet to release. */
    boolean owesRelease() {
        return !owed.isEmpty();
    }

    /** What was taken away, and the member has yet to release. */
    PartitionSet owed() {
        return PartitionSet.union(owed.values());
    }

    /** Whether the member has heard its first assignment. */
    boolean assigned() {
        return newest > 0;
    }

    /** What the member may be reading at this moment. */
    PartitionSet inUse() {
        return owed().plus(told);
    }

    void end(ErrorCode error, String message, LeaderHint coordinator) {
        if (end == null) {
            end = new End(error, message, coordinator);
            listener.onEnded(error, message, coordinator);
        }
    }

    /** The member's end is gone already: there is nobody to tell. */
    void gone() {
        end = new End(ErrorCode.UNKNOWN_MEMBER, "the connection broke", LeaderHint.UNKNOWN);
    }
}
