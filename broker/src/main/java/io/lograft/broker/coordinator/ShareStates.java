package io.lograft.broker.coordinator;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.broker.request.Messages;
import io.lograft.proto.internal.v1.ShareState;
import io.lograft.proto.v1.Error;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Stores the state of a share group's partition at the group's coordinator. */
public interface ShareStates {
    /**
     * The coordinator's answer.
     *
     * @param error has the code NONE on success
     * @param stored what the coordinator holds now; null if there is no state, or after an error
     */
    record Reply(Error error, @Nullable ShareState stored) {
        public static Reply of(@Nullable ShareState stored) {
            return new Reply(Error.getDefaultInstance(), stored);
        }

        public static Reply refused(ErrorCode code, String message) {
            return new Reply(Messages.error(code, message), null);
        }

        public ErrorCode code() {
            return Messages.code(error);
        }

        public boolean failed() {
            return code() != ErrorCode.NONE;
        }
    }

    /** A state without a token claims the stored one, and a state with a token replaces it. Called on the loop, where it answers once, in a later task. */
    void store(ShareState state, EventLoop loop, Consumer<Reply> reply);
}
