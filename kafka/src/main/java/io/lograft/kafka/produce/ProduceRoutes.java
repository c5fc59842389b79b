package io.lograft.kafka.produce;

import io.lograft.broker.request.Messages;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.Route;
import io.lograft.kafka.transaction.ProducerHandlers;
import io.lograft.kafka.wire.KafkaApi;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.InitProducerRequest;
import io.lograft.proto.v1.InitProducerResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;

/** The rows of the table of APIs. */
public final class ProduceRoutes {
    private ProduceRoutes() {}

    public static List<Route<?>> all() {
        return List.of(
                new Route<>(
                        KafkaApi.PRODUCE,
                        ProduceRequestData::new,
                        (message, request) -> new ProduceCall(request).start(message)),
                new Route<>(KafkaApi.INIT_PRODUCER_ID, InitProducerIdRequestData::new, ProduceRoutes::initProducerId));
    }

    private static CompletableFuture<InitProducerIdResponseData> initProducerId(
            InitProducerIdRequestData message, KafkaRequest request) {
        InitProducerIdResponseData response = new InitProducerIdResponseData().setProducerEpoch((short) -1);
        if ("".equals(message.transactionalId()) || (message.producerId() == -1) != (message.producerEpoch() == -1)) {
            return CompletableFuture.completedFuture(response.setErrorCode(request.error(Errors.INVALID_REQUEST)));
        }
        if (message.transactionalId() != null) {
            return ProducerHandlers.init(message, request);
        }
        return request.call(
                        Rpc.INIT_PRODUCER,
                        InitProducerRequest.getDefaultInstance(),
                        error -> InitProducerResponse.newBuilder()
                                .setError(error)
                                .build())
                .thenApply(id -> switch (Messages.code(id.getError())) {
                    case NONE ->
                        response.setProducerId(id.getProducerId()).setProducerEpoch((short) id.getProducerEpoch());
                    case NOT_ALLOWED -> response.setErrorCode(request.error(Errors.CLUSTER_AUTHORIZATION_FAILED));
                    default -> response.setErrorCode(request.error(Errors.COORDINATOR_LOAD_IN_PROGRESS));
                });
    }
}
