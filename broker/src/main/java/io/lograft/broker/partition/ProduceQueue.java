package io.lograft.broker.partition;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.metadata.ImageHints;
import io.lograft.broker.partition.ProduceCheck.Verdict;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestChain;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.CheckedProduce;
import io.lograft.dataplane.api.InvalidRecords;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.api.TransactionalProduce;
import io.lograft.dataplane.api.transaction.TransactionPeers;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.proto.internal.v1.PartitionStart;
import io.lograft.proto.internal.v1.TransactionResponse;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The produce requests of one stream or connection, executed in order. A request holds memory until its batches are acknowledged,
 * and waits here while the node has none. Owned by the connection's loop.
 */
public final class ProduceQueue {
    /** A request whose validation may need more than this reserves its memory in several steps. */
    private static final int VALIDATION_BYTES_MAX = 8 << 20;

    /**
     * One batch of a request.
     *
     * @param id null if the request's topic ID or partition is malformed
     * @param bytes array-backed; belongs to the data plane once it is submitted
     * @param reply called once, on any loop
     */
    public record Batch(@Nullable TopicIdPartition id, int leaderEpoch, ByteBuffer bytes, ProduceReply reply) {}

    private record Charged(Batch batch, BatchCharge charge) {}

    /**
     * The transaction of a request.
     *
     * @param addsPartitions false if the producer adds them itself, as in Kafka's transaction version 1
     */
    public record Transaction(String id, boolean addsPartitions) {}

    private record Pending(
            Request request,
            @Nullable Verifications verifications,
            Acks acks,
            long timeoutMs,
            List<Charged> batches,
            MemoryPool.Reservation memory) {
        long bytes() {
            long bytes = 0;
            for (Charged batch : batches) {
                bytes += batch.charge().bytes();
            }
            return bytes;
        }

        Pending nextStep(MemoryPool pool) {
            return new Pending(request, verifications, acks, timeoutMs, new ArrayList<>(), pool.newReservation());
        }
    }

    private final RequestChain chain;
    private final DataPlane dataPlane;
    private final ImageHints hints;
    private final TransactionPeers peers;
    private final ProduceCheck produceCheck;
    private final EventLoop loop;
    private final Runnable onDrained;

    /** The first one waits for memory. The front end stops reading meanwhile, so there is rarely more than one. */
    private final ArrayDeque<Pending> waiting = new ArrayDeque<>(2);

    /** Batches that wait for their own or an earlier one's schema validation. They hold their memory already. */
    private final ArrayDeque<Validating> validating = new ArrayDeque<>(2);

    private static final class Validating {
        final Pending pending;
        final Charged charged;

        @Nullable
        Verdict verdict;

        Validating(Pending pending, Charged charged, @Nullable Verdict verdict) {
            this.pending = pending;
            this.charged = charged;
            this.verdict = verdict;
        }
    }

    ProduceQueue(
            RequestChain chain,
            DataPlane dataPlane,
            ImageHints hints,
            TransactionPeers peers,
            ProduceCheck produceCheck,
            EventLoop loop,
            Runnable onDrained) {
        this.peers = peers;
        this.produceCheck = produceCheck;
        this.chain = chain;
        this.dataPlane = dataPlane;
        this.hints = hints;
        this.loop = loop;
        this.onDrained = onDrained;
    }

    public void submit(
            Caller caller, @Nullable Transaction transaction, Acks acks, long timeoutMs, List<Batch> batches) {
        long received = 0;
        for (Batch batch : batches) {
            received += batch.bytes().remaining();
        }
        Request request = chain.admit(
                caller,
                RequestKind.PRODUCE,
                transaction == null ? List.of() : List.of(new Resource.TransactionalId(transaction.id())),
                received,
                loop);
        request.transferred(received);
        boolean idle = waiting.isEmpty();
        MemoryPool pool = chain.memory().produce();
        Pending step = new Pending(
                request,
                transaction == null ? null : new Verifications(peers, transaction, loop),
                acks,
                timeoutMs,
                new ArrayList<>(batches.size()),
                pool.newReservation());
        long stepBytes = 0;
        for (Batch batch : batches) {
            Refusal refusal = batch.id() == null
                    ? new Refusal(ErrorCode.INVALID_REQUEST, PartitionResults.MALFORMED)
                    : request.refusal(batch.id());
            if (refusal == null) {
                int validationBytes = BatchCharge.validationBytes(
                        batch.bytes(),
                        hints.topic(Objects.requireNonNull(batch.id()).topicId()));
                if (stepBytes > 0 && stepBytes + validationBytes > VALIDATION_BYTES_MAX) {
                    waiting.add(step);
                    step = step.nextStep(pool);
                    stepBytes = 0;
                }
                stepBytes += validationBytes;
                step.batches().add(new Charged(batch, new BatchCharge(step.memory(), batch.bytes(), validationBytes)));
            } else {
                request.answered(refusal.code());
                batch.reply().onError(refusal.code(), refusal.message(), LeaderHint.UNKNOWN);
            }
        }
        waiting.add(step);
        if (idle) {
            appendWhileMemoryLasts();
        }
    }

    /** Whether a request waits for memory. The front end must stop reading until it is told that the queue has drained. */
    public boolean isWaiting() {
        return !waiting.isEmpty();
    }

    /** Drops the waiting requests without a reply. */
    public void close() {
        waiting.forEach(pending -> pending.memory().release());
        waiting.clear();
    }

    private void appendWhileMemoryLasts() {
        while (!waiting.isEmpty()
                && waiting.element()
                        .memory()
                        .reserve(waiting.element().bytes(), () -> loop.execute(this::onReserved))) {
            append(waiting.remove());
        }
    }

    private void onReserved() {
        if (waiting.isEmpty()) {
            return;
        }
        append(waiting.remove());
        appendWhileMemoryLasts();
        if (waiting.isEmpty()) {
            onDrained.run();
        }
    }

    private void append(Pending pending) {
        for (Charged charged : pending.batches()) {
            TopicId topic = Objects.requireNonNull(charged.batch().id()).topicId();
            Verdict known = produceCheck.withoutCheck(topic);
            if (known != null && validating.isEmpty()) {
                produce(pending, charged, known);
                continue;
            }
            Validating next = new Validating(pending, charged, known);
            validating.add(next);
            if (known == null) {
                produceCheck.check(topic, charged.batch().bytes(), loop, verdict -> {
                    next.verdict = verdict;
                    produceValidated();
                });
            }
        }
    }

    private void produceValidated() {
        while (!validating.isEmpty() && validating.element().verdict != null) {
            Validating first = validating.remove();
            produce(first.pending, first.charged, Objects.requireNonNull(first.verdict));
        }
    }

    private void produce(Pending pending, Charged charged, Verdict verdict) {
        Batch batch = charged.batch();
        TopicIdPartition id = Objects.requireNonNull(batch.id());
        dataPlane.produce(
                id,
                batch.leaderEpoch(),
                pending.acks(),
                pending.timeoutMs(),
                batch.bytes(),
                new Outcome(
                        pending.request(),
                        pending.verifications(),
                        id,
                        hints,
                        charged.charge(),
                        verdict,
                        batch.reply()));
    }

    /** Called on the partition's loop. Does not hold the batch. */
    private record Outcome(
            Request request,
            @Nullable Verifications verifications,
            TopicIdPartition id,
            ImageHints hints,
            BatchCharge charge,
            Verdict verdict,
            ProduceReply reply)
            implements TransactionalProduce {
        @Override
        public void verify(
                long producerId, short producerEpoch, PartitionStart start, Consumer<TransactionResponse> result) {
            if (verifications == null) {
                result.accept(TransactionResponses.refused(
                        ErrorCode.INVALID_BATCH,
                        "the batch is transactional, and the request has no transactional id; set it"));
            } else {
                verifications.verify(start, producerId, producerEpoch, result);
            }
        }

        @Override
        public Optional<InvalidRecords> refusedRecords() {
            return verdict.refusedRecords();
        }

        @Override
        public Optional<CheckedProduce> checked() {
            return reply.checked();
        }

        @Override
        public void onValidated(int storedBytes) {
            charge.onValidated(storedBytes);
        }

        @Override
        public void onLogStartOffset(long offset) {
            reply.onLogStartOffset(offset);
        }

        @Override
        public void onAppended(long baseOffset) {
            charge.release();
            request.answered(ErrorCode.NONE);
            reply.onAppended(baseOffset);
        }

        @Override
        public void onInvalidRecords(InvalidRecords invalid, LeaderHint reported) {
            charge.release();
            request.answered(ErrorCode.INVALID_BATCH);
            reply.onInvalidRecords(
                    invalid, hints.best(id, reported, request.caller().listener()));
        }

        @Override
        public void onError(ErrorCode error, String message, LeaderHint reported) {
            charge.release();
            request.answered(error);
            reply.onError(
                    error, message, hints.best(id, reported, request.caller().listener()));
        }
    }
}
