package io.lograft.base;

import java.nio.ByteBuffer;
import java.util.List;

/** One direction of a conversation, seen by its sender. Owned by the loop that it was opened or accepted on. */
public interface Link<M> {
    /** Queues a message. Dropped if the link is closed. Must not be called on and on while {@link #isReady} is false. */
    void send(M message);

    /**
     * Runs the task, on any thread, once nothing refers to the content of the messages sent so far, so that their buffers can be reused. A
     * link that hands the messages themselves to its peer never runs it.
     */
    default void afterSent(Runnable task) {}

    /** Whether {@link #sendSerialized} may be called. That stays so until the next {@link #send}. */
    default boolean takesSerialized() {
        return false;
    }

    /** As {@link #send}, for the parts of a serialized message. Direct buffers are not copied; see {@link #afterSent}. */
    default void sendSerialized(List<ByteBuffer> parts) {
        throw new UnsupportedOperationException("this link takes only messages");
    }

    /** Whether little enough is queued that sending more makes sense; {@link LinkHandler#onReady} follows a false. */
    boolean isReady();

    /** Stops or resumes taking messages from the peer, so that its sends queue up on its side. */
    void setReading(boolean reading);

    /**
     * Ends the conversation. The peer's handler sees it closed; the own handler is not called again. What was sent
     * before is delivered if the network allows.
     */
    void close();

    /** As {@link #close}, telling the peer why. */
    void closeWithError(ErrorCode code, String message);
}
