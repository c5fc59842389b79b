package io.lograft.broker.schema;

import com.google.protobuf.Message;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Request;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.v1.Error;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Runs the registry's calls on current metadata, within a bound, and turns what they throw into errors. Thread-safe. */
final class RegistryWork {
    private static final Logger LOG = LogManager.getLogger(RegistryWork.class);
    private static final long PENDING_BYTES_MAX = 16 << 20;
    private static final long CALL_BYTES = 2 << 10;
    private static final long WAIT_LIMIT_MS = 20_000;

    private final MetadataView view;
    private final Barrier barrier;
    /** Apart, so that slow calls that parse a caller's schema cannot keep consumers from looking up IDs. */
    private final AtomicLong parsingBytes = new AtomicLong();

    private final AtomicLong otherBytes = new AtomicLong();

    RegistryWork(MetadataView view, Barrier barrier) {
        this.view = view;
        this.barrier = barrier;
    }

    /** On the loop. Without a controller, what the node knows is still served, but nothing is reported as missing or wrong. */
    <P> CompletableFuture<P> run(Executor executor, EventLoop loop, Function<ClusterImage, P> work) {
        return run(executor, loop, false, work);
    }

    /** @param onlyCurrent whether any answer from old metadata could be wrong */
    <P> CompletableFuture<P> run(
            Executor executor, EventLoop loop, boolean onlyCurrent, Function<ClusterImage, P> work) {
        long deadlineMs = loop.clock().monotonicMs() + WAIT_LIMIT_MS;
        CompletableFuture<Boolean> passed = new CompletableFuture<>();
        barrier.confirm(loop, passed::complete);
        return passed.thenApplyAsync(
                current -> {
                    if (onlyCurrent && !current) {
                        throw stale();
                    }
                    if (loop.clock().monotonicMs() > deadlineMs) {
                        throw busy();
                    }
                    try {
                        return work.apply(view.image());
                    } catch (LograftException refused) {
                        throw current || refused.code() == ErrorCode.NOT_ALLOWED ? refused : stale();
                    }
                },
                executor);
    }

    private static LograftException busy() {
        return new LograftException(
                ErrorCode.THROTTLED, "too many calls wait for this node's schema registry; retry, or use another node");
    }

    private static LograftException stale() {
        return new LograftException(
                ErrorCode.NO_CONTROLLER,
                "this node cannot confirm that its schemas are current, because no controller responds; retry");
    }

    <Q extends Message, P> Handler<Q, P> handler(
            BiFunction<Q, Request, CompletableFuture<P>> call, Function<Error, P> refusal, boolean parses) {
        AtomicLong pendingBytes = parses ? parsingBytes : otherBytes;
        return (message, request, reply) -> {
            long bytes = CALL_BYTES + message.getSerializedSize();
            CompletableFuture<P> result = pendingBytes.addAndGet(bytes) > Math.max(PENDING_BYTES_MAX, bytes)
                    ? CompletableFuture.failedFuture(busy())
                    : call.apply(message, request);
            var unused = result.whenComplete((response, failure) -> {
                pendingBytes.addAndGet(-bytes);
                reply.reply(failure == null ? response : refusal.apply(error(failure)));
            });
        };
    }

    private static Error error(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof LograftException known) {
            return Messages.error(known.code(), String.valueOf(known.getMessage()));
        }
        LOG.error("The schema registry failed to serve a request.", cause);
        return Messages.error(ErrorCode.UNKNOWN, "the schema registry failed; the node's log has the details");
    }
}
