package io.lograft.client.core;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Timer;
import io.lograft.client.core.AdminCalls.Answer;
import io.lograft.proto.v1.AddOffsetsToTransactionRequest;
import io.lograft.proto.v1.EndTransactionResponse;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.TransactionalProducer;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of one producer. Any thread may call; operations run one at a time on the client's loop, where their
 * futures complete. One that does not fit the state fails with {@link ErrorCode#INVALID_TRANSACTION_STATE}.
 *
 * <pre>
 * init     NEW → READY
 * begin    READY → OPEN
 * prepare  OPEN → SEALED
 * resume   NEW → SEALED
 * commit   OPEN → SEALED → COMMITTING → READY, or back to SEALED if it is known to have failed
 * abort    OPEN or SEALED → ABORTING → READY
 * </pre>
 *
 * A resumed transaction and an expired ID end in NEW. FENCED is final.
 */
@NullMarked
public final class ProducerTransactions {
    /** A flushed transaction. The coordinator knows nothing of an empty one. */
    public record Prepared(TransactionalProducer producer, boolean empty) {}

    private enum State {
        NEW("the producer is not initialized; call initTransactions"),
        READY("no transaction is open; call beginTransaction"),
        OPEN("a transaction is open; commit or abort it"),
        SEALED("the transaction accepts no more writes; commit or abort it"),
        COMMITTING("a commit is not confirmed yet; repeat commitTransaction, or close the producer"),
        ABORTING("an abort is not confirmed yet; repeat abortTransaction, or close the producer"),
        FENCED("another producer has initialized this ID; close this one");

        private final String advice;

        State(String advice) {
            this.advice = advice;
        }
    }

    private record OffsetKey(String group, ByteString topicId, int partition) {}

    private final String transactionalId;
    private final int transactionTimeoutMs;
    private final ProducerCore core;
    private final TransactionCalls calls;
    private final EventLoop loop;
    /** Offsets that a delayed request could still overwrite in this transaction. */
    private final Set<OffsetKey> retriedOffsets = new HashSet<>();

    /** Calls of send that have not returned. */
    private final AtomicInteger sending = new AtomicInteger();

    private volatile State state = State.NEW;
    private TransactionalProducer producer = TransactionalProducer.getDefaultInstance();
    private @Nullable CompletableFuture<?> running;
    /** Why the transaction can only be aborted. */
    private @Nullable LograftException failure;

    private boolean written;
    /** An earlier attempt, or another process, may have committed the transaction. */
    private boolean mayBeCommitted;

    private boolean resumed;
    /** The coordinator did not know this producer: its ID has expired, or a successor has a new producer ID. */
    private boolean forgotten;

    private boolean closed;

    ProducerTransactions(
            String transactionalId,
            int transactionTimeoutMs,
            ProducerCore core,
            TransactionCalls calls,
            EventLoop loop) {
        this.transactionalId = transactionalId;
        this.transactionTimeoutMs = transactionTimeoutMs;
        this.core = core;
        this.calls = calls;
        this.loop = loop;
        enter(State.NEW);
    }

    /** Fences earlier producers with this transactional ID, and aborts their open transaction. */
    public CompletableFuture<Void> init(long timeoutMs) {
        return run(
                "initialize",
                EnumSet.of(State.NEW),
                () -> calls.init(transactionalId, transactionTimeoutMs, forgotten ? producer : null, timeoutMs)
                        .thenAccept(this::finish));
    }

    /** Lets the accumulator accept records. Sends no request. */
    public CompletableFuture<Void> begin() {
        return run("begin a transaction", EnumSet.of(State.READY), () -> {
            if (sending.get() > 0) {
                throw concurrentSend();
            }
            enter(State.OPEN);
            return done();
        });
    }

    /** Adds a group's offsets; the member ID is empty for a group without members. After a failure, abort. */
    public CompletableFuture<Void> sendOffsets(
            String group, String memberId, List<GroupOffset> offsets, long timeoutMs) {
        return run("send offsets", EnumSet.of(State.OPEN), () -> {
            List<OffsetKey> keys = offsets.stream()
                    .map(offset -> new OffsetKey(group, offset.getTopicId(), offset.getPartition()))
                    .toList();
            if (keys.stream().anyMatch(retriedOffsets::contains)) {
                fail(new LograftException(
                        ErrorCode.TRANSACTION_ABORTED,
                        "a delayed request could overwrite these offsets with earlier ones"));
            }
            if (failure != null) {
                throw abortRequired(failure);
            }
            if (offsets.isEmpty()) {
                return done();
            }
            written = true;
            // A commit usually follows, so lingering batches are sent in parallel with the offsets.
            var unused = core.accumulator().flush();
            return calls.addOffsets(
                            AddOffsetsToTransactionRequest.newBuilder()
                                    .setProducer(producer)
                                    .setGroup(group)
                                    .setMemberId(memberId)
                                    .addAllOffsets(offsets)
                                    .build(),
                            timeoutMs)
                    .thenAccept(retried -> {
                        if (retried) {
                            retriedOffsets.addAll(keys);
                        }
                    })
                    .whenComplete((sent, failed) -> {
                        if (failed != null) {
                            fail(Failures.of(failed));
                        }
                    });
        });
    }

    /** Flushes, and returns what another process needs to {@link #resume} the transaction. */
    public CompletableFuture<Prepared> prepare(long timeoutMs) {
        return run(
                "prepare",
                EnumSet.of(State.OPEN, State.SEALED),
                () -> seal(timeoutMs).thenApply(flushed -> {
                    mayBeCommitted = true;
                    return new Prepared(producer, !written);
                }));
    }

    /** Takes over a prepared transaction in order to commit or abort it. Sends no request. */
    public CompletableFuture<Void> resume(Prepared prepared) {
        return run("resume a transaction after initTransactions or another resume", EnumSet.of(State.NEW), () -> {
            String preparedId = prepared.producer().getTransactionalId();
            if (!preparedId.equals(transactionalId)) {
                throw new LograftException(
                        ErrorCode.INVALID_CONFIG,
                        "the prepared transaction belongs to '" + preparedId + "', not '" + transactionalId
                                + "'; resume it in a producer with that transactional.id");
            }
            producer = prepared.producer();
            written = !prepared.empty();
            mayBeCommitted = true;
            resumed = true;
            enter(State.SEALED);
            return done();
        });
    }

    /** Flushes and commits. After {@link ErrorCode#UNKNOWN_OUTCOME}, only another commit is allowed. */
    public CompletableFuture<Void> commit(long timeoutMs) {
        long deadlineMs = loop.clock().monotonicMs() + timeoutMs;
        return run(
                "commit",
                EnumSet.of(State.OPEN, State.SEALED, State.COMMITTING),
                () -> seal(timeoutMs).thenCompose(flushed -> {
                    if (!written) {
                        finish(producer);
                        return done();
                    }
                    boolean repeated = mayBeCommitted;
                    mayBeCommitted = true;
                    enter(State.COMMITTING);
                    return calls.end(
                                    producer,
                                    true,
                                    Math.max(1, deadlineMs - loop.clock().monotonicMs()))
                            .thenAccept(answer -> onCommitResponse(answer.reply(), repeated || answer.doubted()));
                }));
    }

    /** Fails the unacknowledged records and aborts. The new epoch fences batches that are still in flight. */
    public CompletableFuture<Void> abort(long timeoutMs) {
        return run("abort", EnumSet.of(State.OPEN, State.SEALED, State.ABORTING), () -> {
            enter(State.ABORTING);
            core.failBatches(new LograftException(
                    ErrorCode.TRANSACTION_ABORTED,
                    "transaction '" + transactionalId + "' was aborted; send the record again in a new one"));
            if (!written) {
                finish(producer);
                return done();
            }
            return calls.end(producer, false, timeoutMs)
                    .thenApply(Answer::reply)
                    .thenAccept(reply -> {
                        check(reply);
                        finish(reply.getProducer());
                    });
        });
    }

    /** Aborts, unless no transaction is open or somebody may still commit it. For a producer that is closing. */
    public CompletableFuture<Void> abortUnprepared(long timeoutMs) {
        CompletableFuture<Boolean> open = new CompletableFuture<>();
        loop.execute(() -> open.complete(isActive() && !mayBeCommitted));
        return open.thenCompose(isOpen -> isOpen ? abort(timeoutMs) : done());
    }

    /** A write failed before it reached the accumulator, so the open transaction must not commit. */
    public void onRejected(LograftException why) {
        if (isActive()) {
            sending.incrementAndGet();
            loop.run(() -> {
                sending.decrementAndGet();
                if (isActive() && !mayBeCommitted) {
                    fail(why);
                }
            });
        }
    }

    /** Runs a send, which may block. Meanwhile the transaction cannot commit without its record, nor the next one begin with it. */
    public void whileSending(Runnable send) {
        sending.incrementAndGet();
        try {
            send.run();
        } finally {
            sending.decrementAndGet();
        }
    }

    private LograftException concurrentSend() {
        return new LograftException(
                ErrorCode.INVALID_TRANSACTION_STATE,
                "another thread is still in a send of producer '" + transactionalId + "'; wait until it returns");
    }

    String transactionalId() {
        return transactionalId;
    }

    /** The identity for a partition's batches; null once its sequence has a gap, which fails the transaction. */
    @Nullable
    ProducerIdentity identity(@Nullable ProducerIdentity spent) {
        if (spent == null) {
            return new ProducerIdentity(producer.getProducerId(), (short) producer.getProducerEpoch());
        }
        fail(new LograftException(ErrorCode.OUT_OF_ORDER_SEQUENCE, "a leader rejected a batch's sequence number"));
        return null;
    }

    void onBatchDone(@Nullable LograftException error) {
        written = true;
        if (error != null) {
            fail(error);
        }
    }

    void close() {
        closed = true;
        calls.close();
        if (running != null) {
            running.completeExceptionally(
                    mayBeCommitted ? unknownOutcome(Failures.closed("producer")) : Failures.closed("producer"));
        }
    }

    /** Stops accepting records, and succeeds once all earlier ones are acknowledged. */
    private CompletableFuture<Void> seal(long timeoutMs) {
        if (state == State.OPEN) {
            enter(State.SEALED);
            if (sending.get() > 0) {
                fail(concurrentSend());
            }
        }
        CompletableFuture<Void> flush = core.accumulator().flush();
        Timer limit = loop.schedule(
                timeoutMs,
                () -> flush.completeExceptionally(new LograftException(
                        ErrorCode.TIMED_OUT,
                        "transaction '" + transactionalId
                                + "' is not committed: its records were not acknowledged within " + timeoutMs
                                + " ms; retry, or abort it")));
        return flush.thenCompose(flushed -> {
            limit.cancel();
            if (closed) {
                throw Failures.closed("producer");
            }
            LograftException cause = failure;
            if (cause == null) {
                return done();
            }
            if (cause.code() != ErrorCode.FENCED_PRODUCER) {
                throw abortRequired(cause);
            }
            // A leader cannot tell a fenced producer from a transaction that timed out. The coordinator can.
            return calls.end(producer, false, timeoutMs).handle((answer, failed) -> {
                if (answer != null) {
                    check(answer.reply());
                }
                throw abortRequired(cause);
            });
        });
    }

    private void onCommitResponse(EndTransactionResponse reply, boolean repeated) {
        ErrorCode code = Failures.code(reply.getError());
        if (repeated && code != ErrorCode.NONE && code != ErrorCode.TRANSACTION_ABORTED) {
            throw unknownOutcome(Failures.of(reply.getError()));
        }
        mayBeCommitted = false;
        check(reply);
        finish(reply.getProducer());
    }

    /** Throws the coordinator's permanent error, if any, after entering the state that it implies. */
    private void check(EndTransactionResponse reply) {
        switch (Failures.code(reply.getError())) {
            case NONE -> {
                return;
            }
            case FENCED_PRODUCER -> enter(State.FENCED);
            case UNKNOWN_TRANSACTIONAL_ID -> {
                forgotten = !resumed;
                reset(State.NEW);
            }
            default -> enter(State.SEALED);
        }
        throw Failures.of(reply.getError());
    }

    private void fail(LograftException why) {
        if (failure != null || closed || !(isActive() || state == State.ABORTING)) {
            return;
        }
        failure = why;
        if (state == State.ABORTING) {
            return;
        }
        core.accumulator().rejectWith(() -> abortRequired(why));
        // Deferred, because a partition's sender may be the caller.
        loop.execute(() -> {
            if (failure != null) {
                core.failBatches(abortRequired(why));
            }
        });
    }

    private boolean isActive() {
        return state == State.OPEN || state == State.SEALED;
    }

    private void finish(TransactionalProducer next) {
        producer = next;
        forgotten = false;
        // The process that prepared the transaction may have used the next epoch already.
        reset(resumed ? State.NEW : State.READY);
    }

    private void reset(State next) {
        failure = null;
        written = false;
        mayBeCommitted = false;
        resumed = false;
        retriedOffsets.clear();
        core.resetSequences();
        enter(next);
    }

    private void enter(State next) {
        state = next;
        core.accumulator().rejectWith(next == State.OPEN ? null : () -> misuse("send", next));
    }

    private <T> CompletableFuture<T> run(String action, Set<State> allowed, Supplier<CompletableFuture<T>> operation) {
        CompletableFuture<T> result = new CompletableFuture<>();
        loop.execute(() -> {
            if (closed) {
                result.completeExceptionally(Failures.closed("producer"));
            } else if (running != null) {
                result.completeExceptionally(new LograftException(
                        ErrorCode.INVALID_TRANSACTION_STATE,
                        "producer '" + transactionalId + "' cannot " + action
                                + " during another transactional call; wait for that call"));
            } else if (!allowed.contains(state)) {
                result.completeExceptionally(misuse(action, state));
            } else {
                running = result;
                var unused = done().thenCompose(started -> operation.get()).whenComplete((value, failed) -> {
                    running = null;
                    if (failed == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(
                                failed instanceof CompletionException ? failed.getCause() : failed);
                    }
                });
            }
        });
        return result;
    }

    private static CompletableFuture<Void> done() {
        return CompletableFuture.allOf();
    }

    private LograftException misuse(String action, State current) {
        return new LograftException(
                current == State.FENCED ? ErrorCode.FENCED_PRODUCER : ErrorCode.INVALID_TRANSACTION_STATE,
                "producer '" + transactionalId + "' cannot " + action + ": " + current.advice);
    }

    private LograftException abortRequired(LograftException cause) {
        return new LograftException(
                ErrorCode.TRANSACTION_ABORTED,
                "transaction '" + transactionalId + "' cannot commit after a failed write (" + cause.getMessage()
                        + "); call abortTransaction, then repeat it",
                cause);
    }

    private LograftException unknownOutcome(LograftException cause) {
        return new LograftException(
                ErrorCode.UNKNOWN_OUTCOME,
                "transaction '" + transactionalId
                        + "' may have been committed, and this producer can no longer find out (" + cause.getMessage()
                        + "); check its output or its group's offsets before repeating it",
                cause);
    }
}
