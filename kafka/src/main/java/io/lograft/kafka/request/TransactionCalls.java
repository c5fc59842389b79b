package io.lograft.kafka.request;

import com.google.protobuf.Message;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.v1.TransactionalProducer;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/** Calls the broker's transaction API, and translates its errors. */
public final class TransactionCalls {
    private TransactionCalls() {}

    public static <Q extends Message, P extends Message> CompletableFuture<TransactionResponse> call(
            KafkaRequest request, CallType<Q, P> type, Q message) {
        return request.call(type, message, TransactionResponses::of, TransactionResponses::refused);
    }

    public static TransactionalProducer producer(String id, long producerId, short epoch) {
        return TransactionalProducer.newBuilder()
                .setTransactionalId(id)
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .build();
    }

    /** Which resource keeps the caller from adding the group's offsets to a transaction, or {@code NONE}. */
    public static Errors authorize(KafkaRequest request, String transactionalId, String group) {
        RequestKind kind = RequestKind.ADD_OFFSETS_TO_TRANSACTION;
        if (Access.deniesTransactionalId(request, kind, transactionalId)) {
            return Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        }
        return Access.deniesGroup(request, kind, group) ? Errors.GROUP_AUTHORIZATION_FAILED : Errors.NONE;
    }

    /** {@code knowsFenced}: whether this version of the API has PRODUCER_FENCED (KIP-588). */
    public static Errors error(TransactionResponse response, boolean knowsFenced) {
        ErrorCode code = TransactionResponses.code(response);
        return switch (code) {
            case NONE -> Errors.NONE;
            case FENCED_PRODUCER, TRANSACTION_ABORTED ->
                knowsFenced ? Errors.PRODUCER_FENCED : Errors.INVALID_PRODUCER_EPOCH;
            case UNKNOWN_TRANSACTIONAL_ID -> Errors.INVALID_PRODUCER_ID_MAPPING;
            case INVALID_TRANSACTION_STATE -> Errors.INVALID_TXN_STATE;
            case INVALID_TRANSACTION_TIMEOUT -> Errors.INVALID_TRANSACTION_TIMEOUT;
            case TRANSACTION_PENDING -> Errors.CONCURRENT_TRANSACTIONS;
            case UNKNOWN_PARTITION -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case NOT_ALLOWED -> Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
            case UNSUPPORTED_VERSION -> Errors.UNSUPPORTED_VERSION;
            case INVALID_REQUEST, INVALID_GROUP, REQUEST_TOO_LARGE -> Errors.INVALID_REQUEST;
            default -> code.retriable() ? Errors.COORDINATOR_NOT_AVAILABLE : Errors.UNKNOWN_SERVER_ERROR;
        };
    }
}
