package io.lograft.features.registry.calls;

import com.google.protobuf.Message;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Request;
import io.lograft.metadata.image.ClusterImage;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/** Runs the registry's calls on current metadata, within a bound, and turns what they throw into errors. Thread-safe. */
final class RegistryWork {
    private static final Logger LOG = LogManager.getLogger(RegistryWork.class);
    private static final long PENDING_BYTES_MAX = 16 << 20;
    private static final long CALL_BYTES = 2 << 10;
    private static final long WAIT_LIMIT_MS = 20_000;

    private final MetadataView view;
    private final Barrier barrier;
    /** Apart, so that slow calls that parse a caller's schema cannot keep consumers from looking up IDs. */
    private final PendingBytes parsing = new PendingBytes(PENDING_BYTES_MAX / 2);

    private final PendingBytes others = new PendingBytes(PENDING_BYTES_MAX);

    RegistryWork(MetadataView view, Barrier barrier) {
        this.view = view;
        this.barrier = barrier;
    }

    /** On the loop. Without a controller, what the node knows is still served, but nothing is reported as missing or wrong. */
    <P> CompletableFuture<P> run(Worker worker, EventLoop loop, BiFunction<ClusterImage, Runnable, P> work) {
        return run(worker, loop, false, work);
    }

    /** @param onlyCurrent whether any answer from old metadata could be wrong */
    <P> CompletableFuture<P> run(
            Worker worker, EventLoop loop, boolean onlyCurrent, BiFunction<ClusterImage, Runnable, P> work) {
        long deadlineMs = loop.clock().monotonicMs() + WAIT_LIMIT_MS;
        CompletableFuture<Boolean> passed = new CompletableFuture<>();
        barrier.confirm(loop, passed::complete);
        return passed.thenCompose(current -> worker.run(checkpoint -> {
            if (onlyCurrent && !current) {
                throw stale();
            }
            if (loop.clock().monotonicMs() > deadlineMs) {
                throw busy();
            }
            try {
                return work.apply(view.image(), checkpoint);
            } catch (LograftException refused) {
                throw current || refused.code() == ErrorCode.NOT_ALLOWED ? refused : stale();
            }
        }));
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

    /** @param parsedSubject of a call that parses a caller's schema; null for other calls */
    <Q extends Message, P> BiFunction<Q, Request, CompletableFuture<P>> bounded(
            BiFunction<Q, Request, CompletableFuture<P>> call, @Nullable Function<Q, String> parsedSubject) {
        return (message, request) -> {
            long bytes = CALL_BYTES + message.getSerializedSize();
            PendingBytes pending = parsedSubject == null ? others : parsing;
            String subject = parsedSubject == null ? "" : parsedSubject.apply(message);
            if (!pending.add(subject, bytes)) {
                throw busy();
            }
            return LoopFutures.attempt(() -> call.apply(message, request))
                    .whenComplete((response, failure) -> pending.remove(subject, bytes))
                    .exceptionally(failure -> {
                        throw refusal(failure, request.loop());
                    });
        };
    }

    /** What waiting calls hold. A single call of any size is admitted. */
    private static final class PendingBytes {
        private final long subjectBytesMax;
        private final Map<String, Long> bySubject = new HashMap<>();
        private long total;

        PendingBytes(long subjectBytesMax) {
            this.subjectBytesMax = subjectBytesMax;
        }

        synchronized boolean add(String subject, long bytes) {
            if (total > 0
                    && (total + bytes > PENDING_BYTES_MAX
                            || bySubject.getOrDefault(subject, 0L) + bytes > subjectBytesMax)) {
                return false;
            }
            total += bytes;
            bySubject.merge(subject, bytes, Long::sum);
            return true;
        }

        synchronized void remove(String subject, long bytes) {
            total -= bytes;
            bySubject.computeIfPresent(subject, (known, held) -> held == bytes ? null : held - bytes);
        }
    }

    /** The parsers run on a client's schema and change no state, so a defect in them costs only that request. */
    static LograftException refusal(Throwable failure, EventLoop loop) {
        Throwable cause = LoopFutures.unwrap(failure);
        if (cause instanceof LograftException known) {
            return known;
        }
        LOG.error("The schema registry failed to serve a request.", cause);
        loop.onContainedDefect(cause);
        return new LograftException(ErrorCode.UNKNOWN, "the schema registry failed; the node's log has the details");
    }
}
