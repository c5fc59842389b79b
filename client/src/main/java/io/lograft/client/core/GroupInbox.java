package io.lograft.client.core;

import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import java.util.HashMap;
import java.util.Map;

/**
 * Hands assignments from the client's loop to whoever reads, the newest only, and knows what the reader has: what was
 * never taken need not be given back. Thread-safe.
 */
public final class GroupInbox {
    /** By partition, the serial of the newest taken assignment that had it. */
    private final Map<TopicIdPartition, Long> held = new HashMap<>();

    private LograftException lost;
    private LograftException failure;
    private GroupAssignment assignment;
    private String offeredMemberId = "";
    private volatile String memberId = "";
    private volatile boolean news;
    private volatile boolean inDoubt;

    /** What is new, or null. Costs next to nothing while there is nothing. */
    public GroupNews take() {
        return news ? takeAll() : null;
    }

    /**
     * Whether the group has not been heard of for so long that it may have gone on without the member. Until that is
     * known, reading further would most likely be done twice.
     */
    public boolean isInDoubt() {
        return inDoubt;
    }

    /** The member ID of the last assignment taken, even if the member has rejoined since; empty before the first. */
    public String memberId() {
        return memberId;
    }

    private synchronized GroupNews takeAll() {
        GroupNews taken = new GroupNews(lost, failure, assignment);
        if (assignment != null) {
            memberId = offeredMemberId;
            long serial = assignment.serial();
            assignment.partitions().keySet().forEach(partition -> held.put(partition, serial));
        }
        lost = null;
        failure = null;
        assignment = null;
        news = false;
        return taken;
    }

    synchronized void offer(GroupAssignment newest, String member) {
        offeredMemberId = member;
        assignment = newest;
        news = true;
    }

    /** The reader has acted on an assignment: what was missing in it is no longer read, unless a later one had it again. */
    synchronized void settled(long serial) {
        held.values().removeIf(since -> since < serial);
    }

    synchronized boolean holdsNothingBeyond(GroupAssignment newest) {
        return newest.partitions().keySet().containsAll(held.keySet());
    }

    synchronized void lose(LograftException why) {
        held.clear();
        assignment = null;
        lost = why;
        news = true;
    }

    synchronized void fail(LograftException why) {
        failure = why;
        news = true;
    }

    void doubt(boolean on) {
        inDoubt = on;
    }
}
