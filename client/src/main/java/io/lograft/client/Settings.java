package io.lograft.client;

import io.lograft.client.core.AdminCalls;
import io.lograft.client.core.Failures;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.AlterLogLevelsRequest;
import io.lograft.proto.v1.AlterLogLevelsResponse;
import io.lograft.proto.v1.ConfigEntry;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.DescribeConfigRequest;
import io.lograft.proto.v1.DescribeConfigResponse;
import io.lograft.proto.v1.DescribeLogLevelsRequest;
import io.lograft.proto.v1.DescribeLogLevelsResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The {@link Admin}'s calls about settings and log levels. Thread-safe. */
final class Settings {
    private final AdminCalls calls;
    private final long timeoutMs;

    Settings(AdminCalls calls, long timeoutMs) {
        this.calls = calls;
        this.timeoutMs = timeoutMs;
    }

    CompletableFuture<Void> alter(
            ConfigTarget target, Map<String, String> set, Collection<String> remove, boolean validateOnly) {
        AlterConfigRequest request = AlterConfigRequest.newBuilder()
                .setResource(target.resource())
                .putAllSet(set)
                .addAllRemove(remove)
                .setValidateOnly(validateOnly)
                .build();
        String topic = request.getResource().getTopic();
        return calls.changeTopics(
                        Rpc.ALTER_CONFIG,
                        List.of(topic),
                        ids -> request.toBuilder().setTopicId(ids.apply(topic)).build(),
                        AlterConfigResponse::getError,
                        timeoutMs)
                .thenAccept(answer -> Failures.check(answer.reply().getError()));
    }

    CompletableFuture<List<ConfigSetting>> describe(ConfigTarget target) {
        DescribeConfigRequest request = DescribeConfigRequest.newBuilder()
                .setResource(target.resource())
                .build();
        return calls.call(Rpc.DESCRIBE_CONFIG, request, DescribeConfigResponse::getError, false, timeoutMs)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return settings(answer.reply().getEntriesList(), ofResource(target.resource()));
                });
    }

    CompletableFuture<Void> alterLogLevels(
            int broker, Map<String, String> set, Collection<String> remove, boolean validateOnly) {
        AlterLogLevelsRequest request = AlterLogLevelsRequest.newBuilder()
                .setBroker(broker)
                .putAllSet(set)
                .addAllRemove(remove)
                .setValidateOnly(validateOnly)
                .build();
        return calls.call(Rpc.ALTER_LOG_LEVELS, request, AlterLogLevelsResponse::getError, true, timeoutMs)
                .thenAccept(answer -> Failures.check(answer.reply().getError()));
    }

    CompletableFuture<List<ConfigSetting>> describeLogLevels(int broker) {
        DescribeLogLevelsRequest request =
                DescribeLogLevelsRequest.newBuilder().setBroker(broker).build();
        return calls.call(Rpc.DESCRIBE_LOG_LEVELS, request, DescribeLogLevelsResponse::getError, false, timeoutMs)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return settings(answer.reply().getEntriesList(), ConfigSource.RUN_TIME);
                });
    }

    private static List<ConfigSetting> settings(List<ConfigEntry> entries, ConfigSource ofResource) {
        return entries.stream()
                .map(entry -> new ConfigSetting(
                        entry.getName(),
                        entry.getValue(),
                        entry.getDefaultValue(),
                        entry.getIsSet(),
                        source(entry, ofResource),
                        entry.getSourceDetail(),
                        entry.getReadOnly(),
                        entry.getDescription()))
                .toList();
    }

    private static ConfigSource source(ConfigEntry entry, ConfigSource ofResource) {
        return switch (entry.getSource()) {
            case CONFIG_SOURCE_RUN_TIME -> ConfigSource.RUN_TIME;
            case CONFIG_SOURCE_TOPIC -> ConfigSource.TOPIC;
            case CONFIG_SOURCE_BROKER -> ConfigSource.BROKER;
            case CONFIG_SOURCE_CLUSTER -> ConfigSource.CLUSTER;
            case CONFIG_SOURCE_COMMAND_LINE -> ConfigSource.COMMAND_LINE;
            case CONFIG_SOURCE_ENVIRONMENT -> ConfigSource.ENVIRONMENT;
            case CONFIG_SOURCE_FILE -> ConfigSource.FILE;
            case CONFIG_SOURCE_DEFAULT -> ConfigSource.DEFAULT;
            // An older node does not say it.
            case CONFIG_SOURCE_GROUP, CONFIG_SOURCE_UNSPECIFIED, UNRECOGNIZED ->
                entry.getIsSet() ? ofResource : ConfigSource.DEFAULT;
        };
    }

    private static ConfigSource ofResource(ConfigResource resource) {
        return switch (resource.getResourceCase()) {
            case TOPIC -> ConfigSource.TOPIC;
            case BROKER -> ConfigSource.BROKER;
            case CLUSTER, GROUP, RESOURCE_NOT_SET -> ConfigSource.CLUSTER;
        };
    }
}
