package io.lograft.kafka.admin;

import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.UnregisterBrokerRequest;
import io.lograft.proto.v1.UnregisterBrokerResponse;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Removes a broker that is stopped and has no replicas. */
final class UnregisterBrokerHandler implements KafkaHandler<UnregisterBrokerRequestData> {
    @Override
    public CompletableFuture<UnregisterBrokerResponseData> handle(
            UnregisterBrokerRequestData message, KafkaRequest request) {
        // The broker has one code for a missing permission and for a broker that is still needed.
        Errors refused =
                request.broker().allows(request.caller(), RequestKind.UNREGISTER_BROKER, new Resource.Cluster())
                        ? Errors.INVALID_REQUEST
                        : Errors.CLUSTER_AUTHORIZATION_FAILED;
        return AdminRequests.call(
                        request,
                        Rpc.UNREGISTER_BROKER,
                        UnregisterBrokerRequest.newBuilder()
                                .setBroker(message.brokerId())
                                .build(),
                        UnregisterBrokerResponse.getDefaultInstance())
                .thenApply(response -> AdminError.of(response.getError(), refused))
                .thenApply(error -> new UnregisterBrokerResponseData()
                        .setErrorCode(error.code(request))
                        .setErrorMessage(error.message()));
    }
}
