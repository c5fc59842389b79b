package io.lograft.kafka.admin;

import io.lograft.base.TopicId;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.kafka.config.ConfigValues;
import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.TopicRef;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.ConfigEntry;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import io.lograft.proto.v1.ErrorCode;
import io.lograft.proto.v1.ReplicaAssignment;
import io.lograft.proto.v1.Topic;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResultCollection;
import org.apache.kafka.common.protocol.Errors;

/** Creates topics; each succeeds or fails separately. */
final class CreateTopicsHandler implements KafkaHandler<CreateTopicsRequestData> {
    private static final long WAIT_MAX_MS = 15_000;
    private static final long RETRY_MS = 250;
    private static final Set<ErrorCode> BROKERS_MISSING =
            Set.of(ErrorCode.ERROR_CODE_NOT_READY, ErrorCode.ERROR_CODE_NOT_ENOUGH_REPLICAS);

    @Override
    public CompletableFuture<CreateTopicsResponseData> handle(CreateTopicsRequestData message, KafkaRequest request) {
        long untilMs = request.loop().clock().monotonicMs() + Math.min(message.timeoutMs() / 2, WAIT_MAX_MS);
        return AdminRequests.each(
                        request,
                        AdminRequests.grouped(message.topics(), CreatableTopic::name),
                        named -> create(named, message.validateOnly(), request, untilMs))
                .thenApply(results -> new CreateTopicsResponseData()
                        .setTopics(new CreatableTopicResultCollection(results.iterator())));
    }

    private static CompletableFuture<CreatableTopicResult> create(
            List<CreatableTopic> named, boolean validateOnly, KafkaRequest request, long untilMs) {
        CreatableTopic topic = named.get(0);
        AdminError refused =
                named.size() > 1 ? AdminError.invalid("the request names the topic twice; name it once") : check(topic);
        if (refused.failed()) {
            return CompletableFuture.completedFuture(result(topic, refused, request));
        }
        return whenBrokersAreReady(
                        translate(topic, request).setValidateOnly(validateOnly).build(), request, untilMs)
                .thenApply(response -> {
                    CreatableTopicResult result = result(topic, AdminError.ofTopic(response.getError()), request);
                    return response.hasError() ? result : describe(result, response.getTopic(), request);
                });
    }

    /** Kafka's admin client does not retry a creation, so the node waits for brokers that are starting. */
    private static CompletableFuture<CreateTopicResponse> whenBrokersAreReady(
            CreateTopicRequest creation, KafkaRequest request, long untilMs) {
        return AdminRequests.call(request, Rpc.CREATE_TOPIC, creation, CreateTopicResponse.getDefaultInstance())
                .thenComposeAsync(
                        response -> {
                            if (!BROKERS_MISSING.contains(response.getError().getCode())
                                    || request.loop().clock().monotonicMs() >= untilMs) {
                                return CompletableFuture.completedFuture(response);
                            }
                            CompletableFuture<Void> pause = new CompletableFuture<>();
                            request.loop().schedule(RETRY_MS, () -> pause.complete(null));
                            return pause.thenCompose(over -> whenBrokersAreReady(creation, request, untilMs));
                        },
                        request.loop());
    }

    /** Refuses what the broker's request cannot express. */
    private static AdminError check(CreatableTopic topic) {
        for (CreatableTopicConfig config : topic.configs()) {
            if (config.value() == null) {
                return new AdminError(Errors.INVALID_CONFIG, config.name() + " is null; give a value or leave it out");
            }
        }
        if (!topic.assignments().isEmpty()) {
            return checkAssignments(topic);
        }
        if (topic.replicationFactor() == 0 || topic.replicationFactor() < -1) {
            return new AdminError(
                    Errors.INVALID_REPLICATION_FACTOR,
                    "the replication factor is " + topic.replicationFactor()
                            + "; use 1 or more, or -1 for the default");
        }
        if (topic.numPartitions() == 0 || topic.numPartitions() < -1) {
            return new AdminError(
                    Errors.INVALID_PARTITIONS,
                    "the partition count is " + topic.numPartitions() + "; use 1 or more, or -1 for the default");
        }
        return AdminError.NONE;
    }

    private static AdminError checkAssignments(CreatableTopic topic) {
        if (topic.numPartitions() != -1 || topic.replicationFactor() != -1) {
            return AdminError.invalid(
                    "with replica assignments, the partition count and replication factor must be -1");
        }
        for (int index = 0; index < topic.assignments().size(); index++) {
            if (topic.assignments().find(index) == null) {
                return new AdminError(
                        Errors.INVALID_REPLICA_ASSIGNMENT,
                        "partition " + index + " has no assignment; number partitions consecutively from 0");
            }
        }
        return AdminError.NONE;
    }

    private static CreateTopicRequest.Builder translate(CreatableTopic topic, KafkaRequest request) {
        CreateTopicRequest.Builder call = topic.assignments().isEmpty()
                ? request.broker().topicCreation().request(topic.name())
                : CreateTopicRequest.newBuilder().setName(topic.name());
        if (topic.numPartitions() != -1) {
            call.setPartitions(topic.numPartitions());
        }
        if (topic.replicationFactor() != -1) {
            call.setReplicationFactor(topic.replicationFactor());
        }
        for (int index = 0; index < topic.assignments().size(); index++) {
            call.addAssignments(ReplicaAssignment.newBuilder()
                    .addAllReplicas(topic.assignments().find(index).brokerIds()));
        }
        topic.configs().forEach(config -> call.putConfigs(config.name(), config.value()));
        return call;
    }

    private static CreatableTopicResult result(CreatableTopic topic, AdminError error, KafkaRequest request) {
        return new CreatableTopicResult()
                .setName(topic.name())
                .setErrorCode(error.code(request))
                .setErrorMessage(error.message());
    }

    private static CreatableTopicResult describe(CreatableTopicResult result, Topic topic, KafkaRequest request) {
        result.setTopicId(TopicRef.uuid(TopicId.fromBytes(topic.getId().toByteArray())));
        if (!request.broker()
                .allows(request.caller(), RequestKind.DESCRIBE_CONFIG, new Resource.Topic(topic.getName()))) {
            return result.setTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        }
        for (ConfigEntry entry : request.broker().topicCreation().settingsOf(topic)) {
            result.configs()
                    .add(new CreatableTopicConfigs()
                            .setName(entry.getName())
                            .setValue(ConfigValues.value(entry))
                            .setReadOnly(ConfigValues.isReadOnly(entry))
                            .setConfigSource(ConfigValues.source(entry)));
        }
        if (!request.responseBudget().admits(result)) {
            result.setConfigs(List.of()).setTopicConfigErrorCode(Errors.THROTTLING_QUOTA_EXCEEDED.code());
        }
        return result.setNumPartitions(topic.getPartitionsCount())
                .setReplicationFactor((short) topic.getPartitions(0).getReplicasCount());
    }
}
