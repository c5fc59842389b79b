package io.lograft.client;

import io.lograft.base.TopicPartition;
import java.util.OptionalLong;

/** What the application's thread knows of a partition that it reads. Owned by that thread. */
final class AssignedPartition {
    private static final int UNKNOWN = -1;

    private final TopicPartition partition;
    private long generation;
    private long position = UNKNOWN;
    private long highWatermark = UNKNOWN;
    private int lastEpoch = UNKNOWN;
    private long committed = UNKNOWN;
    private int committedEpoch = UNKNOWN;
    private long readInPoll = UNKNOWN;
    private long positionBefore;
    private int epochBefore;
    private int groupEpoch = UNKNOWN;
    private boolean sought;
    private boolean paused;

    AssignedPartition(TopicPartition partition) {
        this.partition = partition;
    }

    TopicPartition partition() {
        return partition;
    }

    /** Counts the seeks. */
    long generation() {
        return generation;
    }

    /** Next offset to return; -1 until the leader has said where that is. */
    long position() {
        return position;
    }

    /** End of what is committed, as last heard; -1 before that. */
    long highWatermark() {
        return highWatermark;
    }

    /** Committed records that the application has not read, as last heard; empty if either end is unknown. */
    OptionalLong lag() {
        return position < 0 || highWatermark < 0
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, highWatermark - position));
    }

    /** Leader epoch of the last record that was read since the last seek; -1 if none. */
    int lastEpoch() {
        return lastEpoch;
    }

    boolean isPaused() {
        return paused;
    }

    void pause(boolean on) {
        paused = on;
    }

    /** Whether it was ever said where to begin. */
    boolean isSought() {
        return sought;
    }

    /** A new seek: what was fetched for the one before is void. Returns the new generation. */
    long seek(long newPosition, long newGeneration) {
        sought = true;
        position = newPosition;
        generation = newGeneration;
        lastEpoch = UNKNOWN;
        readInPoll = UNKNOWN;
        return generation;
    }

    /** The last poll read from this record on, but does not return it. What it returns is still not known to be processed. */
    void takeBack(long offset, int leaderEpoch) {
        position = offset;
        lastEpoch = leaderEpoch;
    }

    /** Goes back to what is known to be processed, given the last poll. */
    void forget(long poll) {
        if (readInPoll == poll) {
            takeBack(positionBefore, epochBefore);
        }
    }

    /** Fetches anew from where the application is. Returns the new generation. */
    long refetch(long newGeneration) {
        generation = newGeneration;
        return generation;
    }

    void read(int leaderEpoch) {
        lastEpoch = leaderEpoch;
    }

    void moveTo(long newPosition) {
        position = newPosition;
    }

    /** The leader said where the position is. */
    void relocate(long newPosition) {
        position = newPosition;
        lastEpoch = UNKNOWN;
    }

    /** Records are about to be read for this poll, the highest so far. */
    void beginPoll(long poll) {
        if (readInPoll != poll) {
            readInPoll = poll;
            positionBefore = position;
            epochBefore = lastEpoch;
        }
    }

    /** How far the application has come with what polls before this one returned; null if that is not known. */
    OffsetAndMetadata doneBefore(long poll) {
        boolean reading = readInPoll == poll;
        long done = reading ? positionBefore : position;
        return done < 0 ? null : new OffsetAndMetadata(done, reading ? epochBefore : lastEpoch, "");
    }

    /** This is committed, or about to be. */
    void committed(OffsetAndMetadata offset) {
        committed = offset.offset();
        committedEpoch = offset.leaderEpoch();
        if (committed > positionBefore) {
            // The application has processed some of the last poll, and a later commit must not take that back.
            positionBefore = committed;
            epochBefore = committedEpoch;
        }
    }

    boolean hasCommit() {
        return committed != UNKNOWN;
    }

    boolean isCommitted(OffsetAndMetadata offset) {
        // After a truncation, the same offset can be reached again in a later epoch.
        return committed == offset.offset() && (committedEpoch == UNKNOWN || committedEpoch >= offset.leaderEpoch());
    }

    /** The epoch in which the group gave this partition; -1 if it was assigned by hand. */
    int groupEpoch() {
        return groupEpoch;
    }

    void givenIn(int epoch) {
        groupEpoch = epoch;
    }

    void heard(long newHighWatermark) {
        highWatermark = newHighWatermark;
    }
}
