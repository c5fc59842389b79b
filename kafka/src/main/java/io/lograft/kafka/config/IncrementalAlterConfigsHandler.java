package io.lograft.kafka.config;

import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;

/** Changes single settings of resources. */
final class IncrementalAlterConfigsHandler implements KafkaHandler<IncrementalAlterConfigsRequestData> {
    @Override
    public CompletableFuture<IncrementalAlterConfigsResponseData> handle(
            IncrementalAlterConfigsRequestData message, KafkaRequest request) {
        return AdminRequests.each(
                        request,
                        AdminRequests.grouped(
                                message.resources(),
                                resource -> resource.resourceType() + ":" + resource.resourceName()),
                        named -> alter(named, message.validateOnly(), request))
                .thenApply(new IncrementalAlterConfigsResponseData()::setResponses);
    }

    private static CompletableFuture<AlterConfigsResourceResponse> alter(
            List<AlterConfigsResource> named, boolean validateOnly, KafkaRequest request) {
        AlterConfigsResource resource = named.get(0);
        ConfigTarget target = new ConfigTarget(resource.resourceType(), resource.resourceName());
        List<ConfigChange.Edit> edits = resource.configs().stream()
                .map(config -> new ConfigChange.Edit(config.configOperation(), config.name(), config.value()))
                .toList();
        return new ConfigChange(target, edits, false, validateOnly)
                .apply(named.size(), request)
                .thenApply(error -> new AlterConfigsResourceResponse()
                        .setResourceType(target.type())
                        .setResourceName(target.name())
                        .setErrorCode(error.code(request))
                        .setErrorMessage(error.message()));
    }
}
