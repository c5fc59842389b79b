package io.lograft.kafka.metadata;

import io.lograft.base.Address;
import io.lograft.broker.request.RequestKind;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.TopicRef;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FaultKind;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.ReplicaFault;
import io.lograft.metadata.image.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** Describes the brokers that are in service, and the leaders of topics. */
final class MetadataHandler implements KafkaHandler<MetadataRequestData> {
    @Override
    public CompletableFuture<MetadataResponseData> handle(MetadataRequestData message, KafkaRequest request) {
        MetadataAccess.admit(request);
        if (message.topics() == null
                || (request.version() == 0 && message.topics().isEmpty())) {
            return MetadataAccess.barrier(request)
                    .thenApply(image -> respond(
                            message,
                            request,
                            image,
                            image.topicNames().stream()
                                    .filter(name -> MetadataAccess.mayDescribe(request, name))
                                    .map(TopicRef::named)
                                    .toList(),
                            Map.of()));
        }
        if (request.version() < 12
                && message.topics().stream().anyMatch(topic -> topic.name() == null || hasId(topic))) {
            return CompletableFuture.completedFuture(idsUnsupported(message, request));
        }
        boolean byId = message.topics().stream().anyMatch(MetadataHandler::hasId);
        List<TopicRef> wanted = message.topics().stream()
                .filter(topic -> hasId(topic) == byId)
                .map(topic -> byId
                        ? new TopicRef("", topic.topicId(), true)
                        : TopicRef.named(Objects.requireNonNullElse(topic.name(), "")))
                .distinct()
                .toList();
        return resolve(wanted, message.allowAutoTopicCreation() && !byId, request)
                .thenApply(errors -> respond(message, request, request.image(), wanted, errors));
    }

    private static boolean hasId(MetadataRequestTopic topic) {
        return !topic.topicId().equals(Uuid.ZERO_UUID);
    }

    private static MetadataResponseData idsUnsupported(MetadataRequestData message, KafkaRequest request) {
        MetadataResponseData response = new MetadataResponseData();
        for (MetadataRequestTopic topic : message.topics()) {
            response.topics()
                    .add(new MetadataResponseTopic()
                            .setName(Objects.requireNonNullElse(topic.name(), ""))
                            .setTopicId(topic.topicId())
                            .setErrorCode(request.error(Errors.INVALID_REQUEST)));
        }
        return response;
    }

    /** Creates or waits for unknown topics. Known ones are answered at once: routing must not depend on the controller. */
    private static CompletableFuture<Map<String, Errors>> resolve(
            List<TopicRef> wanted, boolean create, KafkaRequest request) {
        ClusterImage image = request.image();
        List<String> unknown = wanted.stream()
                .filter(topic -> topic.byId()
                        ? topic.find(image) == null
                        : MetadataAccess.mayDescribe(request, topic.name())
                                && MetadataAccess.topicError(request, image, topic.name())
                                        == Errors.UNKNOWN_TOPIC_OR_PARTITION)
                .map(TopicRef::name)
                .toList();
        if (unknown.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        return create && request.broker().topicCreation().isAutomatic()
                ? AutoCreation.create(unknown, request)
                : MetadataAccess.barrier(request).thenApply(current -> Map.of());
    }

    private static MetadataResponseData respond(
            MetadataRequestData message,
            KafkaRequest request,
            ClusterImage image,
            List<TopicRef> wanted,
            Map<String, Errors> creationErrors) {
        MetadataResponseData response = new MetadataResponseData()
                .setClusterId(image.clusterId())
                .setControllerId(controllerId(image, request));
        int self = request.connection().nodeId();
        boolean redirect = request.connection().takeLeadershipDoubt()
                && image.brokers().stream().anyMatch(broker -> broker.id() != self && !broker.fenced());
        for (BrokerImage broker : image.brokers()) {
            // Without the controller, this node cannot know which of the others are up.
            if (redirect || !broker.fenced()) {
                Address address = request.caller().listener().addressOf(broker);
                response.brokers()
                        .add(new MetadataResponseBroker()
                                .setNodeId(broker.id())
                                .setHost(address.host())
                                .setPort(address.port())
                                .setRack(broker.rack().isEmpty() ? null : broker.rack()));
            }
        }
        for (TopicRef topic : wanted) {
            MetadataResponseTopic described = lookUp(topic, image, creationErrors, request);
            if (message.includeTopicAuthorizedOperations()
                    && described.name() != null
                    && described.errorCode() != Errors.TOPIC_AUTHORIZATION_FAILED.code()) {
                described.setTopicAuthorizedOperations(Access.topicOperations(request, described.name()));
            }
            response.topics().add(described);
        }
        if (message.includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(Access.clusterOperations(request));
        }
        if (redirect) {
            omitBroker(response, self);
        }
        return response;
    }

    /**
     * Makes the client ask another broker. It prefers an idle connection for metadata, so it would keep asking an isolated leader, which
     * does not know its successor.
     */
    private static void omitBroker(MetadataResponseData response, int id) {
        response.brokers().removeIf(broker -> broker.nodeId() == id);
        response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.leaderId() == id)
                .forEach(partition -> partition.setLeaderId(-1).setErrorCode(Errors.LEADER_NOT_AVAILABLE.code()));
    }

    private static MetadataResponseTopic lookUp(
            TopicRef wanted, ClusterImage image, Map<String, Errors> creationErrors, KafkaRequest request) {
        TopicImage topic = wanted.find(image);
        if (topic != null && MetadataAccess.mayDescribe(request, topic.name())) {
            return describe(topic, image, request);
        }
        if (wanted.byId()) {
            return new MetadataResponseTopic()
                    .setName(null)
                    .setTopicId(wanted.id())
                    .setErrorCode(request.error(wanted.missing(request, RequestKind.WATCH_METADATA)));
        }
        Errors error =
                creationErrors.getOrDefault(wanted.name(), MetadataAccess.topicError(request, image, wanted.name()));
        return new MetadataResponseTopic()
                .setName(wanted.name())
                .setIsInternal(TopicRef.isInternal(wanted.name()))
                .setErrorCode(request.error(error));
    }

    private static MetadataResponseTopic describe(TopicImage topic, ClusterImage image, KafkaRequest request) {
        MetadataResponseTopic described = new MetadataResponseTopic()
                .setName(topic.name())
                .setTopicId(TopicRef.uuid(topic.id()))
                .setIsInternal(TopicRef.isInternal(topic.name()));
        for (int index = 0; index < topic.partitions().size(); index++) {
            PartitionImage partition = topic.partition(index);
            described
                    .partitions()
                    .add(new MetadataResponsePartition()
                            .setPartitionIndex(index)
                            .setErrorCode(
                                    request.error(partition.hasLeader() ? Errors.NONE : Errors.LEADER_NOT_AVAILABLE))
                            .setLeaderId(partition.leader())
                            .setLeaderEpoch(partition.leaderEpoch())
                            .setReplicaNodes(partition.replicas())
                            .setIsrNodes(partition.isr())
                            .setOfflineReplicas(offlineReplicas(partition, image)));
        }
        return described;
    }

    /** Clients send admin requests to this node, so it must be a broker in service. Any broker forwards them. */
    static int controllerId(ClusterImage image, KafkaRequest request) {
        return isLive(image, image.controllerId())
                ? image.controllerId()
                : request.connection().nodeId();
    }

    static List<Integer> offlineReplicas(PartitionImage partition, ClusterImage image) {
        return partition.replicas().stream()
                .filter(id -> {
                    ReplicaFault fault = partition.fault(id);
                    return !isLive(image, id) || (fault != null && fault.kind() == FaultKind.OFFLINE);
                })
                .toList();
    }

    private static boolean isLive(ClusterImage image, int id) {
        BrokerImage broker = image.broker(id);
        return broker != null && !broker.fenced();
    }
}
