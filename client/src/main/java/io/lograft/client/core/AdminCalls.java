package io.lograft.client.core;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.Backoff;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.Rng;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.DescribeTopicsRequest;
import io.lograft.proto.v1.DescribeTopicsResponse;
import io.lograft.proto.v1.Error;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Calls that any node serves: one node after the other until one answers or the time is up; a {@link Route} leads to others.
 * A call that may have been carried out is made again, and the answer then says that it is in doubt: an "exists already"
 * may be the caller's own doing. Any thread may call; futures complete on the client's loop.
 */
public final class AdminCalls {
    private static final long ATTEMPT_MS = 5_000;
    private static final long IMPATIENT_ATTEMPT_MS = 1_500;
    private static final long SLOW_ATTEMPT_MS = 20_000;
    private static final long PATIENT_ATTEMPT_MS = 60_000;

    /** One node's certificate may be bad, so a call tries others. */
    private static final int REJECTIONS_MAX = 5;

    /** The statuses that every node would end the call with. */
    private static final Set<ErrorCode> REFUSALS = EnumSet.of(
            ErrorCode.UNSUPPORTED_VERSION,
            ErrorCode.NOT_ALLOWED,
            ErrorCode.INVALID_REQUEST,
            ErrorCode.INVALID_TOPIC,
            ErrorCode.UNKNOWN_TOPIC,
            ErrorCode.UNKNOWN_PARTITION,
            ErrorCode.BATCH_TOO_LARGE);

    /**
     * An answer.
     *
     * @param reply may carry an error that is not worth a retry
     * @param doubted whether an earlier attempt may have been carried out
     */
    public record Answer<P>(P reply, boolean doubted) {}

    /** Whom a call asks. On the client's loop. */
    interface Route<P> {
        /**
         * The next node.
         *
         * @param failures how many attempts were in vain
         */
        Address next(int failures);

        /** A node has refused for now. Returns whether it told whom to ask, so that there is no reason to wait. */
        default boolean isRedirectedBy(P refusal) {
            return false;
        }
    }

    private final Net net;
    private final EventLoop loop;
    private final MetadataWatch metadata;
    private final Backoff backoff;
    private final Rng rng;
    private final long attemptMs;

    public AdminCalls(Net net, EventLoop loop, MetadataWatch metadata, Backoff backoff, Rng rng) {
        this(net, loop, metadata, backoff, rng, ATTEMPT_MS);
    }

    private AdminCalls(Net net, EventLoop loop, MetadataWatch metadata, Backoff backoff, Rng rng, long attemptMs) {
        this.net = net;
        this.loop = loop;
        this.metadata = metadata;
        this.backoff = backoff;
        this.rng = rng;
        this.attemptMs = attemptMs;
    }

    /**
     * Makes a change to the topics that have these names now. Their ids are looked up first, so that a delayed or repeated attempt
     * cannot change a topic that was recreated meanwhile.
     *
     * @param request builds the request from the id of each name, which is empty for an unknown topic
     */
    public <Q, P> CompletableFuture<Answer<P>> changeTopics(
            CallType<Q, P> type,
            Collection<String> names,
            Function<Function<String, ByteString>, Q> request,
            Function<P, Error> error,
            long timeoutMs) {
        List<String> named =
                names.stream().filter(name -> !name.isEmpty()).distinct().toList();
        if (named.isEmpty()) {
            return call(type, request.apply(name -> ByteString.EMPTY), error, true, timeoutMs);
        }
        long deadlineMs = nowMs() + timeoutMs;
        DescribeTopicsRequest lookup = DescribeTopicsRequest.newBuilder()
                .addAllNames(named)
                .setSummary(true)
                .build();
        return call(Rpc.DESCRIBE_TOPICS, lookup, DescribeTopicsResponse::getError, false, timeoutMs)
                .thenCompose(found -> {
                    Map<String, ByteString> ids = new HashMap<>();
                    found.reply().getTopicsList().forEach(topic -> ids.put(topic.getName(), topic.getId()));
                    return call(
                            type,
                            request.apply(name -> ids.getOrDefault(name, ByteString.EMPTY)),
                            error,
                            true,
                            Math.max(1, deadlineMs - nowMs()));
                });
    }

    /** The same, for questions of which a silent node must not keep the answer for long. */
    AdminCalls impatient() {
        return new AdminCalls(net, loop, metadata, backoff, rng, IMPATIENT_ATTEMPT_MS);
    }

    /**
     * The same, for questions that take a node long to answer: brokers are asked, and a large plan takes seconds. Asking again
     * meanwhile would only have it worked out twice.
     */
    public AdminCalls patient() {
        return new AdminCalls(net, loop, metadata, backoff, rng, PATIENT_ATTEMPT_MS);
    }

    /**
     * Makes the call until it is answered.
     *
     * @param errorOf the reply's error
     * @param change whether it changes something, and so may take its time
     */
    public <Q, P> CompletableFuture<Answer<P>> call(
            CallType<Q, P> type, Q request, Function<P, Error> errorOf, boolean change, long timeoutMs) {
        return call(this::anyNode, type, request, errorOf, change, timeoutMs);
    }

    /** As above, by a route of its own. */
    <Q, P> CompletableFuture<Answer<P>> call(
            Route<P> route,
            CallType<Q, P> type,
            Q request,
            Function<P, Error> errorOf,
            boolean change,
            long timeoutMs) {
        Attempts<Q, P> attempts = new Attempts<>(route, type, request, errorOf, change, timeoutMs);
        metadata.connect(timeoutMs).whenComplete((view, failed) -> loop.run(() -> attempts.begin(failed)));
        return attempts.result;
    }

    /** One attempt at one node. */
    public static <Q, P> CompletableFuture<P> once(
            Net net, EventLoop loop, Address node, CallType<Q, P> type, Q request, long timeoutMs) {
        CompletableFuture<P> result = new CompletableFuture<>();
        net.call(node, type, request, timeoutMs, loop, new CallHandler<>() {
            @Override
            public void onReply(P reply) {
                result.complete(reply);
            }

            @Override
            public void onFailure(Closed cause) {
                result.completeExceptionally(new LograftException(cause.code(), node + ": " + cause.message()));
            }
        });
        return result;
    }

    /** Of the clock by which calls time out, for what takes several of them. */
    long nowMs() {
        return loop.clock().monotonicMs();
    }

    /** The node that is being watched first, then all in turn. */
    Address anyNode(int failures) {
        return failures == 0 ? metadata.nearestNode() : metadata.nextNode();
    }

    private final class Attempts<Q, P> {
        private final Route<P> route;
        private final CallType<Q, P> type;
        private final Q request;
        private final Function<P, Error> errorOf;
        private final boolean change;
        private final long timeoutMs;
        private final long deadlineMs;
        private final CompletableFuture<Answer<P>> result = new CompletableFuture<>();
        private final AttemptTimeout attemptTimeout;
        private boolean doubted;

        private int failures;
        private int rejections;
        private String lastFailure = "no response yet";

        private Attempts(
                Route<P> route,
                CallType<Q, P> type,
                Q request,
                Function<P, Error> errorOf,
                boolean change,
                long timeoutMs) {
            this.route = route;
            this.type = type;
            this.request = request;
            this.errorOf = errorOf;
            this.change = change;
            this.timeoutMs = timeoutMs;
            this.attemptTimeout = new AttemptTimeout(change ? Math.max(attemptMs, SLOW_ATTEMPT_MS) : attemptMs);

            this.deadlineMs = loop.clock().monotonicMs() + timeoutMs;
        }

        private void begin(Throwable failed) {
            if (failed != null) {
                result.completeExceptionally(failed);
            } else {
                attempt();
            }
        }

        private void attempt() {
            if (metadata.isClosed()) {
                result.completeExceptionally(Failures.closed("client"));
                return;
            }
            long leftMs = deadlineMs - loop.clock().monotonicMs();
            if (leftMs <= 0) {
                result.completeExceptionally(timedOut());
                return;
            }
            Address node = route.next(failures);
            long limitMs = Math.min(leftMs, attemptTimeout.nextMs());
            net.call(node, type, request, limitMs, loop, new CallHandler<>() {
                @Override
                public void onReply(P reply) {
                    answered(node, reply);
                }

                @Override
                public void onFailure(Closed cause) {
                    failed(node, cause);
                }
            });
        }

        private void answered(Address node, P reply) {
            ErrorCode code = Failures.code(errorOf.apply(reply));
            if (!code.retriable()) {
                result.complete(new Answer<>(reply, doubted));
                return;
            }
            doubted |= code == ErrorCode.UNKNOWN_OUTCOME || code == ErrorCode.TIMED_OUT;
            lastFailure = node + ": " + code + " " + errorOf.apply(reply).getMessage();
            if (route.isRedirectedBy(reply)) {
                attempt();
            } else {
                again();
            }
        }

        private void failed(Address node, Closed cause) {
            metadata.onUnusable(node, cause);
            attemptTimeout.onFailure(cause.code());

            boolean rejected = cause.code() == ErrorCode.UNAUTHENTICATED;
            if (REFUSALS.contains(cause.code()) || (rejected && ++rejections == REJECTIONS_MAX)) {
                result.completeExceptionally(Failures.of(cause));
                return;
            }
            doubted |= !cause.refused() && !rejected;
            LograftException login = metadata.loginFailure();
            if (login != null && (rejected || cause.code() == ErrorCode.THROTTLED)) {
                result.completeExceptionally(login);
                return;
            }
            lastFailure = node + ": " + cause.code() + " " + cause.message();
            again();
        }

        private void again() {
            loop.schedule(backoff.delayMs(++failures, rng), this::attempt);
        }

        private LograftException timedOut() {
            String call = type.name().substring(type.name().indexOf('/') + 1);
            boolean unknown = change && doubted;
            return new LograftException(
                    unknown ? ErrorCode.UNKNOWN_OUTCOME : ErrorCode.TIMED_OUT,
                    call + " got no response within " + timeoutMs + " ms (last seen: " + lastFailure + "); "
                            + (unknown
                                    ? "the change may or may not have been applied; check before retrying"
                                    : "check that the cluster has a controller, and try again"));
        }
    }
}
