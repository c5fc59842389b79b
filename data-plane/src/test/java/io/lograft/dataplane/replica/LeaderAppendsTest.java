package io.lograft.dataplane.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.ControllerCalls;
import io.lograft.dataplane.api.DataPlaneOptions;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.index.IdPages;
import io.lograft.dataplane.index.ReplicaIndexes;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.ProducerStates;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.ActiveProducer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderAppendsTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new TopicId(1, 2), 0);
    private static final LogConfig CONFIG = new LogConfig(1 << 20, 1_000, -1, -1, 1 << 20, false, false, true);
    private static final DataPlaneOptions OPTIONS = DataPlaneOptions.of(1);
    private static final long CUT_OFF_MS = 2 * OPTIONS.controllerSessionTimeoutMs();
    private static final long TIMEOUT_MS = 30_000;

    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimLoop loop = new SimNode(scheduler, "broker").newDataLoop("data");
    private final StuckLogs log = new StuckLogs(ID);
    private final List<String> answers = new ArrayList<>();
    private long contactMs;
    private ReplicaContext context;
    private LeaderAppends appends;

    @BeforeEach
    void lead() {
        log.takeAppends();
        context = new ReplicaContext(
                OPTIONS,
                loop,
                log,
                new NoController(),
                () -> contactMs,
                id -> LeaderHint.UNKNOWN,
                new Counters(),
                new LargePushes(),
                new IdPages(1 << 20));
        appends = new LeaderAppends(
                context,
                new IndexTasks(context.loop(), log, new ReplicaIndexes(log, context.indexResources())),
                0,
                0,
                new PartitionGauges(new Counters(), "t"),
                oldEndOffset -> {});
        hearFromController();
    }

    /** An isolated leader: nobody confirms the batch, and nobody can say who leads now. */
    @Test
    void whoeverWaitsLearnsThatTheLeaderIsCutOffLongBeforeTheDeadline() {
        produce();
        scheduler.runFor(CUT_OFF_MS - 100);
        assertEquals(List.of(), answers);
        scheduler.runFor(200);
        assertEquals(List.of("NOT_LEADER"), answers);
    }

    @Test
    void aLeaderThatHearsFromTheControllerAwaitsItsFollowersUntilTheDeadline() {
        produce();
        for (long ms = 0; ms < TIMEOUT_MS - 100; ms += 100) {
            hearFromController();
            scheduler.runFor(100);
        }
        assertEquals(List.of(), answers);
        hearFromController();
        scheduler.runFor(200);
        assertEquals(List.of("UNKNOWN_OUTCOME"), answers);
    }

    @Test
    void whatIsCommittedInTimeIsAcknowledged() {
        produce();
        scheduler.runFor(CUT_OFF_MS - 100);
        loop.execute(() -> appends.onHighWatermark(1));
        scheduler.runFor(CUT_OFF_MS);
        assertEquals(List.of("offset 0"), answers);
    }

    @Test
    void aRetryOfAWrittenBatchIsAcknowledgedAlthoughTheTopicWouldRefuseItNow() {
        LogConfig compacted = new LogConfig(1 << 20, 1_000, -1, -1, 1 << 20, false, true, false);
        log.remember(new Verdict(null));
        produce(compacted);
        log.remember(new Verdict(AppendResult.duplicateOf(7, 8)));
        produce(compacted);
        finishRead();
        assertEquals(List.of("INVALID_BATCH"), answers);

        loop.execute(() -> appends.onHighWatermark(8));
        scheduler.runFor(1);
        assertEquals(List.of("INVALID_BATCH", "offset 7"), answers);
    }

    @Test
    void aRefusalIsNotFinalIfTheLogCannotRecognizeARetry() {
        log.remember(new Verdict(AppendResult.refused(ErrorCode.OUT_OF_ORDER_SEQUENCE, "evicted")));
        produce(new LogConfig(1 << 20, 1_000, -1, -1, 1 << 20, false, true, false));
        assertEquals(List.of("OUT_OF_ORDER_SEQUENCE"), answers);
    }

    @Test
    void theBatchesOfAnEvictedProducerWaitForOneLookupAndKeepTheirOrder() {
        log.remember(new Verdict(null, true));
        produce(fromKafka(5, 0), CONFIG);
        produce(fromKafka(5, 1), CONFIG);
        assertEquals(1, log.restores().size());
        assertEquals(0, log.endOffset());
        assertTrue(appends.hasUnacknowledged());

        finishLookup(new Verdict(null));
        assertEquals(List.of("offset 0", "offset 1"), answers);
        assertEquals(0, context.admissionBudget().usedBytes());
    }

    @Test
    void anEvictedBatchIsAcknowledgedAlthoughTheTopicWouldRefuseItNow() {
        log.remember(new Verdict(null, true));
        produce(fromKafka(5, 0), new LogConfig(1 << 20, 1_000, -1, -1, 1 << 20, false, true, false));
        finishLookup(new Verdict(AppendResult.duplicateOf(1, 2)));
        finishRead();
        assertEquals(List.of("offset 1"), answers);
    }

    @Test
    void aSlowLookupTimesOutAndContinuesForTheRetry() {
        log.remember(new Verdict(null, true));
        produce(fromKafka(5, 0), CONFIG);
        scheduler.runFor(TIMEOUT_MS);
        assertEquals(List.of("TIMED_OUT"), answers);

        hearFromController();
        produce(fromKafka(5, 0), CONFIG);
        assertEquals(1, log.restores().size());
        finishLookup(new Verdict(null));
        assertEquals(List.of("TIMED_OUT", "offset 0"), answers);
    }

    @Test
    void aFailedLookupIsRetriable() {
        log.remember(new Verdict(null, true));
        produce(fromKafka(5, 0), CONFIG);
        loop.execute(() -> log.restores().get(0).onFailed("too many open files"));
        scheduler.runFor(1);
        assertEquals(List.of("THROTTLED"), answers);
        assertEquals(0, context.admissionBudget().usedBytes());
    }

    @Test
    void aLeaderThatStepsDownAbandonsItsLookups() {
        log.remember(new Verdict(null, true));
        produce(fromKafka(5, 0), CONFIG);
        loop.execute(() -> appends.failAll(ErrorCode.NOT_LEADER, "deposed"));
        scheduler.runFor(1);
        assertEquals(List.of("NOT_LEADER"), answers);
        assertFalse(log.restores().get(0).isWanted());
        assertEquals(0, context.admissionBudget().usedBytes());
    }

    @Test
    void aProducersAnswersKeepTheirOrderWhileItsRepeatIsCompared() {
        ByteBuffer stored = repeatFirstBatch();
        produce(fromKafka(5, 1), CONFIG);
        produce(fromKafka(6, 0), CONFIG);
        assertEquals(List.of("offset 2"), answers, "another producer does not wait");
        assertTrue(appends.hasUnacknowledged());

        finishRead(stored);

        assertEquals(List.of("offset 2", "offset 0", "offset 1"), answers);
        assertEquals(0, context.admissionBudget().usedBytes());
        assertFalse(appends.hasUnacknowledged());
    }

    @Test
    void aLeaderThatStepsDownAnswersEachHeldBatchOnce() {
        ByteBuffer stored = repeatFirstBatch();
        produce(fromKafka(5, 1), CONFIG);
        loop.execute(() -> appends.failAll(ErrorCode.NOT_LEADER, "deposed"));

        finishRead(stored);

        assertEquals(List.of("NOT_LEADER", "NOT_LEADER"), answers);
        assertEquals(0, context.admissionBudget().usedBytes());
    }

    /** Producer 5 repeats its batch at offset 0, whose read is then under way. Returns what the log has there. */
    private ByteBuffer repeatFirstBatch() {
        log.growTo(1);
        loop.execute(() -> appends.onHighWatermark(3));
        log.remember(new Verdict(AppendResult.duplicateOf(0, 1)));
        produce(fromKafka(5, 0), new LogConfig(1 << 20, 1_000, -1, -1, 1 << 20, false, true, false));
        log.remember(new Verdict(null));
        ByteBuffer stored = fromKafka(5, 0);
        RecordBatch.of(stored).stamp(0, 0);
        return stored;
    }

    private void finishRead(ByteBuffer... batches) {
        loop.execute(() -> log.finishRead(List.of(batches), 0));
        scheduler.runFor(1);
    }

    private void finishLookup(Verdict restored) {
        log.remember(restored);
        loop.execute(() -> {
            log.restores().get(0).onRestored();
            appends.onHighWatermark(2);
        });
        scheduler.runFor(1);
    }

    private static ByteBuffer fromKafka(long producerId, int sequence) {
        BatchBuilder builder = new BatchBuilder(256, 1 << 20);
        builder.tryAppend(1_000, null, new byte[1], List.of());
        ByteBuffer batch = builder.build(producerId, (short) 0, sequence);
        RecordBatch.of(batch).markStarting();
        return batch;
    }

    record Verdict(AppendResult result, boolean evicted) implements ProducerStates {
        Verdict(AppendResult result) {
            this(result, false);
        }

        @Override
        public boolean needsRestore(RecordBatch batch) {
            return evicted;
        }

        @Override
        public ActiveProducer stateOf(long producerId) {
            return null;
        }

        @Override
        public List<ActiveProducer> describe(int countMax) {
            return List.of();
        }

        @Override
        public int openTransactions() {
            return 0;
        }

        @Override
        public int size() {
            return 1;
        }

        @Override
        public int epochOf(long producerId) {
            return 0;
        }

        @Override
        public AppendResult check(RecordBatch batch) {
            return result;
        }
    }

    private void hearFromController() {
        contactMs = loop.clock().monotonicMs();
    }

    private void produce() {
        produce(CONFIG);
    }

    private void produce(LogConfig config) {
        BatchBuilder batch = new BatchBuilder(256, 1 << 20);
        batch.tryAppend(0, null, new byte[10], List.of());
        ByteBuffer built =
                batch.build(BatchLayout.NO_PRODUCER_ID, BatchLayout.NO_PRODUCER_EPOCH, BatchLayout.NO_SEQUENCE);
        produce(built, config);
    }

    private void produce(ByteBuffer built, LogConfig config) {
        loop.execute(() -> appends.produce(Acks.ALL, 0, TIMEOUT_MS, built, config, new ProduceReply() {
            @Override
            public void onAppended(long baseOffset) {
                answers.add("offset " + baseOffset);
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint leader) {
                answers.add(error.name());
            }
        }));
        scheduler.runFor(1);
    }

    private static final class NoController implements ControllerCalls {
        @Override
        public void alterPartition(IsrProposal proposal, ProposalCallback callback) {
            throw new AssertionError("nothing to propose");
        }

        @Override
        public void report(List<ReplicaHealth> replicas) {
            throw new AssertionError("nothing to report");
        }
    }
}
