package io.lograft.features.queues.window;

import org.jspecify.annotations.Nullable;

/** One unfinished record. A window has thousands, so it is small. */
final class Slot {
    enum State {
        DELAYED,
        AVAILABLE,
        ACQUIRED,
        REJECTED,
        EXHAUSTED,
        FINISHED
    }

    /** Where a batch lies among those that were scanned. The difference of two positions is what a read between them takes. */
    record Place(long position, int bytes) {
        static final Place UNKNOWN = new Place(0, 0);

        /** Whether a read from the {@code first} batch through this one takes more than so many bytes. Positions of an earlier window can be in any order. */
        boolean isBeyond(Place first, Place previous, long bytesMax) {
            return position < previous.position || end() - first.position > bytesMax;
        }

        long end() {
            return position + bytes;
        }
    }

    /** The deadline of an acquired record until it is sent, when a renewal starts its lock. */
    static final long UNSENT = Long.MAX_VALUE;

    final long offset;
    State state = State.AVAILABLE;

    /** Its failed attempts, and the one in progress. */
    short deliveries;

    /** See {@link Suspects}. */
    boolean suspect;

    /** The end of its delay or lock, or when its dead letter is tried again; 0 for none. */
    long dueMs;

    /** Whether its worker gave the delay, which then says nothing about how often it has failed. */
    boolean delayChosen;

    /** The lock duration that its holder was told, and renews by. */
    int lockMs;

    Place place = Place.UNKNOWN;

    /** The largest timestamp of its batch, from which retention counts; -1 if unknown. Pages do not store it, since every delivery reads the batch. */
    long timestampMs = -1;

    /** A hash of its key; 0 for none. */
    long key;

    /** With key order: an earlier record of its key is among the {@link ParkedRecords}. */
    boolean behindParked;

    /** If not 0, its lock is stored, and it has no holder once it is sent. */
    long lockId;

    /** Why it is dead, in its worker's words. */
    String reason = "";

    /** With key order, the record of its key before it. */
    @Nullable
    Slot previous;

    @Nullable
    Holder holder;

    Slot(long offset) {
        this.offset = offset;
    }

    boolean isWaiting() {
        return state == State.AVAILABLE || state == State.DELAYED;
    }

    boolean isDead() {
        return state == State.REJECTED || state == State.EXHAUSTED;
    }

    /** The latest unfinished record of its key before it. */
    @Nullable
    Slot predecessor() {
        while (previous != null && previous.state == State.FINISHED) {
            previous = previous.previous;
        }
        return previous;
    }

    /** Whether an earlier unfinished record has this one's key and an offset below {@code bound}, or this one has. */
    boolean reachesBelow(long bound) {
        Slot slot = this;
        while (slot != null && slot.offset >= bound) {
            slot = slot.predecessor();
        }
        return slot != null;
    }

    boolean isDeliverable() {
        if (behindParked) {
            return false;
        }
        return state == State.AVAILABLE && predecessor() == null;
    }
}
