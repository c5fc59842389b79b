package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.base.Timer;
import io.lograft.dataplane.api.DeleteReply;
import io.lograft.dataplane.log.ReplicaLog;
import java.util.ArrayDeque;
import org.jspecify.annotations.NullMarked;

/** Deletions of records that wait until no failure can bring the records back. Owned by the partition's loop. */
@NullMarked
final class PendingDeletions {
    private static final long TIMEOUT_MS = 10_000;
    private static final int DELETION_BYTES = 512;

    private record Deletion(long startOffset, DeleteReply reply, Timer timeout) {}

    private final ReplicaContext context;
    private final ReplicaLog log;
    private final LeaderFollowers followers;

    /** In order of arrival, and so of offset and of deadline. */
    private final ArrayDeque<Deletion> waiting = new ArrayDeque<>(0);

    PendingDeletions(ReplicaContext context, ReplicaLog log, LeaderFollowers followers) {
        this.context = context;
        this.log = log;
        this.followers = followers;
    }

    /** The leader's log starts at this offset now. */
    void add(long startOffset, DeleteReply reply) {
        if (!context.admissionBudget().tryTake(DELETION_BYTES)) {
            reply.onError(
                    ErrorCode.THROTTLED,
                    "too many requests wait on this node to confirm the deletion; retry",
                    context.hint(log.id()));
            return;
        }
        waiting.add(new Deletion(startOffset, reply, context.loop().schedule(TIMEOUT_MS, this::onTimeout)));
        complete();
    }

    /** Answers the deletions that are confirmed by now. */
    void complete() {
        while (!waiting.isEmpty()
                && log.durableStartOffset() >= waiting.element().startOffset()
                && followers.startAtOrAfter(waiting.element().startOffset())) {
            Deletion done = takeOldest();
            done.reply().onDeleted(done.startOffset());
        }
    }

    void failAll(ErrorCode code, String message) {
        while (!waiting.isEmpty()) {
            takeOldest().reply().onError(code, message, context.hint(log.id()));
        }
    }

    private void onTimeout() {
        Deletion late = takeOldest();
        late.reply()
                .onError(
                        ErrorCode.UNKNOWN_OUTCOME,
                        "the leader of " + log.id() + " deleted the records below offset " + late.startOffset()
                                + ", but its replicas did not confirm that within " + TIMEOUT_MS
                                + " ms, so a failure could bring them back; repeat the request when they are in sync",
                        context.hint(log.id()));
    }

    private Deletion takeOldest() {
        Deletion oldest = waiting.remove();
        oldest.timeout().cancel();
        context.admissionBudget().release(DELETION_BYTES);
        return oldest;
    }
}
