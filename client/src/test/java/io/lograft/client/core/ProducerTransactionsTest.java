package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Address;
import io.lograft.base.Backoff;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.StreamType;
import io.lograft.base.TopicPartition;
import io.lograft.base.sim.SimScheduler;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.Acks;
import io.lograft.proto.v1.AddOffsetsToTransactionResponse;
import io.lograft.proto.v1.EndTransactionResponse;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.InitTransactionsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Outcomes that depend on lost responses, with a scripted coordinator in simulated time. */
class ProducerTransactionsTest {
    private static final long TIMEOUT_MS = 5_000;
    private static final int BATCH_BYTES = 1 << 10;
    private static final int BACKLOG = 5_000;

    private final SimScheduler scheduler = new SimScheduler(1);
    private final FakeCluster cluster = new FakeCluster(scheduler);
    private final SimClient client = new SimClient(cluster, "client");
    private final Coordinator coordinator = new Coordinator();
    private ProducerCore core;
    private ProducerTransactions transactions;
    private TopicView topic;

    @BeforeEach
    void begin() {
        cluster.createTopic("flights", 1);
        topic = result(client.metadata().topic("flights", TIMEOUT_MS));
        // The linger time exceeds every timeout here, so a commit that waited for it would fail.
        ProducerSettings settings = new ProducerSettings(
                BATCH_BYTES,
                60_000,
                1 << 20,
                1 << 20,
                120_000,
                30_000,
                5,
                Acks.ACKS_ALL,
                true,
                Compression.NONE,
                0,
                new Backoff(20, 20),
                8 * BATCH_BYTES);
        core = new ProducerCore(
                settings,
                coordinator,
                client.loop(),
                client.loop()::execute,
                client.metadata(),
                scheduler.rng("producer"),
                WaitListener.NONE,
                new ClientCounters());
        transactions = core.enableTransactions("id", 60_000);
        client.loop().execute(core::start);
        result(transactions.init(TIMEOUT_MS));
        result(transactions.begin());
        coordinator.calls = 0;
    }

    @Test
    void aCommitTakesOneCallAndAnEmptyOneNone() {
        result(transactions.commit(TIMEOUT_MS));
        assertEquals(0, coordinator.calls);
        result(transactions.begin());
        CompletableFuture<Long> sent = send();
        result(transactions.commit(TIMEOUT_MS));
        assertEquals(0, result(sent));
        assertEquals(1, coordinator.calls);
    }

    @Test
    void aCommitWithoutAResponseIsUnknownAndCanOnlyBeRepeated() {
        result(sendOffset(1));
        coordinator.lostResponses = Integer.MAX_VALUE;
        assertFails(ErrorCode.UNKNOWN_OUTCOME, transactions.commit(TIMEOUT_MS));
        assertFails(ErrorCode.INVALID_TRANSACTION_STATE, transactions.abort(TIMEOUT_MS));
        assertFails(ErrorCode.INVALID_TRANSACTION_STATE, transactions.begin());
        coordinator.lostResponses = 0;
        result(transactions.commit(TIMEOUT_MS));
        result(transactions.begin());
    }

    @ParameterizedTest
    @CsvSource({
        "0, FENCED_PRODUCER, FENCED_PRODUCER",
        "1, FENCED_PRODUCER, UNKNOWN_OUTCOME",
        "1, UNKNOWN_TRANSACTIONAL_ID, UNKNOWN_OUTCOME",
        "1, TRANSACTION_ABORTED, TRANSACTION_ABORTED"
    })
    void aCommitFailsOnlyIfNoAttemptCanHaveSucceeded(int lostResponses, ErrorCode response, ErrorCode expected) {
        result(sendOffset(1));
        coordinator.lostResponses = lostResponses;
        coordinator.error = response;
        assertFails(expected, transactions.commit(TIMEOUT_MS));
        assertFails(expected, transactions.commit(TIMEOUT_MS));
    }

    @Test
    void aCommitOutlastsASlowCoordinator() {
        result(sendOffset(1));
        coordinator.responseMs = 9_000;
        CompletableFuture<Void> commit = transactions.commit(60_000);
        scheduler.runFor(60_000);
        result(commit);
        result(transactions.begin());
    }

    @Test
    void closingDuringACommitLeavesItUnknown() {
        result(sendOffset(1));
        coordinator.lostResponses = Integer.MAX_VALUE;
        CompletableFuture<Void> commit = transactions.commit(TIMEOUT_MS);
        scheduler.runFor(100);
        client.loop().execute(core::close);
        assertFails(ErrorCode.UNKNOWN_OUTCOME, commit);
    }

    @Test
    void aBlockedSendIsNeitherLeftOutNorMovedToTheNextTransaction() {
        transactions.whileSending(() -> {
            assertFails(ErrorCode.TRANSACTION_ABORTED, transactions.commit(TIMEOUT_MS));
            result(transactions.abort(TIMEOUT_MS));
            assertFails(ErrorCode.INVALID_TRANSACTION_STATE, transactions.begin());
        });
        result(transactions.begin());
    }

    @Test
    void anAbortDropsUnsentRecords() {
        CompletableFuture<Long> sent = send();
        result(transactions.abort(TIMEOUT_MS));
        assertFails(ErrorCode.TRANSACTION_ABORTED, sent);
        assertEquals(0, core.accumulator().usedBytes());
        result(transactions.begin());
        sent = send();
        result(transactions.commit(TIMEOUT_MS));
        assertEquals(0, result(sent));
    }

    @Test
    void aCommitWaitsForItsRecords() {
        cluster.partitions().get(0).changeLeader(PartitionView.NO_LEADER, scheduler.rng("election"));
        cluster.changed();
        scheduler.runFor(1_000);
        CompletableFuture<Long> sent = send();
        assertFails(ErrorCode.TIMED_OUT, transactions.commit(TIMEOUT_MS));
        assertEquals(0, coordinator.calls);
        cluster.healLeaders();
        result(transactions.commit(TIMEOUT_MS));
        assertEquals(0, result(sent));
    }

    @Test
    void offsetsThatADelayedRequestCouldOverwriteFailTheTransaction() {
        coordinator.lostResponses = 1;
        result(sendOffset(1));
        assertFails(ErrorCode.TRANSACTION_ABORTED, sendOffset(2));
        assertFails(ErrorCode.TRANSACTION_ABORTED, transactions.commit(TIMEOUT_MS));
    }

    @Test
    void aTransactionCommitsMergedBatches() {
        commitABacklog();

        assertTrue(log().stream().anyMatch(ProducerTransactionsTest::isMerged));
    }

    @Test
    void aTransactionOutlivesTheSplitOfAMergedBatch() {
        AtomicInteger refusals = new AtomicInteger();
        cluster.faults().validateWith(batch -> {
            refusals.addAndGet(isMerged(batch) ? 1 : 0);
            return isMerged(batch) ? ErrorCode.BATCH_TOO_LARGE : ErrorCode.NONE;
        });
        commitABacklog();

        assertTrue(refusals.get() > 0);
        assertTrue(log().stream().noneMatch(ProducerTransactionsTest::isMerged));
    }

    @Test
    void anInvalidPartOfAMergedBatchFailsTheTransaction() {
        int invalid = BACKLOG - 1_000;
        List<Boolean> refusedMerged = new ArrayList<>();
        cluster.faults().validateWith(batch -> {
            if (invalid < batch.baseSequence() || invalid > batch.lastSequence()) {
                return ErrorCode.NONE;
            }
            refusedMerged.add(isMerged(batch));
            return ErrorCode.INVALID_BATCH;
        });
        List<CompletableFuture<Long>> sent = sendABacklog();

        assertFails(ErrorCode.TRANSACTION_ABORTED, transactions.commit(TIMEOUT_MS));
        assertFails(ErrorCode.INVALID_BATCH, sent.get(invalid));
        assertEquals(List.of(true, false), refusedMerged);
        result(transactions.abort(TIMEOUT_MS));
        assertEquals(0, core.accumulator().usedBytes());
    }

    private void commitABacklog() {
        List<CompletableFuture<Long>> sent = sendABacklog();
        result(transactions.commit(TIMEOUT_MS));

        for (int i = 0; i < BACKLOG; i++) {
            assertEquals(i, sent.get(i).getNow(-1L));
        }
        assertEquals(BACKLOG, cluster.partitions().get(0).end());
        for (RecordBatch batch : log()) {
            assertTrue(batch.isTransactional(), batch::toString);
            assertEquals(7, batch.producerId());
            assertEquals(0, batch.producerEpoch());
        }
    }

    private List<CompletableFuture<Long>> sendABacklog() {
        return Stream.generate(this::send).limit(BACKLOG).toList();
    }

    private List<RecordBatch> log() {
        return cluster.partitions().get(0).log().stream()
                .map(StoredBatch::header)
                .toList();
    }

    private static boolean isMerged(RecordBatch batch) {
        return batch.sizeInBytes() > BATCH_BYTES;
    }

    private CompletableFuture<Void> sendOffset(long offset) {
        return transactions.sendOffsets(
                "group", "", List.of(GroupOffset.newBuilder().setOffset(offset).build()), TIMEOUT_MS);
    }

    private CompletableFuture<Long> send() {
        CompletableFuture<Long> sent = new CompletableFuture<>();
        assertTrue(core.accumulator().tryAppend(topic, 0, 0, null, new byte[1], List.of(), new RecordCallback() {
            @Override
            public void onAcknowledged(TopicPartition partition, long offset) {
                sent.complete(offset);
            }

            @Override
            public void onFailed(LograftException why) {
                sent.completeExceptionally(why);
            }
        }));
        return sent;
    }

    private <T> T result(CompletableFuture<T> future) {
        scheduler.runUntil("the operation ends", future::isDone, 2 * TIMEOUT_MS);
        return future.join();
    }

    private void assertFails(ErrorCode expected, CompletableFuture<?> future) {
        assertEquals(
                expected,
                Failures.of(assertThrows(CompletionException.class, () -> result(future)))
                        .code());
    }

    /** Responds to all unary calls itself, and passes streams to the fake brokers. */
    private final class Coordinator implements Net {
        private int calls;
        private int lostResponses;
        private long responseMs;
        private int epoch;
        private ErrorCode error = ErrorCode.NONE;

        @Override
        public <Q, P> Link<Q> open(Address peer, StreamType<Q, P> type, LinkHandler<P> handler, EventLoop loop) {
            return cluster.network().net(client.node()).open(peer, type, handler, loop);
        }

        @Override
        public <Q, P> void call(
                Address peer, CallType<Q, P> type, Q request, long timeoutMs, EventLoop loop, CallHandler<P> handler) {
            calls++;
            if (lostResponses > 0 || responseMs > timeoutMs) {
                lostResponses = Math.max(0, lostResponses - 1);
                loop.schedule(
                        timeoutMs, () -> handler.onFailure(new Closed(ErrorCode.TIMED_OUT, false, "no response")));
                return;
            }
            var response = EndTransactionResponse.newBuilder();
            response.getErrorBuilder().setCodeValue(error.number());
            response.getProducerBuilder()
                    .setTransactionalId("id")
                    .setProducerId(7)
                    .setProducerEpoch(epoch++);
            Object typed = response.build();
            if (type.equals(Rpc.INIT_TRANSACTIONS)) {
                typed = InitTransactionsResponse.newBuilder()
                        .setError(response.getError())
                        .setProducer(response.getProducer())
                        .build();
            } else if (type.equals(Rpc.ADD_OFFSETS_TO_TRANSACTION)) {
                typed = AddOffsetsToTransactionResponse.newBuilder()
                        .setError(response.getError())
                        .build();
            }
            @SuppressWarnings("unchecked") // A transactional producer makes no other calls.
            P reply = (P) typed;
            loop.schedule(responseMs, () -> handler.onReply(reply));
        }
    }
}
