package io.lograft.kafka.metadata;

import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.wire.KafkaApi;
import io.lograft.kafka.wire.KafkaVersion;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.protocol.Errors;

/** Advertises the APIs that are served. */
public record ApiVersionsHandler(Supplier<List<KafkaApi>> served) implements KafkaHandler<ApiVersionsRequestData> {
    static final String LEVEL_FEATURE = "lograft.version";

    private static final Pattern SOFTWARE = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9.-]*[a-zA-Z0-9])?");

    @Override
    public CompletableFuture<ApiVersionsResponseData> handle(ApiVersionsRequestData message, KafkaRequest request) {
        if (request.version() >= 3
                && !(SOFTWARE.matcher(message.clientSoftwareName()).matches()
                        && SOFTWARE.matcher(message.clientSoftwareVersion()).matches())) {
            return CompletableFuture.completedFuture(
                    new ApiVersionsResponseData().setErrorCode(request.error(Errors.INVALID_REQUEST)));
        }
        request.connection().identify(message.clientSoftwareName());
        ClusterImage image = request.image();
        ApiVersionsResponseData response = listing(served.get()).setFinalizedFeaturesEpoch(image.version());
        features(FeatureLevel.NEWEST)
                .forEach((name, level) -> response.supportedFeatures()
                        .add(new SupportedFeatureKey()
                                .setName(name)
                                .setMinVersion(name.equals("metadata.version") ? level.shortValue() : 1)
                                .setMaxVersion(level.shortValue())));
        features(image.level())
                .forEach((name, level) -> response.finalizedFeatures()
                        .add(new FinalizedFeatureKey()
                                .setName(name)
                                .setMinVersionLevel(level.shortValue())
                                .setMaxVersionLevel(level.shortValue())));
        return CompletableFuture.completedFuture(response);
    }

    /** The features of a cluster at this level. */
    static Map<String, Integer> features(FeatureLevel level) {
        Map<String, Integer> features = new TreeMap<>(Map.of(
                LEVEL_FEATURE,
                level.number(),
                "metadata.version",
                KafkaVersion.METADATA_LEVEL,
                "group.version",
                1,
                "eligible.leader.replicas.version",
                1));
        if (level.number() >= FeatureLevel.TRANSACTIONS) {
            features.put("transaction.version", 2);
        }
        if (level.number() >= FeatureLevel.QUEUES) {
            features.put("share.version", 1);
        }
        return features;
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
