package io.lograft.gateway;

import io.lograft.base.Address;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.core.AdminCalls;
import io.lograft.client.core.AttemptTimeout;
import io.lograft.client.core.Failures;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.Error;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces a response that says {@code NOT_COORDINATOR} with that of the group's coordinator. It makes no attempt once the caller has given up,
 * because a late commit could undo a newer one. Immutable.
 */
@NullMarked
record CoordinatorResult<Q, P>(CallType<Q, P> type, Function<Q, String> group, Function<P, Error> error)
        implements Forwarding.Completion<Q, P> {
    private static final long PAUSE_MS = 100;
    private static final long ATTEMPT_MS = 2_000;

    boolean isIncomplete(Q request, P local) {
        return Failures.code(error.apply(local)) == ErrorCode.NOT_COORDINATOR;
    }

    @Override
    public CompletableFuture<P> complete(LoopGateway here, Q request, P local, BooleanSupplier cancelled) {
        return new Attempts(here, request, cancelled).next();
    }

    /** Owned by the caller's loop. */
    private final class Attempts {
        private final LoopGateway here;
        private final Q request;
        private final BooleanSupplier cancelled;
        private final long deadlineMs;
        private final AttemptTimeout timeout = new AttemptTimeout(ATTEMPT_MS);

        /** A repeated deletion would report the group as unknown. */
        private final boolean repeatable = !type.name().equals(Rpc.DELETE_GROUP.name());

        Attempts(LoopGateway here, Q request, BooleanSupplier cancelled) {
            this.here = here;
            this.request = request;
            this.cancelled = cancelled;
            this.deadlineMs = here.loop().clock().monotonicMs() + Forwarding.TIMEOUT_MS;
        }

        CompletableFuture<P> next() {
            return here.groupCalls()
                    .findCoordinator(group.apply(request), leftMs())
                    .thenCompose(this::ask);
        }

        private CompletableFuture<P> ask(Address coordinator) {
            if (cancelled.getAsBoolean()) {
                throw new LograftException(ErrorCode.TIMED_OUT, "the caller has stopped waiting");
            }
            CompletableFuture<P> call = AdminCalls.once(
                    here.net(),
                    here.loop(),
                    coordinator,
                    type,
                    request,
                    repeatable ? timeout.nextMs(leftMs()) : leftMs());
            return call.handle((response, failed) -> {
                        ErrorCode code = failed == null
                                ? Failures.code(error.apply(response))
                                : Failures.of(failed).code();
                        timeout.onFailure(code);
                        return failed == null
                                ? code == ErrorCode.NOT_COORDINATOR || code == ErrorCode.NOT_READY
                                : repeatable && code.retriable();
                    })
                    .thenCompose(again -> again && leftMs() > 2 * PAUSE_MS ? afterPause() : call);
        }

        private CompletableFuture<P> afterPause() {
            CompletableFuture<Boolean> paused = new CompletableFuture<>();
            here.loop().schedule(PAUSE_MS, () -> paused.complete(true));
            return paused.thenCompose(now -> next());
        }

        private long leftMs() {
            return Math.max(1, deadlineMs - here.loop().clock().monotonicMs());
        }
    }
}
