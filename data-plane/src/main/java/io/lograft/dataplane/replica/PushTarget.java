package io.lograft.dataplane.replica;

/** The pushing end of one attached replica. Owned by the partition's loop. */
public interface PushTarget {
    /** The log has grown. */
    void dataAppended();

    /** The high watermark or the log start has moved. */
    void boundsMoved();

    /** Whether the follower has a large backlog on this link, and has confirmed some of it since this monotonic time. */
    boolean isBusySince(long sinceMs);

    /** Ends the attempt: nothing more is pushed, later acknowledgements of it are dropped. Harmless when repeated. */
    void detach();
}
