package io.lograft.torture.sim;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimRng;
import io.lograft.client.core.Failures;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.AddOffsetsToTransactionRequest;
import io.lograft.proto.v1.AddToTransactionRequest;
import io.lograft.proto.v1.CommitOffsetsRequest;
import io.lograft.proto.v1.CommitOffsetsResponse;
import io.lograft.proto.v1.EndTransactionRequest;
import io.lograft.proto.v1.FetchOffsetsRequest;
import io.lograft.proto.v1.FetchOffsetsResponse;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.InitTransactionsRequest;
import io.lograft.proto.v1.TopicPartitions;
import io.lograft.proto.v1.TransactionalProducer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * A transactional producer on the bare API. It commits, aborts, overruns its timeout, restarts while a zombie carries on, and sends old
 * requests again. It alone commits one partition's offset in its group, so it knows what that offset must be.
 */
@NullMarked
final class RawTransactor {
    static final int TIMEOUT_MS = 1_500;
    private static final String GROUP = "ledger";

    private final SimulatedClient client;
    private final RetryingCalls calls;
    private final TransactionHistory history;
    private final SimRng rng;
    private final TopicIdPartition own;
    /** Kafka's transaction version 1, which is safe only without late requests. */
    private final boolean keepsEpoch;

    private final int[] batchesSent = new int[TransactionWorkload.PARTITIONS];
    /** Plain commits of which a copy may arrive at any time. */
    private final Set<Long> strayOffsets = new HashSet<>();

    private TransactionalProducer producer;
    private long lastOffset;
    private long committedOffset = -1;
    private int commits;
    private int recordsPerBatch = 1;
    /** An abandoned attempt to initialize may still arrive. */
    private boolean mayBeFenced;

    private boolean stopping;
    private boolean stopped;

    RawTransactor(SimulatedCluster cluster, TransactionHistory history, TopicIdPartition own, boolean keepsEpoch) {
        String name = "transactor" + own.partition();
        this.client = new SimulatedClient(cluster, name);
        this.calls = new RetryingCalls(cluster, client);
        this.history = history;
        this.rng = cluster.scheduler().rng(name);
        this.own = own;
        this.keepsEpoch = keepsEpoch;
        this.producer =
                TransactionalProducer.newBuilder().setTransactionalId(name).build();
    }

    /** Call before {@link #start}. */
    void writeBatchesOf(int records) {
        recordsPerBatch = records;
    }

    void start() {
        client.loop().execute(() -> init(this::next));
    }

    /** Stops after one more commit. */
    void stop() {
        stopping = true;
        commits = 0;
    }

    boolean isStopped() {
        return stopped;
    }

    private void init(Runnable then) {
        int retries = calls.retries();
        calls.call(
                Rpc.INIT_TRANSACTIONS,
                InitTransactionsRequest.newBuilder()
                        .setTransactionalId(producer.getTransactionalId())
                        .setTimeoutMs(TIMEOUT_MS)
                        .build(),
                response -> {
                    if (response.hasError()) {
                        throw history.violated("Progress", response.getError().getMessage());
                    }
                    mayBeFenced |= calls.retries() > retries;
                    use(response.getProducer());
                    then.run();
                });
    }

    private void use(TransactionalProducer next) {
        if (!next.equals(producer)) {
            Arrays.fill(batchesSent, 0);
        }
        producer = next;
    }

    private void next() {
        stopped = stopping && commits > 0;
        if (!stopped) {
            client.loop()
                    .schedule(rng.chance(600) ? 0 : rng.between(1, 600), () -> new Run().write(1 + rng.nextInt(3)));
        }
    }

    private GroupOffset offset(long value) {
        return GroupOffset.newBuilder()
                .setTopicId(ByteString.copyFrom(own.topicId().toBytes()))
                .setPartition(own.partition())
                .setOffset(value)
                .build();
    }

    /** One transaction. */
    private final class Run {
        private final TransactionHistory.Attempt attempt = history.begin();
        private final TransactionalProducer identity = producer;
        private final int retriesBefore = calls.retries();
        private final List<Runnable> replays = new ArrayList<>();
        private long pendingOffset = -1;
        private boolean superseded;

        void write(int left) {
            if (left == 0) {
                decide();
                return;
            }
            send(code -> {
                if (code == ErrorCode.NONE) {
                    client.loop()
                            .schedule(
                                    rng.chance(30) ? rng.between(TIMEOUT_MS - 200, TIMEOUT_MS + 300) : 0,
                                    () -> write(left - 1));
                } else {
                    restart();
                }
            });
        }

        private void send(Consumer<ErrorCode> then) {
            int partition = rng.nextInt(batchesSent.length);
            Consumer<Consumer<ErrorCode>> request = batch(partition, batchesSent[partition]++);
            replays.add(() -> request.accept(code -> {}));
            if (!keepsEpoch) {
                request.accept(then);
                return;
            }
            var added = TopicPartitions.newBuilder()
                    .setTopicId(offset(0).getTopicId())
                    .addPartitions(partition);
            calls.call(
                    Rpc.ADD_TO_TRANSACTION,
                    AddToTransactionRequest.newBuilder()
                            .setProducer(identity)
                            .addPartitions(added)
                            .build(),
                    response -> {
                        if (response.hasError()) {
                            then.accept(Failures.code(response.getError()));
                        } else {
                            request.accept(then);
                        }
                    });
        }

        private Consumer<Consumer<ErrorCode>> batch(int partition, int batchesBefore) {
            BatchBuilder builder = new BatchBuilder(128, 128 * recordsPerBatch);
            for (int i = 0; i < recordsPerBatch; i++) {
                builder.tryAppend(
                        client.loop().clock().wallMs(), TransactionHistory.key(rng), attempt.nextValue(-1), List.of());
            }
            ByteBuffer built = builder.build(
                    identity.getProducerId(), (short) identity.getProducerEpoch(), batchesBefore * recordsPerBatch);
            RecordBatch.of(built).setTransactional();
            ByteString bytes = ByteString.copyFrom(built);
            return then -> calls.produce(
                    identity.getTransactionalId(), new TopicIdPartition(own.topicId(), partition), bytes, then);
        }

        private void decide() {
            if (pendingOffset < 0 && rng.chance(300)) {
                sendOffset();
            } else if (rng.chance(70)) {
                restartBesideZombie();
            } else if (!keepsEpoch && rng.chance(150)) {
                send(code -> {});
                client.loop().schedule(rng.between(0, 20), () -> end(false));
            } else {
                end(rng.chance(750));
            }
        }

        private void sendOffset() {
            pendingOffset = ++lastOffset;
            var request = AddOffsetsToTransactionRequest.newBuilder()
                    .setProducer(identity)
                    .setGroup(GROUP)
                    .addOffsets(offset(pendingOffset))
                    .build();
            replays.add(() -> calls.call(Rpc.ADD_OFFSETS_TO_TRANSACTION, request, response -> {}));
            calls.call(Rpc.ADD_OFFSETS_TO_TRANSACTION, request, response -> {
                if (response.hasError()) {
                    restart();
                } else if (calls.retries() == retriesBefore && rng.chance(300)) {
                    commitPlainOffset();
                } else {
                    decide();
                }
            });
        }

        private void commitPlainOffset() {
            committedOffset = ++lastOffset;
            superseded = true;
            calls.call(
                    Rpc.COMMIT_OFFSETS,
                    CommitOffsetsRequest.newBuilder()
                            .setGroup(GROUP)
                            .setAdministrative(false)
                            .addOffsets(offset(committedOffset))
                            .build(),
                    CommitOffsetsResponse::getError,
                    response -> {
                        if (calls.retries() > retriesBefore) {
                            strayOffsets.add(committedOffset);
                        }
                        decide();
                    });
        }

        private void restartBesideZombie() {
            int partition = rng.nextInt(batchesSent.length);
            var write = batch(partition, batchesSent[partition]);
            init(() -> {
                write.accept(code ->
                        calls.call(Rpc.END_TRANSACTION, ending(true).build(), response -> {
                            if (code == ErrorCode.NONE || !response.hasError()) {
                                throw history.violated(
                                        "FencedChangesNothing",
                                        "the zombie of " + attempt + " got " + code + " and " + response);
                            }
                        }));
                finish();
            });
        }

        private EndTransactionRequest.Builder ending(boolean commit) {
            return EndTransactionRequest.newBuilder()
                    .setProducer(identity)
                    .setCommit(commit)
                    .setKeepEpoch(keepsEpoch);
        }

        private void end(boolean commit) {
            if (commit) {
                attempt.onCommitRequested();
            }
            replays.add(() -> calls.call(Rpc.END_TRANSACTION, ending(commit).build(), response -> {}));
            calls.call(Rpc.END_TRANSACTION, ending(commit).build(), response -> {
                if (Failures.code(response.getError()) == ErrorCode.TRANSACTION_ABORTED) {
                    history.onAcknowledged(attempt, false);
                }
                if (response.hasError()) {
                    restart();
                    return;
                }
                history.onAcknowledged(attempt, commit);
                commits += commit ? 1 : 0;
                use(response.getProducer());
                if (commit && rng.chance(200)) {
                    resumeCommit();
                } else {
                    afterEnd();
                }
            });
        }

        /** As Flink does after a restart. */
        private void resumeCommit() {
            calls.call(Rpc.END_TRANSACTION, ending(true).setKeepEpoch(true).build(), response -> {
                if (response.hasError() && !mayBeFenced) {
                    throw history.violated(
                            "ResumedCommitIsIdempotent",
                            attempt + ": " + response.getError().getMessage());
                }
                afterEnd();
            });
        }

        private void afterEnd() {
            if (keepsEpoch && calls.retries() > retriesBefore) {
                restart();
            } else {
                finish();
            }
        }

        private void restart() {
            init(this::finish);
        }

        private void finish() {
            if (!keepsEpoch && rng.chance(400)) {
                client.loop().schedule(rng.between(0, 400), replays.get(rng.nextInt(replays.size())));
            }
            if (pendingOffset < 0) {
                next();
                return;
            }
            var wanted = TopicPartitions.newBuilder()
                    .setTopicId(offset(0).getTopicId())
                    .addPartitions(own.partition());
            calls.call(
                    Rpc.FETCH_OFFSETS,
                    FetchOffsetsRequest.newBuilder()
                            .setGroup(GROUP)
                            .addPartitions(wanted)
                            .setRequireStable(true)
                            .build(),
                    FetchOffsetsResponse::getError,
                    response -> {
                        checkOffset(
                                response.getOffsetsCount() == 0
                                        ? -1
                                        : response.getOffsets(0).getOffset());
                        next();
                    });
        }

        private void checkOffset(long found) {
            if (!strayOffsets.contains(found)) {
                if (found != committedOffset && (superseded || found != pendingOffset)) {
                    throw history.violated(
                            "LaterOffsetWins",
                            "after " + attempt + " the offset is " + found + "; committed was " + committedOffset
                                    + ", pending " + pendingOffset);
                }
                if (!superseded) {
                    history.decide(attempt, found == pendingOffset, "its group offset");
                }
            }
            committedOffset = found;
        }
    }
}
