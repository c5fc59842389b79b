package io.lograft.kafka.transaction;

import static io.lograft.kafka.ScriptedBroker.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.api.group.TransactionRef;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.kafka.ScriptedBroker;
import io.lograft.kafka.ScriptedClient;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.internal.v1.TransactionStep;
import io.lograft.proto.v1.TransactionalProducer;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionHandlersTest {
    private static final String ID = "payments";

    private final ScriptedBroker broker = new ScriptedBroker();
    private final ScriptedClient client = broker.connect();

    /** Answers the coordinator's next step, and returns it. */
    private TransactionStep answer(TransactionResponse response) {
        ScriptedBroker.Call call = broker.next("run");
        broker.run(() -> call.<Consumer<TransactionResponse>>callback().accept(response));
        return call.argument(TransactionStep.class);
    }

    private TransactionStep refuse(ErrorCode code) {
        return answer(TransactionResponses.refused(code, "why"));
    }

    private void end(int version) {
        client.request(
                new EndTxnRequestData().setTransactionalId(ID).setProducerId(7).setCommitted(true), version);
    }

    /** PRODUCER_FENCED came with version 2 (KIP-588), and the epoch per transaction with version 5 (KIP-890). */
    @ParameterizedTest
    @CsvSource({
        "FENCED_PRODUCER, 1, INVALID_PRODUCER_EPOCH",
        "FENCED_PRODUCER, 2, PRODUCER_FENCED",
        "TRANSACTION_ABORTED, 4, PRODUCER_FENCED",
        "TRANSACTION_ABORTED, 5, INVALID_TXN_STATE",
        "UNKNOWN_TRANSACTIONAL_ID, 5, INVALID_PRODUCER_ID_MAPPING",
        "TRANSACTION_PENDING, 5, CONCURRENT_TRANSACTIONS",
        "UNKNOWN_OUTCOME, 5, COORDINATOR_NOT_AVAILABLE"
    })
    void aFailedCommitGetsAnErrorThatItsVersionKnows(ErrorCode failure, int version, Errors expected) {
        end(version);

        assertEquals(version < 5, refuse(failure).getEnd().getKeepEpoch());
        assertEquals(
                expected,
                Errors.forCode(client.response(new EndTxnResponseData()).errorCode()));
    }

    @Test
    void aCommitReturnsTheNextEpoch() {
        end(5);
        var next = TransactionalProducer.newBuilder().setProducerId(7).setProducerEpoch(1);
        answer(TransactionResponse.newBuilder().setProducer(next).build());

        assertEquals(
                new EndTxnResponseData().setProducerId(7).setProducerEpoch((short) 1),
                client.response(new EndTxnResponseData()));
    }

    @Test
    void anInitWithAnEmptyIdOrHalfAProducerIsInvalid() {
        for (var request : List.of(
                new InitProducerIdRequestData().setTransactionalId(""),
                new InitProducerIdRequestData().setTransactionalId(ID).setProducerId(7),
                new InitProducerIdRequestData().setTransactionalId(ID).setProducerEpoch((short) 0))) {
            assertEquals(
                    Errors.INVALID_REQUEST.code(),
                    client.call(request, 4, new InitProducerIdResponseData()).errorCode());
        }
        assertEquals(List.of(), broker.pendingCalls());
    }

    private List<Errors> addErrors(String secondTopic) {
        var request = new AddPartitionsToTxnRequestData().setV3AndBelowTransactionalId(ID);
        for (String topic : List.of(TOPIC, secondTopic)) {
            request.v3AndBelowTopics()
                    .add(new AddPartitionsToTxnTopic().setName(topic).setPartitions(List.of(0)));
        }
        return client.call(request, 3, new AddPartitionsToTxnResponseData()).resultsByTopicV3AndBelow().stream()
                .map(topic -> Errors.forCode(topic.resultsByPartition().find(0).partitionErrorCode()))
                .toList();
    }

    @Test
    void partitionsAreAddedAllOrNone() {
        assertEquals(List.of(Errors.OPERATION_NOT_ATTEMPTED, Errors.UNKNOWN_TOPIC_OR_PARTITION), addErrors("absent"));
        assertEquals(
                List.of(Errors.OPERATION_NOT_ATTEMPTED, Errors.TOPIC_AUTHORIZATION_FAILED),
                addErrors("__transaction_state"));
        broker.denied.add(new Resource.Topic("absent"));
        assertEquals(List.of(Errors.OPERATION_NOT_ATTEMPTED, Errors.TOPIC_AUTHORIZATION_FAILED), addErrors("absent"));
        broker.denied.add(new Resource.TransactionalId(ID));
        assertEquals(Set.of(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED), Set.copyOf(addErrors("absent")));
        assertEquals(List.of(), broker.pendingCalls());
    }

    private void commitOffset(int version) {
        var topic = new TxnOffsetCommitRequestTopic()
                .setName(TOPIC)
                .setPartitions(List.of(new TxnOffsetCommitRequestPartition()));
        client.request(
                new TxnOffsetCommitRequestData()
                        .setTransactionalId(ID)
                        .setGroupId("billing")
                        .setProducerId(7)
                        .setTopics(List.of(topic)),
                version);
    }

    private Errors offsetError() {
        return Errors.forCode(client.response(new TxnOffsetCommitResponseData())
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .errorCode());
    }

    @ParameterizedTest
    @CsvSource({
        "INVALID_TRANSACTION_STATE, 3, INVALID_TXN_STATE",
        "INVALID_TRANSACTION_STATE, 4, TRANSACTION_ABORTABLE",
        "TRANSACTION_PENDING, 5, COORDINATOR_LOAD_IN_PROGRESS",
        "FENCED_PRODUCER, 5, INVALID_PRODUCER_EPOCH"
    })
    void offsetsAreNotStoredUnlessTheGroupIsInTheTransaction(ErrorCode failure, int version, Errors expected) {
        commitOffset(version);

        assertEquals(version < 5, refuse(failure).getAdd().getVerifyOnly());
        assertEquals(expected, offsetError());
        assertEquals(List.of(), broker.pendingCalls());
    }

    @Test
    void offsetsArePendingInTheTransactionThatTheCoordinatorNamed() {
        commitOffset(5);
        answer(TransactionResponse.newBuilder().setTransactionNumber(3).build());
        ScriptedBroker.Call stored = broker.next("serve");
        broker.run(() -> stored.<GroupReply<MemberResult<?>>>callback()
                .onReply(MemberResult.status(MemberError.STALE_MEMBER_EPOCH)));

        assertEquals(
                new TransactionRef(7, 3),
                stored.argument(MemberRequest.Commit.class).transaction());
        assertEquals(Errors.ILLEGAL_GENERATION, offsetError());
    }

    private Errors markerError(boolean commit) {
        var marker = new WritableTxnMarker()
                .setTransactionResult(commit)
                .setTopics(List.of(new WritableTxnMarkerTopic().setName(TOPIC).setPartitionIndexes(List.of(0))));
        var response = client.call(
                new WriteTxnMarkersRequestData().setMarkers(List.of(marker)), 1, new WriteTxnMarkersResponseData());
        return Errors.forCode(
                response.markers().get(0).topics().get(0).partitions().get(0).errorCode());
    }

    @Test
    void aClientCannotWriteACommitMarkerNorAbortWithoutTheRight() {
        assertEquals(Errors.INVALID_REQUEST, markerError(true));
        broker.denied.add(new Resource.Cluster());
        assertEquals(Errors.CLUSTER_AUTHORIZATION_FAILED, markerError(false));
        assertEquals(List.of(), broker.pendingCalls());
    }
}
