package io.lograft.cli.shell;

import io.lograft.client.BrokerDescription;
import io.lograft.client.ClusterDescription;
import io.lograft.client.GroupDescription;
import io.lograft.client.Maintenance;
import io.lograft.client.PartitionDescription;
import io.lograft.client.TopicDescription;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The metadata as a voter once wrote it down. Consumer groups live elsewhere, on a topic, and are not part of it. */
final class SnapshotMetadata implements Metadata {
    private final ClusterImage image;

    SnapshotMetadata(ClusterImage image) {
        this.image = image;
    }

    @Override
    public ClusterDescription cluster() {
        return new ClusterDescription(
                image.clusterId(),
                image.controllerId(),
                image.controllerEpoch(),
                image.brokers().stream().map(this::broker).toList(),
                image.version(),
                List.of(),
                Optional.empty(),
                Map.of(),
                image.nextProducerId());
    }

    private BrokerDescription broker(BrokerImage broker) {
        return new BrokerDescription(
                broker.id(),
                broker.clientAddress(),
                broker.rack(),
                broker.epoch(),
                broker.fenced(),
                broker.shuttingDown(),
                broker.registeredAtMs(),
                Maintenance.valueOf(io.lograft.metadata.op.Maintenance.of(image, broker.id())
                        .name()));
    }

    @Override
    public List<String> topics() {
        return List.copyOf(image.topicNames());
    }

    @Override
    public TopicDescription topic(String name) {
        TopicImage topic = image.topic(name);
        if (topic == null) {
            return null;
        }
        List<PartitionDescription> partitions = new ArrayList<>();
        for (PartitionImage partition : topic.partitions()) {
            partitions.add(new PartitionDescription(
                    partitions.size(),
                    partition.leader(),
                    partition.leaderEpoch(),
                    partition.partitionEpoch(),
                    partition.replicas(),
                    partition.isr(),
                    partition.elr(),
                    partition.reassignment().adding(),
                    partition.reassignment().removing(),
                    topic.hasLostData(partition)));
        }
        return new TopicDescription(name, topic.id(), partitions, topic.overrides(), topic.inherited());
    }

    @Override
    public Map<String, String> brokerConfigs(int brokerId) {
        return image.brokerConfigs(brokerId);
    }

    @Override
    public Map<String, String> clusterConfigs() {
        return image.clusterConfigs();
    }

    @Override
    public List<String> groups() {
        return List.of();
    }

    @Override
    public GroupDescription group(String name) {
        return null;
    }
}
