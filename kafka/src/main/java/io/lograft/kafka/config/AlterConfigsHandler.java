package io.lograft.kafka.config;

import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterConfigsResponseData.AlterConfigsResourceResponse;

/** Replaces all settings of resources. */
final class AlterConfigsHandler implements KafkaHandler<AlterConfigsRequestData> {
    @Override
    public CompletableFuture<AlterConfigsResponseData> handle(AlterConfigsRequestData message, KafkaRequest request) {
        return AdminRequests.each(
                        request,
                        AdminRequests.grouped(
                                message.resources(),
                                resource -> resource.resourceType() + ":" + resource.resourceName()),
                        named -> alter(named, message.validateOnly(), request))
                .thenApply(new AlterConfigsResponseData()::setResponses);
    }

    private static CompletableFuture<AlterConfigsResourceResponse> alter(
            List<AlterConfigsResource> named, boolean validateOnly, KafkaRequest request) {
        AlterConfigsResource resource = named.get(0);
        ConfigTarget target = new ConfigTarget(resource.resourceType(), resource.resourceName());
        List<ConfigChange.Edit> edits = resource.configs().stream()
                .map(config -> new ConfigChange.Edit(ConfigChange.SET, config.name(), config.value()))
                .toList();
        return new ConfigChange(target, edits, true, validateOnly)
                .apply(named.size(), request)
                .thenApply(error -> new AlterConfigsResourceResponse()
                        .setResourceType(target.type())
                        .setResourceName(target.name())
                        .setErrorCode(error.code(request))
                        .setErrorMessage(error.message()));
    }
}
