package io.lograft.gateway;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.core.AdminCalls.Answer;
import io.lograft.client.core.Failures;
import io.lograft.client.core.SequencedBatches;
import io.lograft.client.core.TopicView;
import io.lograft.client.core.TransactionCalls;
import io.lograft.proto.v1.EndTransactionResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.PublishTransactionResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * One attempt at a PublishTransaction request. Owned by its caller's loop.
 *
 * <p>The coordinator first reserves the producer's epoch for this request, so all attempts that write are attempts of the same one.
 * Attempts on several nodes may overlap. They write identical batches, which the logs deduplicate, and only the coordinator
 * decides the outcome. A rejected write may mean that another attempt has committed, so it leads to an abort: that either
 * succeeds for all attempts or reveals the commit.
 */
@NullMarked
final class TransactionAttempt {
    private final LoopGateway here;
    private final TransactionPlan plan;
    private final TransactionCalls calls;
    private final long deadlineMs;
    private Map<String, TopicView> topics = Map.of();

    TransactionAttempt(LoopGateway here, TransactionPlan plan, long timeoutMs) {
        this.here = here;
        this.plan = plan;
        this.calls = here.newTransactionCalls();
        this.deadlineMs = here.loop().clock().monotonicMs() + timeoutMs;
    }

    /** Completes if the transaction is known to be committed or aborted, and fails otherwise. */
    CompletableFuture<PublishTransactionResponse> run() {
        // Any other refusal concerns the producer's epoch, and the attempt to end the transaction reports it.
        return calls.reserve(plan.producer(), plan.digest(), leftMs())
                .thenCompose(refusal -> Failures.code(refusal) == ErrorCode.OUT_OF_ORDER_SEQUENCE
                        ? CompletableFuture.failedFuture(Failures.of(refusal))
                        : writeAndEnd());
    }

    private CompletableFuture<PublishTransactionResponse> writeAndEnd() {
        return here.topics()
                .findAll(plan.topicNames())
                .thenCompose(this::write)
                .thenCompose(written -> commit())
                .exceptionallyCompose(failed -> {
                    Error error = Errors.of(failed, here.loop());
                    return error.getRetriable() ? CompletableFuture.failedFuture(failed) : abort(error);
                });
    }

    private CompletableFuture<Void> write(Map<String, TopicView> found) {
        topics = found;
        List<CompletableFuture<?>> writes = new ArrayList<>();
        plan.batches(topics, here.loop().clock().wallMs()).forEach(batch -> writes.add(send(batch)));
        plan.offsets(topics).forEach(offsets -> writes.add(calls.addOffsets(offsets, leftMs())));
        return CompletableFuture.allOf(writes.toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Long> send(TransactionPlan.Batch batch) {
        CompletableFuture<Long> written = new CompletableFuture<>();
        here.sequenced()
                .send(
                        plan.producer().getTransactionalId(),
                        batch.id(),
                        batch.name(),
                        batch.bytes(),
                        leftMs(),
                        new SequencedBatches.Outcome() {
                            @Override
                            public void onWritten(long baseOffset) {
                                written.complete(baseOffset);
                            }

                            @Override
                            public void onFailed(LograftException why) {
                                written.completeExceptionally(why);
                            }
                        });
        return written;
    }

    private CompletableFuture<PublishTransactionResponse> commit() {
        return end(true).thenApply(reply -> ended(reply).build());
    }

    private CompletableFuture<PublishTransactionResponse> abort(Error reason) {
        return end(false).thenCompose(reply -> {
            if (Failures.code(reply.getError()) == ErrorCode.INVALID_TRANSACTION_STATE) {
                return commit();
            }
            // If the abort succeeds, the producer is not fenced: only this transaction's epoch is.
            Error error = Failures.code(reason) == ErrorCode.FENCED_PRODUCER
                    ? Errors.of(
                            ErrorCode.TRANSACTION_ABORTED,
                            "the transaction timed out or was aborted; repeat it with the returned producer state")
                    : reason;
            return CompletableFuture.completedFuture(
                    ended(reply).setError(error).build());
        });
    }

    private CompletableFuture<EndTransactionResponse> end(boolean commit) {
        return calls.end(plan.producer(), commit, leftMs()).thenApply(Answer::reply);
    }

    private PublishTransactionResponse.Builder ended(EndTransactionResponse reply) {
        Failures.check(reply.getError());
        return PublishTransactionResponse.newBuilder().setProducer(plan.next(reply.getProducer(), topics));
    }

    private long leftMs() {
        return Math.max(1, deadlineMs - here.loop().clock().monotonicMs());
    }
}
