package io.lograft.kafka.metadata;

import io.lograft.base.Address;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.metadata.image.BrokerImage;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.protocol.Errors;

/** Describes the brokers. */
final class DescribeClusterHandler implements KafkaHandler<DescribeClusterRequestData> {
    private static final byte BROKERS = 1;
    private static final byte CONTROLLERS = 2;

    @Override
    public CompletableFuture<DescribeClusterResponseData> handle(
            DescribeClusterRequestData message, KafkaRequest request) {
        if (message.endpointType() != BROKERS) {
            return CompletableFuture.completedFuture(new DescribeClusterResponseData()
                    .setErrorCode(request.error(
                            message.endpointType() == CONTROLLERS
                                    ? Errors.MISMATCHED_ENDPOINT_TYPE
                                    : Errors.UNSUPPORTED_ENDPOINT_TYPE))
                    .setErrorMessage("this is a broker endpoint; use bootstrap.servers"));
        }
        return MetadataAccess.current(request).thenApply(image -> {
            DescribeClusterResponseData response = new DescribeClusterResponseData()
                    .setClusterId(image.clusterId())
                    .setControllerId(MetadataHandler.controllerId(image, request));
            for (BrokerImage broker : image.brokers()) {
                if (!broker.fenced() || message.includeFencedBrokers()) {
                    Address address = request.caller().listener().addressOf(broker);
                    response.brokers()
                            .add(new DescribeClusterBroker()
                                    .setBrokerId(broker.id())
                                    .setHost(address.host())
                                    .setPort(address.port())
                                    .setRack(broker.rack().isEmpty() ? null : broker.rack())
                                    .setIsFenced(broker.fenced()));
                }
            }
            return message.includeClusterAuthorizedOperations()
                    ? response.setClusterAuthorizedOperations(Access.clusterOperations(request))
                    : response;
        });
    }
}
