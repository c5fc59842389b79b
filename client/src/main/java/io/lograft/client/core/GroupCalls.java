package io.lograft.client.core;

import io.lograft.base.Address;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.core.AdminCalls.Answer;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.FindCoordinatorRequest;
import io.lograft.proto.v1.FindCoordinatorResponse;
import io.lograft.proto.v1.LeaderHint;
import io.lograft.proto.v1.OffsetError;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Calls that only a group's coordinator serves: finds it, and finds it again when it has moved. Any thread may call;
 * futures complete on the client's loop.
 */
public final class GroupCalls {
    private final AdminCalls calls;

    public GroupCalls(AdminCalls calls) {
        this.calls = calls;
    }

    /**
     * Where the group's coordinator is, as any node tells; there is one once the group is needed for the first time.
     * {@link ErrorCode#INVALID_GROUP}, {@link ErrorCode#TIMED_OUT}.
     */
    public CompletableFuture<Address> findCoordinator(String group, long timeoutMs) {
        FindCoordinatorRequest request = FindCoordinatorRequest.newBuilder()
                .setGroup(group)
                .setAnyName(true)
                .build();
        return calls.call(Rpc.FIND_COORDINATOR, request, FindCoordinatorResponse::getError, false, timeoutMs)
                .thenApply(answer -> {
                    if (Failures.code(answer.reply().getError()) != ErrorCode.NONE) {
                        throw Failures.of(answer.reply().getError());
                    }
                    Address found = CoordinatorRoute.address(answer.reply().getCoordinator());
                    if (found == null) {
                        throw new LograftException(
                                ErrorCode.NO_LEADER,
                                "group '" + group + "' has no coordinator at the moment; try again in a while");
                    }
                    return found;
                });
    }

    /**
     * Makes the call until the coordinator answers it.
     *
     * @param errorOf the reply's error
     * @param coordinatorOf whom a refusal names
     */
    public <Q, P> CompletableFuture<Answer<P>> call(
            String group,
            CallType<Q, P> type,
            Q request,
            Function<P, Error> errorOf,
            Function<P, LeaderHint> coordinatorOf,
            long timeoutMs) {
        return findCoordinator(group, timeoutMs)
                .thenCompose(coordinator -> calls.call(
                        new CoordinatorRoute<>(coordinator, calls::anyNode, coordinatorOf),
                        type,
                        request,
                        errorOf,
                        true,
                        timeoutMs));
    }

    /** What a caller hears when some of its offsets were refused. */
    public static LograftException refusal(List<OffsetError> refused, int asked) {
        LograftException why = Failures.of(refused.get(0).getError());
        return new LograftException(
                why.code(),
                refused.size() + " of " + asked + " offsets were not committed, the first of partition "
                        + refused.get(0).getPartition() + ": " + why.getMessage());
    }
}
