package io.lograft.kafka.group;

import io.lograft.base.ErrorCode;
import io.lograft.broker.request.Messages;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.TransactionCalls;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.FindCoordinatorRequest;
import io.lograft.proto.v1.FindCoordinatorResponse;
import io.lograft.proto.v1.FindTransactionCoordinatorRequest;
import io.lograft.proto.v1.LeaderHint;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.Errors;

/** Finds the coordinators of groups and transactional ids. */
final class FindCoordinatorHandler implements KafkaHandler<FindCoordinatorRequestData> {
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;

    @Override
    public CompletableFuture<FindCoordinatorResponseData> handle(
            FindCoordinatorRequestData message, KafkaRequest request) {
        FindCoordinatorResponseData response = new FindCoordinatorResponseData();
        if (request.version() >= 4) {
            return request.forEach(
                    message.coordinatorKeys(),
                    response,
                    key -> find(message.keyType(), key, request).thenAccept(response.coordinators()::add));
        }
        return find(message.keyType(), message.key(), request)
                .thenApply(found -> response.setErrorCode(found.errorCode())
                        .setErrorMessage(found.errorMessage())
                        .setNodeId(found.nodeId())
                        .setHost(found.host())
                        .setPort(found.port()));
    }

    private static CompletableFuture<Coordinator> find(byte type, String key, KafkaRequest request) {
        Coordinator result = new Coordinator().setKey(key).setNodeId(-1).setPort(-1);
        if (type == TRANSACTION) {
            return TransactionCalls.call(
                            request,
                            Rpc.FIND_TRANSACTION_COORDINATOR,
                            FindTransactionCoordinatorRequest.newBuilder()
                                    .setTransactionalId(key)
                                    .build())
                    .thenApply(found -> found.hasError()
                            ? result.setErrorCode(
                                            request.error(transactionError(Messages.code(found.getError()), request)))
                                    .setErrorMessage(
                                            GroupAnswer.cut(found.getError().getMessage()))
                            : at(result, found.getCoordinator()));
        }
        if (type != GROUP) {
            return CompletableFuture.completedFuture(result.setErrorCode(request.error(Errors.INVALID_REQUEST))
                    .setErrorMessage("Lograft does not support coordinator key type " + type
                            + "; the group's coordinator also keeps the state of a share group"));
        }
        return request.call(
                        Rpc.FIND_COORDINATOR,
                        FindCoordinatorRequest.newBuilder()
                                .setGroup(key)
                                .setAnyName(true)
                                .build(),
                        error -> FindCoordinatorResponse.newBuilder()
                                .setError(error)
                                .build())
                .thenApply(found -> {
                    if (found.hasError()) {
                        boolean denied = Messages.code(found.getError()) == ErrorCode.NOT_ALLOWED;
                        return result.setErrorCode(request.error(
                                        denied ? Errors.GROUP_AUTHORIZATION_FAILED : Errors.COORDINATOR_NOT_AVAILABLE))
                                .setErrorMessage(
                                        GroupAnswer.cut(found.getError().getMessage()));
                    }
                    return at(result, found.getCoordinator());
                });
    }

    private static Coordinator at(Coordinator result, LeaderHint leader) {
        return result.setNodeId(leader.getLeader())
                .setHost(leader.getAddress().getHost())
                .setPort(leader.getAddress().getPort());
    }

    /** librdkafka retries everything but an authorization error, while Java shows the message only for other errors. */
    private static Errors transactionError(ErrorCode code, KafkaRequest request) {
        if (code.retriable()) {
            return Errors.COORDINATOR_NOT_AVAILABLE;
        }
        return code == ErrorCode.NOT_ALLOWED || !request.connection().isJavaClient()
                ? Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED
                : Errors.INVALID_REQUEST;
    }
}
