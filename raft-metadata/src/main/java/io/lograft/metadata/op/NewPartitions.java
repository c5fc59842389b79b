package io.lograft.metadata.op;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.RecordIds;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.NewPartition;
import io.lograft.proto.metadata.v1.PartitionsRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What creating a topic and adding to one have in common. Pure. */
final class NewPartitions {
    private NewPartitions() {}

    /** Refuses a partition count that does not fit the topic or the cluster. */
    static Outcome checkCount(ClusterImage image, String name, long wanted, int existing) {
        if (wanted < 1 || wanted > Limits.TOPIC_PARTITIONS_MAX) {
            return Outcome.of(
                    ErrorCode.INVALID_PARTITIONS,
                    "topic '" + name + "' cannot have " + wanted + " partitions: allowed is 1.."
                            + Limits.TOPIC_PARTITIONS_MAX + "; choose a number in that range");
        }
        long total = image.counts().partitions() + wanted - existing;
        if (total > Limits.CLUSTER_PARTITIONS_MAX) {
            return Outcome.of(
                    ErrorCode.INVALID_PARTITIONS,
                    "topic '" + name + "' with " + wanted + " partitions would bring the cluster to " + total
                            + " partitions: allowed are " + Limits.CLUSTER_PARTITIONS_MAX
                            + "; use fewer, or delete topics");
        }
        return Outcome.DONE;
    }

    /** Refuses numbers that do not fit the topic, the cluster or its brokers. */
    static Outcome check(
            ClusterImage image,
            String name,
            Map<String, String> configs,
            long wanted,
            int existing,
            long replicationFactor) {
        Outcome count = checkCount(image, name, wanted, existing);
        if (!count.done()) {
            return count;
        }
        Outcome replicas = NewReplicas.check(image, name, replicationFactor, TopicConfigs.minInsyncReplicas(configs));
        return replicas.done() ? checkBrokers(image, name, wanted - existing, replicationFactor) : replicas;
    }

    /** Each copy costs its broker memory, files and time, also if nobody uses it. */
    static Outcome checkBrokers(ClusterImage image, String name, long partitions, long replicationFactor) {
        int limit = ClusterConfigs.partitionsPerBroker(image);
        List<Integer> candidates = NewReplicas.brokers(image, replicationFactor).stream()
                .map(BrokerImage::id)
                .toList();
        long all = partitions * replicationFactor
                + candidates.stream().mapToLong(image.counts()::replicasOn).sum();
        long each = (all + candidates.size() - 1) / candidates.size();
        return limit == -1 || each <= limit
                ? Outcome.DONE
                : Outcome.of(
                        ErrorCode.INVALID_PARTITIONS,
                        "topic '" + name + "' would bring the " + candidates.size() + " available brokers to " + each
                                + " partition replicas each: the limit is " + ClusterConfigs.PARTITIONS_PER_BROKER
                                + "="
                                + limit
                                + "; add brokers, delete topics, or raise that cluster setting if they"
                                + " have the memory");
    }

    /**
     * The record that adds partitions, placed on {@link NewReplicas#brokers}; the numbers were checked. A broker with full disks gets
     * replicas only if the replication factor needs it, and then does not lead. A tiered topic avoids brokers without the store if it can.
     */
    static MetadataRecord place(
            ClusterImage image,
            TopicId topic,
            Map<String, String> configs,
            int first,
            int count,
            int replicationFactor,
            Set<Integer> fullBrokers) {
        List<BrokerImage> candidates = new ArrayList<>(NewReplicas.brokers(image, replicationFactor));
        List<BrokerImage> withStore = candidates.stream()
                .filter(broker -> TierConfigs.hasStore(image, broker.id()))
                .toList();
        if (TierConfigs.isEnabled(configs) && withStore.size() >= replicationFactor) {
            candidates.retainAll(withStore);
        }
        candidates.sort(Comparator.comparing(broker -> fullBrokers.contains(broker.id())));
        int withSpace = (int) candidates.stream()
                .filter(broker -> !fullBrokers.contains(broker.id()))
                .count();
        int used = withSpace == 0 ? candidates.size() : Math.max(withSpace, replicationFactor);
        MetadataRecord.Builder record =
                place(image, candidates.subList(0, used), topic, first, count, replicationFactor).toBuilder();
        for (NewPartition.Builder partition : record.getPartitionsBuilder().getPartitionsBuilderList()) {
            partition.getIsrList().stream()
                    .filter(id -> !fullBrokers.contains(id) && Maintenance.of(image, id) == Maintenance.NONE)
                    .findFirst()
                    .ifPresent(partition::setLeader);
        }
        return record.build();
    }

    /** As above, on these brokers, so many of which are in service that each partition gets one. */
    static MetadataRecord place(
            ClusterImage image,
            List<BrokerImage> candidates,
            TopicId topic,
            int first,
            int count,
            int replicationFactor) {
        return record(image, topic, first, Placement.place(image, candidates, topic, count, replicationFactor));
    }

    static MetadataRecord record(ClusterImage image, TopicId topic, int first, List<List<Integer>> assignments) {
        PartitionsRecord.Builder record =
                PartitionsRecord.newBuilder().setTopicId(RecordIds.bytes(topic)).setFirstPartition(first);
        for (List<Integer> replicas : assignments) {
            List<Integer> inService =
                    replicas.stream().filter(id -> image.broker(id).active()).toList();
            record.addPartitions(NewPartition.newBuilder()
                    .addAllReplicas(replicas)
                    .addAllIsr(inService)
                    .setLeader(inService.stream()
                            .filter(id -> Maintenance.of(image, id) == Maintenance.NONE)
                            .findFirst()
                            .orElse(inService.get(0))));
        }
        return MetadataRecord.newBuilder().setPartitions(record).build();
    }
}
