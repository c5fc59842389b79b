package io.lograft.broker.metadata;

import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Messages;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.Maintenance;
import io.lograft.metadata.op.TopicDescription;
import io.lograft.proto.v1.Broker;
import io.lograft.proto.v1.BrokerMaintenance;
import io.lograft.proto.v1.Controller;
import io.lograft.proto.v1.Topic;
import java.util.List;

/** Images as the public API's messages. */
public final class ClusterMessages {
    private ClusterMessages() {}

    public static Controller controller(ClusterImage image) {
        return Controller.newBuilder()
                .setId(image.controllerId())
                .setEpoch(image.controllerEpoch())
                .build();
    }

    public static List<Broker> brokers(ClusterImage image, Listener listener) {
        return image.brokers().stream()
                .map(broker -> broker(broker, Maintenance.of(image, broker.id()), listener))
                .toList();
    }

    private static Broker broker(BrokerImage broker, Maintenance maintenance, Listener listener) {
        return Broker.newBuilder()
                .setId(broker.id())
                .setAddress(Messages.address(listener.addressOf(broker)))
                .setRack(broker.rack())
                .setEpoch(broker.epoch())
                .setFenced(broker.fenced())
                .setShuttingDown(broker.shuttingDown())
                .setRegisteredAtMs(broker.registeredAtMs())
                .setMaintenance(maintenance(maintenance))
                .build();
    }

    private static BrokerMaintenance maintenance(Maintenance maintenance) {
        return switch (maintenance) {
            case NONE -> BrokerMaintenance.BROKER_MAINTENANCE_UNSPECIFIED;
            case DRAINED -> BrokerMaintenance.BROKER_MAINTENANCE_DRAINED;
            case DECOMMISSIONED -> BrokerMaintenance.BROKER_MAINTENANCE_DECOMMISSIONED;
        };
    }

    /** The topic with all its partitions. */
    public static Topic topic(TopicImage topic) {
        Topic.Builder message = summary(topic);
        for (int index = 0; index < topic.partitions().size(); index++) {
            message.addPartitions(TopicDescription.partition(topic, index));
        }
        return message.build();
    }

    /** The topic with some of its partitions. */
    public static Topic topic(TopicImage topic, List<Integer> partitions) {
        Topic.Builder message = summary(topic);
        partitions.forEach(index -> message.addPartitions(TopicDescription.partition(topic, index)));
        return message.build();
    }

    /** With the inherited settings among its own, which is where producers of every release look. */
    public static Topic withEffectiveConfigs(Topic topic) {
        return topic.getInheritedConfigsCount() == 0
                ? topic
                : topic.toBuilder()
                        .putAllConfigs(topic.getInheritedConfigsMap())
                        .clearInheritedConfigs()
                        .build();
    }

    /** With only the settings that producers must obey, for a caller without the right to describe them all. */
    public static Topic withoutPrivateConfigs(Topic topic) {
        Topic.Builder visible = topic.toBuilder().clearConfigs().clearInheritedConfigs();
        withEffectiveConfigs(topic).getConfigsMap().forEach((key, value) -> {
            if (key.equals("max.message.bytes")
                    || key.equals("cleanup.policy")
                    || key.startsWith("message.timestamp.")) {
                visible.putConfigs(key, value);
            }
        });
        return visible.build();
    }

    /** The topic without its partitions. */
    public static Topic.Builder summary(TopicImage topic) {
        return Topic.newBuilder()
                .setId(Messages.bytes(topic.id()))
                .setName(topic.name())
                .putAllConfigs(topic.overrides())
                .putAllInheritedConfigs(topic.inherited());
    }
}
