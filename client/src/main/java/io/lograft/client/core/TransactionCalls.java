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
import io.lograft.client.core.AdminCalls.Answer;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AddOffsetsToTransactionRequest;
import io.lograft.proto.v1.AddOffsetsToTransactionResponse;
import io.lograft.proto.v1.AddToTransactionRequest;
import io.lograft.proto.v1.AddToTransactionResponse;
import io.lograft.proto.v1.EndTransactionRequest;
import io.lograft.proto.v1.EndTransactionResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.InitTransactionsRequest;
import io.lograft.proto.v1.InitTransactionsResponse;
import io.lograft.proto.v1.LeaderHint;
import io.lograft.proto.v1.TransactionalProducer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Calls about one transactional ID, retried on other nodes until they time out. Owned by the client's loop. */
@NullMarked
public final class TransactionCalls {
    /** Short, because every transaction of the producer waits while its coordinator fails over. */
    static final Backoff BACKOFF = new Backoff(10, 100);

    private static final long FIRST_ATTEMPT_MS = 1_500;
    /** A node responds within about five seconds. */
    private static final long ATTEMPT_MS = 6_000;

    private final Net net;
    private final EventLoop loop;
    private final MetadataWatch metadata;
    private final Rng rng;
    private final OffsetEpochs epochs;
    private int coordinator = -1;
    private boolean closed;

    public TransactionCalls(Net net, EventLoop loop, MetadataWatch metadata, Rng rng) {
        this.net = net;
        this.loop = loop;
        this.metadata = metadata;
        this.rng = rng;
        this.epochs =
                new OffsetEpochs(new OffsetLookup(net, loop, metadata, BACKOFF, rng, WaitListener.NONE), metadata);
    }

    /** Fences earlier producers with this ID, and returns the new one. Fails instead if {@code current} was itself fenced. */
    public CompletableFuture<TransactionalProducer> init(
            String transactionalId, int transactionTimeoutMs, @Nullable TransactionalProducer current, long timeoutMs) {
        var init = InitTransactionsRequest.newBuilder()
                .setTransactionalId(transactionalId)
                .setTimeoutMs(transactionTimeoutMs);
        InitTransactionsRequest request = (current == null ? init : init.setCurrent(current)).build();
        // An abandoned attempt could fence the producer that its retry returns, so the first one gets the full time.
        return new Call<>(
                        Rpc.INIT_TRANSACTIONS,
                        request,
                        InitTransactionsResponse::getError,
                        InitTransactionsResponse::getCoordinator,
                        timeoutMs)
                .start(ATTEMPT_MS)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return answer.reply().getProducer();
                });
    }

    /** Reserves the producer's epoch for the request with this digest. Returns the coordinator's refusal, if any. */
    public CompletableFuture<Error> reserve(TransactionalProducer producer, ByteString digest, long timeoutMs) {
        return new Call<>(
                        Rpc.ADD_TO_TRANSACTION,
                        AddToTransactionRequest.newBuilder()
                                .setProducer(producer)
                                .setRequestDigest(digest)
                                .build(),
                        AddToTransactionResponse::getError,
                        AddToTransactionResponse::getCoordinator,
                        timeoutMs)
                .start(FIRST_ATTEMPT_MS)
                .thenApply(answer -> answer.reply().getError());
    }

    /** Offsets without a leader epoch get their partition's. Returns whether an abandoned attempt may still arrive. */
    public CompletableFuture<Boolean> addOffsets(AddOffsetsToTransactionRequest request, long timeoutMs) {
        long deadlineMs = loop.clock().monotonicMs() + timeoutMs;
        return epochs.complete(request.getOffsetsList(), timeoutMs / 2)
                .thenCompose(offsets -> sendOffsets(
                        request.toBuilder()
                                .clearOffsets()
                                .addAllOffsets(offsets)
                                .build(),
                        Math.max(1, deadlineMs - loop.clock().monotonicMs())));
    }

    private CompletableFuture<Boolean> sendOffsets(AddOffsetsToTransactionRequest request, long timeoutMs) {
        return new Call<>(
                        Rpc.ADD_OFFSETS_TO_TRANSACTION,
                        request,
                        AddOffsetsToTransactionResponse::getError,
                        AddOffsetsToTransactionResponse::getCoordinator,
                        timeoutMs)
                .start(FIRST_ATTEMPT_MS)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return answer.doubted();
                });
    }

    /** The response may carry a permanent error. Without a response, fails with {@link ErrorCode#UNKNOWN_OUTCOME}. */
    public CompletableFuture<Answer<EndTransactionResponse>> end(
            TransactionalProducer producer, boolean commit, long timeoutMs) {
        EndTransactionRequest request = EndTransactionRequest.newBuilder()
                .setProducer(producer)
                .setCommit(commit)
                .build();
        var call = new Call<>(
                Rpc.END_TRANSACTION,
                request,
                EndTransactionResponse::getError,
                EndTransactionResponse::getCoordinator,
                timeoutMs);
        return call.start(FIRST_ATTEMPT_MS).exceptionally(failed -> {
            LograftException why = Failures.of(failed);
            if (!call.doubted && (why.code() == ErrorCode.NOT_ALLOWED || why.code() == ErrorCode.UNAUTHENTICATED)) {
                Error.Builder error = Error.newBuilder()
                        .setCodeValue(why.code().number())
                        .setMessage(String.valueOf(why.getMessage()));
                return new Answer<>(
                        EndTransactionResponse.newBuilder().setError(error).build(), false);
            }
            throw new LograftException(
                    ErrorCode.UNKNOWN_OUTCOME,
                    "the " + (commit ? "commit" : "abort") + " of transaction '" + producer.getTransactionalId()
                            + "' may or may not have taken effect: "
                            + why.getMessage());
        });
    }

    /** Stops retrying. */
    void close() {
        closed = true;
    }

    private final class Call<Q, P> implements CallHandler<P> {
        private final CallType<Q, P> type;
        private final Q request;
        private final Function<P, Error> errorOf;
        private final Function<P, LeaderHint> coordinatorOf;
        private final long timeoutMs;
        private final long deadlineMs;
        private final CompletableFuture<Answer<P>> result = new CompletableFuture<>();
        private final AttemptTimeout retryTimeout = new AttemptTimeout(ATTEMPT_MS);
        private int failures;
        private boolean doubted;

        Call(
                CallType<Q, P> type,
                Q request,
                Function<P, Error> errorOf,
                Function<P, LeaderHint> coordinatorOf,
                long timeoutMs) {
            this.errorOf = errorOf;
            this.coordinatorOf = coordinatorOf;
            this.type = type;
            this.request = request;
            this.timeoutMs = timeoutMs;
            this.deadlineMs = loop.clock().monotonicMs() + timeoutMs;
        }

        CompletableFuture<Answer<P>> start(long limitMs) {
            attempt(limitMs);
            return result;
        }

        private void attempt(long limitMs) {
            if (closed || metadata.isClosed()) {
                result.completeExceptionally(Failures.closed("client"));
                return;
            }
            net.call(node(), type, request, Math.max(1, Math.min(limitMs, leftMs())), loop, this);
        }

        private Address node() {
            BrokerView known = metadata.view().brokers().get(coordinator);
            if (known != null && !known.fenced()) {
                return known.address();
            }
            return failures % 2 == 0 ? metadata.nearestNode() : metadata.nextNode();
        }

        @Override
        public void onReply(P reply) {
            if (Failures.code(errorOf.apply(reply)).retriable()) {
                // Even a coordinator that reports a lost leadership may have appended the change.
                doubted = true;
                retry(errorOf.apply(reply).getMessage());
                return;
            }
            if (coordinatorOf.apply(reply).hasAddress()) {
                coordinator = coordinatorOf.apply(reply).getLeader();
            }
            result.complete(new Answer<>(reply, doubted));
        }

        @Override
        public void onFailure(Closed cause) {
            if (cause.code() == ErrorCode.UNSUPPORTED_VERSION
                    || cause.code() == ErrorCode.NOT_ALLOWED
                    || cause.code() == ErrorCode.INVALID_REQUEST) {
                result.completeExceptionally(Failures.of(cause));
                return;
            }
            doubted |= !cause.refused() && cause.code() != ErrorCode.UNAUTHENTICATED;
            LograftException login = metadata.loginFailure();
            if (login != null) {
                result.completeExceptionally(login);
                return;
            }
            retryTimeout.onFailure(cause.code());
            retry(cause.message());
        }

        private void retry(String error) {
            coordinator = -1;
            long delayMs = BACKOFF.delayMs(++failures, rng);
            if (delayMs < leftMs()) {
                loop.schedule(delayMs, () -> attempt(retryTimeout.nextMs()));
                return;
            }
            result.completeExceptionally(new LograftException(
                    ErrorCode.TIMED_OUT,
                    "the coordinator did not confirm the request within " + timeoutMs + " ms (last error: " + error
                            + "); check `lograft cluster health`, and retry"));
        }

        private long leftMs() {
            return deadlineMs - loop.clock().monotonicMs();
        }
    }
}
