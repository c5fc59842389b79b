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
    record Place(long baseOffset, long position, int bytes) {
        static final Place UNKNOWN = new Place(-1, 0, 0);

        long end() {
            return position + bytes;
        }
    }

    final long offset;
    State state = State.AVAILABLE;

    /** Its failed attempts, and the one in progress. */
    short deliveries;

    /** See {@link Suspects}. */
    boolean suspect;

    /** The end of its delay or lock, or when its dead letter is tried again; 0 for none. */
    long dueMs;

    /** The lock duration that its holder was told, and renews by. */
    int lockMs;

    Place place = Place.UNKNOWN;

    /** A hash of its key; 0 for none. */
    int key;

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

    boolean isDeliverable() {
        return state == State.AVAILABLE && predecessor() == null;
    }
}
