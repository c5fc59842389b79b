package io.lograft.broker.request;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/** One request in the {@link RequestChain}. Thread-safe. */
public final class Request {
    private final Caller caller;
    private final RequestKind kind;
    private final EventLoop loop;
    private final RequestChain chain;
    private final @Nullable Refusal refusal;
    private final long arrivedNs;

    Request(Caller caller, RequestKind kind, EventLoop loop, RequestChain chain, @Nullable Refusal refusal) {
        this.caller = caller;
        this.kind = kind;
        this.loop = loop;
        this.chain = chain;
        this.refusal = refusal;
        this.arrivedNs = loop.clock().monotonicNs();
    }

    public Caller caller() {
        return caller;
    }

    public RequestKind kind() {
        return kind;
    }

    /** The loop of the caller's connection. */
    public EventLoop loop() {
        return loop;
    }

    /** Why the request must not execute; null if it may. */
    public @Nullable Refusal refusal() {
        return refusal;
    }

    /** As {@link #refusal()}, for one partition of a request whose partitions succeed or fail separately. */
    public @Nullable Refusal refusal(TopicIdPartition partition) {
        Refusal denied = chain.authorize(caller, kind, new Resource.TopicById(partition.topicId()));
        return denied != null ? denied : refusal;
    }

    /** Whether the caller may see a resource, for filtering a list. A denial is not audited. */
    public boolean allows(Resource resource) {
        return chain.authorizer().allows(caller, kind, resource);
    }

    /** As {@link #allows(Resource)}, for another kind of request. */
    public boolean allows(RequestKind other, Resource resource) {
        return chain.authorizer().allows(caller, other, resource);
    }

    /** Authorizes a resource that the request names; null if the caller is allowed. */
    public @Nullable Refusal denial(Resource resource) {
        return chain.authorize(caller, kind, resource);
    }

    /** Counts bytes of record batches that were received or sent. */
    public void transferred(long bytes) {
        chain.listener().onBytes(kind, bytes);
        if (kind == RequestKind.FETCH) {
            chain.quotas().onFetched(caller, bytes);
        }
    }

    /** Records the outcome and the latency. */
    public void answered(ErrorCode outcome) {
        chain.listener().onAnswered(kind, loop.clock().monotonicNs() - arrivedNs, outcome);
    }
}
