package io.lograft.kafka.config;

import io.lograft.broker.request.RequestKind;
import io.lograft.kafka.metadata.MetadataAccess;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.GroupSettings;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData.ConfigResource;
import org.apache.kafka.common.protocol.Errors;

/** Lists the resources that have settings. Version 0 lists client metrics subscriptions, of which there are none. */
final class ListConfigResourcesHandler implements KafkaHandler<ListConfigResourcesRequestData> {
    private static final List<Byte> TYPES = List.of(
            ConfigTarget.TOPIC,
            ConfigTarget.BROKER,
            ConfigTarget.LOGGERS,
            ConfigTarget.CLIENT_METRICS,
            ConfigTarget.GROUP);

    @Override
    public CompletableFuture<ListConfigResourcesResponseData> handle(
            ListConfigResourcesRequestData message, KafkaRequest request) {
        return MetadataAccess.current(request).thenApply(image -> {
            ListConfigResourcesResponseData response = new ListConfigResourcesResponseData();
            if (Access.deniesCluster(request, RequestKind.DESCRIBE_CONFIG)) {
                return response.setErrorCode(request.error(Errors.CLUSTER_AUTHORIZATION_FAILED));
            }
            if (!TYPES.containsAll(message.resourceTypes())) {
                return response.setErrorCode(request.error(Errors.UNSUPPORTED_VERSION));
            }
            for (byte type : TYPES) {
                if (request.version() > 0
                        && (message.resourceTypes().isEmpty()
                                || message.resourceTypes().contains(type))) {
                    names(type, image)
                            .forEach(name -> response.configResources()
                                    .add(new ConfigResource()
                                            .setResourceType(type)
                                            .setResourceName(name)));
                }
            }
            return response;
        });
    }

    private static Collection<String> names(byte type, ClusterImage image) {
        return switch (type) {
            case ConfigTarget.TOPIC -> image.topicNames();
            case ConfigTarget.GROUP -> GroupSettings.groups(image);
            case ConfigTarget.BROKER, ConfigTarget.LOGGERS ->
                image.brokers().stream()
                        .map(broker -> Integer.toString(broker.id()))
                        .toList();
            default -> List.of();
        };
    }
}
