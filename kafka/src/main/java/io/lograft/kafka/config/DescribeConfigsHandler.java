package io.lograft.kafka.config;

import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.metadata.image.InheritedSettings;
import io.lograft.metadata.op.Outcome;
import io.lograft.metadata.op.TopicNames;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.ConfigEntry;
import io.lograft.proto.v1.DescribeConfigRequest;
import io.lograft.proto.v1.DescribeConfigResponse;
import io.lograft.proto.v1.DescribeLogLevelsRequest;
import io.lograft.proto.v1.DescribeLogLevelsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Describes the settings of topics, brokers, the cluster, loggers and groups. */
final class DescribeConfigsHandler implements KafkaHandler<DescribeConfigsRequestData> {
    @Override
    public CompletableFuture<DescribeConfigsResponseData> handle(
            DescribeConfigsRequestData message, KafkaRequest request) {
        return AdminRequests.each(
                        request,
                        AdminRequests.grouped(
                                message.resources(),
                                resource -> resource.resourceType() + ":" + resource.resourceName()),
                        named -> describe(named.get(0), message, request))
                .thenApply(new DescribeConfigsResponseData()::setResults);
    }

    private record Found(AdminError error, List<ConfigEntry> entries) {}

    private static CompletableFuture<DescribeConfigsResult> describe(
            DescribeConfigsResource resource, DescribeConfigsRequestData message, KafkaRequest request) {
        ConfigTarget target = new ConfigTarget(resource.resourceType(), resource.resourceName());
        List<String> keys = Objects.requireNonNullElse(resource.configurationKeys(), List.of());
        return find(target, request)
                .thenApply(found -> new DescribeConfigsResult()
                        .setResourceType(target.type())
                        .setResourceName(target.name())
                        .setErrorCode(found.error().code(request))
                        .setErrorMessage(found.error().message())
                        .setConfigs(found.entries().stream()
                                .filter(entry -> keys.isEmpty() || keys.contains(entry.getName()))
                                .filter(entry -> entry.getIsSet() || !target.isCluster())
                                .map(entry -> translate(entry, target, message))
                                .toList()))
                .thenApply(result -> withComputedSettings(result, keys, request))
                .thenApply(result -> charge(result, request));
    }

    private static DescribeConfigsResult withComputedSettings(
            DescribeConfigsResult result, List<String> keys, KafkaRequest request) {
        if (keys.isEmpty() || result.resourceType() != ConfigTarget.TOPIC || result.errorCode() != Errors.NONE.code()) {
            return result;
        }
        List<DescribeConfigsResourceResult> configs = new ArrayList<>(result.configs());
        request.broker()
                .computedSettings(result.resourceName(), keys)
                .forEach((key, value) -> configs.add(new DescribeConfigsResourceResult()
                        .setName(key)
                        .setValue(value)
                        .setReadOnly(true)
                        .setConfigSource(ConfigValues.DEFAULT)));
        return result.setConfigs(configs);
    }

    private static DescribeConfigsResult charge(DescribeConfigsResult result, KafkaRequest request) {
        if (result.configs().isEmpty() || request.responseBudget().admits(result)) {
            return result;
        }
        return result.setConfigs(List.of())
                .setErrorCode(request.error(Errors.THROTTLING_QUOTA_EXCEEDED))
                .setErrorMessage(
                        "the settings do not fit into connection.state.bytes.max; describe fewer resources per request");
    }

    private static CompletableFuture<Found> find(ConfigTarget target, KafkaRequest request) {
        Outcome name = target.type() == ConfigTarget.TOPIC ? TopicNames.check(target.name()) : Outcome.DONE;
        AdminError refused =
                name.done() ? target.check() : new AdminError(Errors.INVALID_TOPIC_EXCEPTION, name.message());
        if (refused.failed()) {
            return CompletableFuture.completedFuture(new Found(refused, List.of()));
        }
        if (target.type() == ConfigTarget.LOGGERS) {
            return AdminRequests.call(
                            request,
                            Rpc.DESCRIBE_LOG_LEVELS,
                            DescribeLogLevelsRequest.newBuilder()
                                    .setBroker(target.brokerId())
                                    .build(),
                            DescribeLogLevelsResponse.getDefaultInstance())
                    .thenApply(response -> new Found(target.translate(response.getError()), response.getEntriesList()));
        }
        return AdminRequests.call(
                        request,
                        Rpc.DESCRIBE_CONFIG,
                        DescribeConfigRequest.newBuilder()
                                .setResource(target.resource())
                                .setIncludeWithoutEffect(true)
                                .setPlainValues(true)
                                .build(),
                        DescribeConfigResponse.getDefaultInstance())
                .thenApply(response -> new Found(
                        target.translate(response.getError()),
                        target.type() == ConfigTarget.BROKER && !response.hasError()
                                ? BrokerKeys.complete(
                                        response.getEntriesList(),
                                        request.image().brokers().size())
                                : response.getEntriesList()));
    }

    private static DescribeConfigsResourceResult translate(
            ConfigEntry entry, ConfigTarget target, DescribeConfigsRequestData message) {
        DescribeConfigsResourceResult config = new DescribeConfigsResourceResult()
                .setName(entry.getName())
                .setDocumentation(message.includeDocumentation() ? entry.getDescription() : null);
        if (target.type() == ConfigTarget.LOGGERS) {
            return config.setValue(entry.getValue()).setConfigSource(ConfigValues.DYNAMIC_LOGGER);
        }
        config.setValue(ConfigValues.value(entry))
                .setConfigSource(ConfigValues.source(entry))
                .setReadOnly(ConfigValues.isReadOnly(entry))
                .setConfigType(ConfigValues.type(entry));
        if (message.includeSynonyms()) {
            if (config.configSource() != ConfigValues.DEFAULT) {
                boolean inherited = target.type() == ConfigTarget.TOPIC && !entry.getIsSet();
                config.synonyms()
                        .add(synonym(
                                inherited ? InheritedSettings.brokerKey(entry.getName()) : entry.getName(),
                                config.value(),
                                config.configSource()));
            }
            config.synonyms()
                    .add(synonym(
                            target.type() == ConfigTarget.TOPIC
                                    ? InheritedSettings.brokerKey(entry.getName())
                                    : entry.getName(),
                            entry.getAbsent() ? null : ConfigValues.defaultValue(entry),
                            ConfigValues.DEFAULT));
        }
        return config;
    }

    private static DescribeConfigsSynonym synonym(String name, @Nullable String value, byte source) {
        return new DescribeConfigsSynonym().setName(name).setValue(value).setSource(source);
    }
}
