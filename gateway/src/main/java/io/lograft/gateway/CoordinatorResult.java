package io.lograft.gateway;

import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.core.AdminCalls;
import io.lograft.client.core.Failures;
import io.lograft.proto.v1.Error;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces a response that says {@code NOT_COORDINATOR} with that of the group's coordinator. It makes no attempt once the caller has given up,
 * because a late commit could undo a newer one. Immutable.
 */
@NullMarked
record CoordinatorResult<Q, P>(CallType<Q, P> type, Function<Q, String> group, Function<P, Error> error)
        implements Forwarding.Completion<Q, P> {
    private static final long PAUSE_MS = 100;

    boolean isIncomplete(Q request, P local) {
        return Failures.code(error.apply(local)) == ErrorCode.NOT_COORDINATOR;
    }

    @Override
    public CompletableFuture<P> complete(LoopGateway here, Q request, P local, BooleanSupplier cancelled) {
        return attempt(here, request, cancelled, here.loop().clock().monotonicMs() + Forwarding.TIMEOUT_MS);
    }

    private CompletableFuture<P> attempt(LoopGateway here, Q request, BooleanSupplier cancelled, long deadlineMs) {
        LongSupplier leftMs = () -> Math.max(1, deadlineMs - here.loop().clock().monotonicMs());
        return here.groupCalls()
                .findCoordinator(group.apply(request), leftMs.getAsLong())
                .thenCompose(coordinator -> {
                    if (cancelled.getAsBoolean()) {
                        throw new LograftException(ErrorCode.TIMED_OUT, "the caller has stopped waiting");
                    }
                    return AdminCalls.once(here.net(), here.loop(), coordinator, type, request, leftMs.getAsLong());
                })
                .thenCompose(response -> {
                    ErrorCode code = Failures.code(error.apply(response));
                    if ((code != ErrorCode.NOT_COORDINATOR && code != ErrorCode.NOT_READY)
                            || leftMs.getAsLong() <= 2 * PAUSE_MS) {
                        return CompletableFuture.completedFuture(response);
                    }
                    CompletableFuture<Boolean> paused = new CompletableFuture<>();
                    here.loop().schedule(PAUSE_MS, () -> paused.complete(true));
                    return paused.thenCompose(now -> attempt(here, request, cancelled, deadlineMs));
                });
    }
}
