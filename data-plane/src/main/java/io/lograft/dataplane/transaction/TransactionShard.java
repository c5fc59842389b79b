package io.lograft.dataplane.transaction;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.SteadyClock;
import io.lograft.base.Timer;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.transaction.TransactionPeers;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.Shard;
import io.lograft.dataplane.coordinator.ShardHost;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.proto.internal.v1.StateReservation;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.internal.v1.TransactionStep;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The transactional ids of one partition of the internal topic, while this node leads it. Owned by the partition's loop. */
final class TransactionShard implements ShardHost.Tenant {
    private static final long NO_ID = -1;
    private static final long WAIT_MS = 2_000;
    private static final long EXPIRE_EVERY_MS = 600_000;
    private static final int EXPIRED_AT_ONCE = 1_000;

    /** A pure operation. If its result uses {@code spareId}, it is repeated with a real producer id. */
    interface Change {
        Transition decide(@Nullable Transaction known, long spareId);
    }

    /** An operation that waits for the markers of the previous transaction. */
    private record Waiter(Timer timeout, Runnable retry) {}

    private final NodeTransactions node;
    private final Shard<TransactionsImage> shard;
    private final EventLoop loop;
    private final SteadyClock ages;
    private final Map<String, ActiveTransaction> active = new LinkedHashMap<>();
    private final Map<String, ArrayDeque<Waiter>> waiters = new LinkedHashMap<>();
    /** The ids with a change that is not committed. It may commit even after its request has timed out. */
    private final Set<String> changing = new LinkedHashSet<>();

    private volatile TransactionsImage published;
    private volatile int activeCount;
    private @Nullable Timer expiry;
    private boolean begun;
    private boolean ended;

    TransactionShard(NodeTransactions node, Shard<TransactionsImage> shard, EventLoop loop) {
        this.node = node;
        this.shard = shard;
        this.loop = loop;
        this.ages = new SteadyClock(loop.clock());
        this.published = shard.committed();
    }

    EventLoop loop() {
        return loop;
    }

    TransactionPeers peers() {
        return node.peers();
    }

    /** What is committed. From any thread. */
    TransactionsImage published() {
        return published;
    }

    /** From any thread. */
    int activeCount() {
        return activeCount;
    }

    /** Takes over the transactions of the previous coordinator. Harmless when repeated. */
    void begin() {
        if (!begun && !ended) {
            begun = true;
            shard.committed().after("").map(Transaction::id).forEach(this::follow);
            expire();
        }
    }

    void run(String id, TransactionStep step, Consumer<TransactionResponse> reply) {
        if (step.hasReserve()) {
            reserve(step.getReserve(), reply);
        } else {
            change(id, (known, spareId) -> confirmed(known, step, decide(id, known, step, spareId)), reply);
        }
    }

    /** An answer without a write rests on a committed reservation, so it is also true from a deposed coordinator. */
    private void reserve(StateReservation reservation, Consumer<TransactionResponse> reply) {
        shard.submit((image, nowMs) -> ReserveState.decide(image, reservation), new GroupReply<TransactionResponse>() {
            @Override
            public void onReply(TransactionResponse response) {
                reply.accept(response);
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint leader) {
                reply.accept(TransactionResponses.refused(error, message));
            }
        });
    }

    /**
     * A deposed coordinator answers for a few seconds, so an answer that a client acts on must be committed, even if nothing changes.
     * Leaders and groups check a successful verification by its transaction number instead.
     */
    private static Transition confirmed(@Nullable Transaction known, TransactionStep step, Transition decided) {
        TransactionResponse response = decided.response();
        boolean harmless = step.hasDescribe()
                || response.getError().getRetriable()
                || (step.getAdd().getVerifyOnly() && !response.hasError());
        return harmless || decided.next() != null ? decided : new Transition(known, response);
    }

    private Transition decide(String id, @Nullable Transaction known, TransactionStep step, long spareId) {
        if (step.hasInit()) {
            return InitTransactions.decide(known, step.getInit(), spareId);
        }
        if (known == null) {
            return Transition.unknown(id);
        }
        if (!step.getAdd().getRequestDigest().isEmpty()) {
            return ReserveEpoch.decide(
                    known, step.getAdd().getProducer(), step.getAdd().getRequestDigest());
        }
        return switch (step.getStepCase()) {
            case ADD ->
                EpochHistories.afterAdd(
                        known,
                        AddToTransaction.decide(
                                known, step.getAdd(), loop.clock().wallMs()),
                        step.getStartsList(),
                        peers().reportStarts());
            case END -> EndTransaction.decide(known, step.getEnd(), spareId);
            case ABORT -> EndTransaction.abort(known, spareId);
            case DESCRIBE ->
                Transition.unchanged(TransactionResponse.newBuilder()
                        .setDescription(known.summary().toBuilder()
                                .addAllPartitions(known.record().getPartitionsList())
                                .addAllGroups(known.record().getGroupsList()))
                        .build());
            default ->
                Transition.refused(
                        ErrorCode.INVALID_REQUEST, step.getStepCase() + " is not for a transaction coordinator");
        };
    }

    /** Decides, and answers when everything that the decision has read or written is committed. */
    void change(String id, Change change, Consumer<TransactionResponse> reply) {
        submit(new Submission(id, change, NO_ID, reply));
    }

    private void withSpareId(String id, Change change, Consumer<TransactionResponse> reply) {
        peers().allocateProducerId(loop, allocated -> {
            if (allocated.hasError()) {
                reply.accept(TransactionResponses.refused(allocated.getError()));
            } else {
                submit(new Submission(id, change, allocated.getProducerId(), reply));
            }
        });
    }

    private void submit(Submission submission) {
        shard.submit(submission, submission);
        recount();
    }

    private void recount() {
        if (!ended) {
            node.onReplicaImage(shard.partition(), shard.speculative());
        }
    }

    private void await(String id, Runnable retry, Runnable onTimeout) {
        ArrayDeque<Waiter> queue = waiters.computeIfAbsent(id, absent -> new ArrayDeque<>(2));
        Timer timeout = loop.schedule(WAIT_MS, () -> {
            queue.removeIf(waiter -> waiter.retry().equals(retry));
            if (queue.isEmpty()) {
                waiters.remove(id);
            }
            onTimeout.run();
        });
        queue.add(new Waiter(timeout, retry));
    }

    void onMarkersWritten(String id, boolean commit) {
        node.onCompleted(commit);
        wake(id);
    }

    private void wake(String id) {
        ArrayDeque<Waiter> queue = waiters.remove(id);
        if (queue != null) {
            for (Waiter waiter : queue) {
                waiter.timeout().cancel();
                waiter.retry().run();
            }
        }
    }

    @Override
    public void onCommitted() {
        published = shard.committed();
        changing.forEach(this::follow);
        changing.removeIf(id ->
                Objects.equals(shard.committed().get(id), shard.speculative().get(id)));
        recount();
    }

    private void follow(String id) {
        Transaction committed = shard.committed().get(id);
        ActiveTransaction running = active.get(id);
        if (running != null && (committed == null || !running.continuesIn(committed))) {
            running.close();
            active.remove(id);
        }
        if (committed != null && (committed.isOpen() || committed.isPrepared())) {
            active.computeIfAbsent(id, absent -> new ActiveTransaction(this, committed))
                    .onCommitted(committed);
        }
        activeCount = active.size();
    }

    private void expire() {
        if (ended) {
            return;
        }
        long expirationMs = node.limits().expirationMs();
        long beforeMs = ages.wallMs() - expirationMs;
        long intervalMs = Math.min(EXPIRE_EVERY_MS, expirationMs);
        shard.submit(
                (image, nowMs) -> {
                    List<StateRecord> removals = image.after("")
                            .filter(one -> !one.isOpen() && !one.isPrepared() && one.updatedMs() < beforeMs)
                            .limit(EXPIRED_AT_ONCE)
                            .map(one -> Transaction.removal(one.id()))
                            .toList();
                    return new Decision<>(removals, removals.size() == EXPIRED_AT_ONCE);
                },
                new GroupReply<Boolean>() {
                    @Override
                    public void onReply(Boolean more) {
                        expiry = loop.schedule(more || ended ? 0 : intervalMs, TransactionShard.this::expire);
                    }

                    @Override
                    public void onError(ErrorCode error, String message, LeaderHint leader) {
                        onReply(false);
                    }
                });
    }

    @Override
    public void onEnd(ErrorCode error, String message, LeaderHint leader) {
        ended = true;
        if (expiry != null) {
            expiry.cancel();
        }
        node.onEnd(shard.partition(), this);
        active.values().forEach(ActiveTransaction::close);
        List.copyOf(waiters.keySet()).forEach(this::wake);
    }

    /** One attempt at a change. */
    private final class Submission
            implements Operation<TransactionsImage, TransactionResponse>, GroupReply<TransactionResponse> {
        private final String id;
        private final Change change;
        private final long spareId;
        private final Consumer<TransactionResponse> reply;
        /** Another attempt will answer. */
        private boolean deferred;

        Submission(String id, Change change, long spareId, Consumer<TransactionResponse> reply) {
            this.id = id;
            this.change = change;
            this.spareId = spareId;
            this.reply = reply;
        }

        @Override
        public Decision<StateRecord, TransactionResponse> decide(TransactionsImage image, long nowMs) {
            Transaction stored = image.get(id);
            ActiveTransaction running = active.get(id);
            Transaction completed =
                    stored != null && running != null && running.completes(stored) ? stored.completed() : null;
            Transition transition =
                    node.withinBudget(stored, change.decide(completed != null ? completed : stored, spareId));
            Transaction next = transition.next() != null ? transition.next() : completed;
            TransactionResponse response = transition.response();
            if (next != null && next.record().getProducer().getId() == NO_ID) {
                deferred = true;
                withSpareId(id, change, reply);
                return Decision.noChange(response);
            }
            if (TransactionResponses.code(response) == ErrorCode.TRANSACTION_PENDING) {
                deferred = true;
                await(id, () -> change(id, change, reply), () -> reply.accept(response));
            }
            if (next == null) {
                boolean absent =
                        stored == null && TransactionResponses.code(response) == ErrorCode.UNKNOWN_TRANSACTIONAL_ID;
                // As in confirmed().
                return new Decision<>(absent ? List.of(Transaction.removal(id)) : List.of(), response);
            }
            changing.add(id);
            return new Decision<>(List.of(next.stored()), response);
        }

        @Override
        public void onReply(TransactionResponse response) {
            if (!deferred) {
                reply.accept(response);
            }
        }

        @Override
        public void onError(ErrorCode error, String message, LeaderHint leader) {
            if (shard.speculative().get(id) == null) {
                changing.remove(id);
            }
            onReply(TransactionResponses.refused(error, message));
        }
    }
}
