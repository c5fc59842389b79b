package io.lograft.dataplane.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.transaction.TransactionLimits;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.proto.batch.TransactionMarker;
import io.lograft.proto.internal.v1.PartitionStart;
import io.lograft.proto.transaction.v1.ProducerEpoch;
import io.lograft.proto.v1.AddToTransactionRequest;
import io.lograft.proto.v1.EndTransactionRequest;
import io.lograft.proto.v1.InitTransactionsRequest;
import io.lograft.proto.v1.TopicPartitions;
import io.lograft.proto.v1.TransactionalProducer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TransitionsTest {
    private static final InitTransactionsRequest INIT = InitTransactionsRequest.newBuilder()
            .setTransactionalId("t")
            .setTimeoutMs(1_000)
            .build();
    private static final long SPARE_ID = 8;
    private static final ByteString TOPIC_ID = ByteString.copyFrom(new byte[16]);

    private Transaction state = InitTransactions.decide(null, INIT, 7).next();

    @Test
    void aCommitWithoutATransactionChangesNothing() {
        for (boolean keepEpoch : List.of(true, false)) {
            Transition refused = end(state.producer(), true, keepEpoch);
            assertNull(refused.next());
            assertEquals(ErrorCode.INVALID_TRANSACTION_STATE, apply(refused));
        }
    }

    @Test
    void aCommitCanBeRepeatedAfterTheEpochsAreUsedUp() {
        state = state.with(state.record().toBuilder()
                .setProducer(ProducerEpoch.newBuilder().setId(7).setEpoch(Transaction.EPOCH_MAX)));
        TransactionalProducer saved = begin();
        apply(end(saved, true, false));
        assertEquals(7, state.record().getOutcome().getProducerId());
        assertEquals(
                saved.toBuilder().setProducerId(SPARE_ID).setProducerEpoch(0).build(), state.producer());
        state = state.completed();
        begin();
        assertEquals(Transition.unchanged(state.identity()), end(saved, true, true));
        assertEquals(ErrorCode.INVALID_TRANSACTION_STATE, apply(end(saved, false, false)));
        assertTrue(state.isOpen());
    }

    @Test
    void aProducerContinuesAfterATimeoutButNotAfterItWasFenced() {
        TransactionalProducer late = begin();
        apply(EndTransaction.abort(state, SPARE_ID));
        assertEquals(ErrorCode.TRANSACTION_ABORTED, apply(end(late, true, false)));
        assertEquals(state.identity(), end(late, false, false).response());
        state = state.completed();

        TransactionalProducer zombie = begin();
        assertEquals(ErrorCode.TRANSACTION_PENDING, apply(InitTransactions.decide(state, INIT, SPARE_ID)));
        assertEquals(ErrorCode.FENCED_PRODUCER, apply(end(zombie, false, false)));
        assertEquals(
                ErrorCode.FENCED_PRODUCER,
                apply(InitTransactions.decide(
                        state, INIT.toBuilder().setCurrent(zombie).build(), SPARE_ID)));
    }

    @Test
    void transactionNumbersWrap() {
        state = state.with(state.record().toBuilder().setTransactionNumber(Integer.MAX_VALUE));
        begin();
        assertEquals(0, state.record().getTransactionNumber());
        assertTrue(TransactionMarker.isAfter(0, Integer.MAX_VALUE));
        assertFalse(TransactionMarker.isAfter(Integer.MAX_VALUE, 0));
        assertFalse(TransactionMarker.isAfter(5, 5));
    }

    @Test
    void aFullBudgetRefusesNewIdsAndLetsTransactionsEnd() {
        TransactionalProducer producer = begin();
        NodeTransactions node = new NodeTransactions(1);
        node.start(null, new TransactionLimits(1_000, 1_000, 100));
        assertEquals(
                ErrorCode.THROTTLED, apply(node.withinBudget(null, InitTransactions.decide(null, INIT, SPARE_ID))));
        assertEquals(ErrorCode.NONE, apply(node.withinBudget(state, end(producer, true, false))));
    }

    @Test
    void aFullBudgetLetsAnAdmittedTransactionStoreItsStartsButNotGrow() {
        apply(end(begin(), true, true));
        state = state.completed();
        AddToTransactionRequest.Builder add = AddToTransactionRequest.newBuilder()
                .setProducer(state.producer())
                .addPartitions(TopicPartitions.newBuilder().setTopicId(TOPIC_ID).addPartitions(0));
        apply(add(add, List.of()));
        long admittedBytes = state.bytes();
        NodeTransactions node = new NodeTransactions(1);
        node.start(null, new TransactionLimits(1, 1, 1));
        PartitionStart start =
                PartitionStart.newBuilder().setTopicId(TOPIC_ID).setOffset(7).build();

        assertEquals(ErrorCode.NONE, apply(node.withinBudget(state, add(add.setVerifyOnly(true), List.of(start)))));
        assertEquals(List.of(start), state.record().getHistory().getStartsList());
        assertEquals(admittedBytes, state.bytes());
        assertEquals(
                ErrorCode.THROTTLED,
                apply(node.withinBudget(state, add(add.setVerifyOnly(false).addGroups("g"), List.of()))));
    }

    @Test
    void aRefusedAddChangesNothing() {
        AddToTransactionRequest.Builder add = AddToTransactionRequest.newBuilder()
                .setProducer(state.producer())
                .addGroups("other");
        assertRefused(ErrorCode.INVALID_TRANSACTION_STATE, add.clone().setVerifyOnly(true));
        TransactionalProducer producer = begin();
        assertRefused(ErrorCode.INVALID_TRANSACTION_STATE, add.clone().setVerifyOnly(true));
        assertRefused(
                ErrorCode.UNKNOWN_TRANSACTIONAL_ID,
                add.clone().setProducer(producer.toBuilder().setProducerId(99)));
        assertRefused(
                ErrorCode.FENCED_PRODUCER,
                add.clone().setProducer(producer.toBuilder().setProducerEpoch(5)));
        assertRefused(ErrorCode.REQUEST_TOO_LARGE, add.clone().addGroups("g".repeat(1 << 20)));
        List<Integer> many =
                IntStream.range(0, TransactionLimits.PARTICIPANTS).boxed().toList();
        assertRefused(
                ErrorCode.REQUEST_TOO_LARGE,
                add.clone()
                        .addPartitions(TopicPartitions.newBuilder()
                                .setTopicId(TOPIC_ID)
                                .addAllPartitions(many)));

        apply(end(producer, true, true));
        assertRefused(ErrorCode.TRANSACTION_PENDING, add);
    }

    private void assertRefused(ErrorCode expected, AddToTransactionRequest.Builder request) {
        Transition refused = add(request, List.of());
        assertNull(refused.next());
        assertEquals(expected, apply(refused));
    }

    @Test
    void anOutcomeCanBeRepeatedButNeverReversed() {
        for (boolean commit : List.of(true, false)) {
            TransactionalProducer producer = begin();
            apply(end(producer, commit, true));
            for (int completed = 0; completed < 2; completed++) {
                assertEquals(Transition.unchanged(state.identity()), end(producer, commit, true));
                assertEquals(ErrorCode.INVALID_TRANSACTION_STATE, apply(end(producer, !commit, true)));
                assertEquals(ErrorCode.INVALID_TRANSACTION_STATE, apply(EndTransaction.abort(state, SPARE_ID)));
                assertEquals(commit, state.record().getOutcome().getCommit());
                state = state.completed();
            }
        }
    }

    @Test
    void aDecidedTransactionIsCompletedBeforeTheNextEpoch() {
        apply(end(begin(), true, false));
        Transaction prepared = state;

        assertEquals(ErrorCode.TRANSACTION_PENDING, apply(InitTransactions.decide(state, INIT, SPARE_ID)));
        assertEquals(ErrorCode.TRANSACTION_PENDING, apply(end(state.producer(), false, false)));
        assertEquals(prepared, state);
    }

    @Test
    void anAbortWithoutATransactionFencesABatchInFlight() {
        TransactionalProducer before = state.producer();

        assertEquals(ErrorCode.NONE, apply(end(before, false, false)));

        assertEquals(before.getProducerEpoch() + 1, state.producer().getProducerEpoch());
        assertRefused(
                ErrorCode.TRANSACTION_ABORTED,
                AddToTransactionRequest.newBuilder().setProducer(before).addGroups("g"));
    }

    @Test
    void aRepeatedInitReturnsTheSameEpoch() {
        InitTransactionsRequest again =
                INIT.toBuilder().setCurrent(state.producer()).build();
        for (int attempt = 0; attempt < 2; attempt++) {
            assertEquals(ErrorCode.NONE, apply(InitTransactions.decide(state, again, SPARE_ID)));
            assertEquals(1, state.producer().getProducerEpoch());
        }
    }

    private Transition add(AddToTransactionRequest.Builder request, List<PartitionStart> starts) {
        return EpochHistories.afterAdd(state, AddToTransaction.decide(state, request.build(), 0), starts, true);
    }

    private TransactionalProducer begin() {
        assertEquals(
                ErrorCode.NONE,
                apply(AddToTransaction.decide(
                        state,
                        AddToTransactionRequest.newBuilder()
                                .setProducer(state.producer())
                                .addGroups("g")
                                .build(),
                        0)));
        return state.producer();
    }

    private Transition end(TransactionalProducer producer, boolean commit, boolean keepEpoch) {
        return EndTransaction.decide(
                state,
                EndTransactionRequest.newBuilder()
                        .setProducer(producer)
                        .setCommit(commit)
                        .setKeepEpoch(keepEpoch)
                        .build(),
                SPARE_ID);
    }

    private ErrorCode apply(Transition transition) {
        state = transition.next() == null ? state : transition.next();
        return TransactionResponses.code(transition.response());
    }
}
