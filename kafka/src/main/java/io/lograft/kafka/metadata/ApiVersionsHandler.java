package io.lograft.kafka.metadata;

import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.wire.KafkaApi;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.Errors;

/** Advertises the APIs that are served. */
public record ApiVersionsHandler(Supplier<List<KafkaApi>> served) implements KafkaHandler<ApiVersionsRequestData> {
    @Override
    public CompletableFuture<ApiVersionsResponseData> handle(ApiVersionsRequestData message, KafkaRequest request) {
        request.connection().identify(message.clientSoftwareName());
        return CompletableFuture.completedFuture(listing(served.get()));
    }

    /** The response, in version 0, to a client that is newer than the broker. */
    public static ApiVersionsResponseData unsupportedVersion(List<KafkaApi> apis, KafkaRequest request) {
        return listing(apis).setErrorCode(request.error(Errors.UNSUPPORTED_VERSION));
    }

    private static ApiVersionsResponseData listing(List<KafkaApi> apis) {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        for (KafkaApi api : apis) {
            // librdkafka does not compress unless Produce version 0 is advertised (KAFKA-18659).
            short minVersion = api == KafkaApi.PRODUCE ? 0 : api.minVersion();
            response.apiKeys()
                    .add(new ApiVersion()
                            .setApiKey(api.key())
                            .setMinVersion(minVersion)
                            .setMaxVersion(api.maxVersion()));
        }
        return response;
    }
}
