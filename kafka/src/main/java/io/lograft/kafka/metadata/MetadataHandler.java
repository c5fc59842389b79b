package io.lograft.kafka.metadata;

import io.lograft.base.Address;
import io.lograft.base.LograftException;
import io.lograft.broker.request.Refusal;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.TopicRef;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** Describes the brokers that are in service, and the leaders of topics. */
final class MetadataHandler implements KafkaHandler<MetadataRequestData> {
    @Override
    public CompletableFuture<MetadataResponseData> handle(MetadataRequestData message, KafkaRequest request) {
        ClusterImage image = request.image();
        boolean all = message.topics() == null
                || (request.version() == 0 && message.topics().isEmpty());
        List<TopicRef> wanted = all
                ? image.topicNames().stream().map(TopicRef::named).toList()
                : message.topics().stream()
                        .map(topic -> new TopicRef(
                                Objects.requireNonNullElse(topic.name(), ""),
                                topic.topicId(),
                                !topic.topicId().equals(Uuid.ZERO_UUID)))
                        .distinct()
                        .toList();
        Refusal refusal = request.broker()
                .admitMetadata(
                        request.caller(), wanted.stream().map(TopicRef::name).toList(), request.loop())
                .refusal();
        if (refusal != null) {
            throw new LograftException(refusal.code(), refusal.message());
        }
        MetadataResponseData response = new MetadataResponseData()
                .setClusterId(image.clusterId())
                .setControllerId(
                        isLive(image, image.controllerId())
                                ? image.controllerId()
                                : request.connection().nodeId());
        for (BrokerImage broker : image.brokers()) {
            if (!broker.fenced()) {
                Address address = request.caller().listener().addressOf(broker);
                response.brokers()
                        .add(new MetadataResponseBroker()
                                .setNodeId(broker.id())
                                .setHost(address.host())
                                .setPort(address.port())
                                .setRack(broker.rack().isEmpty() ? null : broker.rack()));
            }
        }
        wanted.forEach(topic -> response.topics().add(describe(topic, image, request)));
        return CompletableFuture.completedFuture(response);
    }

    private static MetadataResponseTopic describe(TopicRef wanted, ClusterImage image, KafkaRequest request) {
        TopicImage topic = wanted.find(image);
        if (topic == null) {
            return new MetadataResponseTopic()
                    .setName(wanted.name())
                    .setTopicId(wanted.id())
                    .setErrorCode(request.error(wanted.missing(image)));
        }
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
                            .setOfflineReplicas(partition.replicas().stream()
                                    .filter(id -> !isLive(image, id))
                                    .toList()));
        }
        return described;
    }

    private static boolean isLive(ClusterImage image, int id) {
        BrokerImage broker = image.broker(id);
        return broker != null && !broker.fenced();
    }
}
