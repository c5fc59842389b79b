package io.lograft.dataplane.group;

import io.lograft.dataplane.api.group.MemberStart;

/**
 * How long a member stays in its group without a sign of life. A sign of life only writes down its time; {@link Deadlines}
 * looks again when the session would have ended. Owned by the partition's loop.
 */
final class MemberSession {
    /** How long a member without an instance id has to come back when its connection breaks. */
    static final long GRACE_MS = 400;

    private static final long NEVER = Long.MAX_VALUE;

    private final LiveGroup group;
    private final String member;
    private final long number;
    private long sessionTimeoutMs;
    private long rebalanceTimeoutMs;
    private boolean hasInstance;

    private MemberConnection connection;
    private boolean suspended;
    private long heardMs;
    private long silenceMaxMs;
    private long releaseDueMs = NEVER;
    private long checkMs = NEVER;

    /** A session without a connection, as after a change of coordinator: the member has its whole timeout to come back. */
    MemberSession(LiveGroup group, MemberStart start, long number, long nowMs) {
        this.group = group;
        this.member = start.memberId();
        this.number = number;
        this.heardMs = nowMs;
        update(start);
    }

    LiveGroup group() {
        return group;
    }

    String member() {
        return member;
    }

    /** Null while there is none. */
    MemberConnection connection() {
        return connection;
    }

    /** Takes the timeouts that the member asks for now. */
    void update(MemberStart start) {
        sessionTimeoutMs = start.sessionTimeoutMs();
        rebalanceTimeoutMs = start.rebalanceTimeoutMs();
        hasInstance = !start.instanceId().isEmpty();
        silenceMaxMs = sessionTimeoutMs;
    }

    void connected(MemberConnection newer, long nowMs) {
        connection = newer;
        heardMs = nowMs;
        silenceMaxMs = sessionTimeoutMs;
        releaseDueMs = NEVER;
    }

    void disconnected(long nowMs) {
        connection = null;
        heardMs = nowMs;
        silenceMaxMs = hasInstance ? sessionTimeoutMs : GRACE_MS;
        releaseDueMs = NEVER;
    }

    /** The connection is gone, and the member is not to blame. */
    void lost(long nowMs) {
        disconnected(nowMs);
        silenceMaxMs = sessionTimeoutMs;
    }

    /** The member is out in so long, unless it is heard of: removing it has just failed. */
    void extend(long ms, long nowMs) {
        heardMs = nowMs;
        silenceMaxMs = ms;
        releaseDueMs = NEVER;
    }

    void heard(long nowMs) {
        heardMs = nowMs;
    }

    /** A classic member cannot send heartbeats while it waits for a response, so it does not expire. */
    void suspend() {
        suspended = true;
    }

    /** Restarts the session timeout and cancels the rebalance timeout. */
    void resume(long nowMs) {
        suspended = false;
        heardMs = nowMs;
        releaseDueMs = NEVER;
    }

    /** A classic member has joined, and must sync within its rebalance timeout. */
    void awaitSync(long nowMs) {
        resume(nowMs);
        owesRelease(true, nowMs);
    }

    /** The member has yet to release something, or not. */
    void owesRelease(boolean owes, long nowMs) {
        if (!owes) {
            releaseDueMs = NEVER;
        } else if (releaseDueMs == NEVER) {
            releaseDueMs = nowMs + rebalanceTimeoutMs;
        }
    }

    /** When the member is out, as it stands. */
    long endMs() {
        return suspended ? NEVER : Math.min(heardMs + silenceMaxMs, releaseDueMs);
    }

    /** Why it is out. */
    String reason(long nowMs) {
        if (releaseDueMs <= nowMs) {
            return "it did not release partitions within its rebalance timeout of " + rebalanceTimeoutMs
                    + " ms; release them sooner, or raise the timeout";
        }
        return "no heartbeat was received for " + (nowMs - heardMs) + " ms, its limit is " + silenceMaxMs + " ms";
    }

    /** When {@link Deadlines} looks at it next. */
    long checkMs() {
        return checkMs;
    }

    void checkAt(long ms) {
        checkMs = ms;
    }

    /** Tells sessions apart that are due at the same time. */
    long number() {
        return number;
    }
}
