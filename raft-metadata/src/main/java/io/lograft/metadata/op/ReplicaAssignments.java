package io.lograft.metadata.op;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.v1.ReplicaAssignment;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** New partitions whose replicas the client has chosen. Pure. */
@NullMarked
final class ReplicaAssignments {
    private ReplicaAssignments() {}

    /** Checks the assignments of the partitions from {@code first} up to a total of {@code total}. */
    static Outcome check(
            ClusterImage image, String topic, List<ReplicaAssignment> assignments, int first, long total, long factor) {
        if (assignments.size() != total - first) {
            return Outcome.of(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "topic '" + topic + "' gets " + (total - first) + " new partitions, but there are "
                            + assignments.size() + " assignments; give one for each");
        }
        for (int index = 0; index < assignments.size(); index++) {
            String problem = problem(image, assignments.get(index).getReplicasList(), factor);
            if (problem != null) {
                return Outcome.of(
                        ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                        "the assignment of " + topic + "-" + (first + index) + " " + problem + "; correct it");
            }
        }
        Outcome count = NewPartitions.checkCount(image, topic, total, first);
        return count.done() ? checkBrokers(image, topic, assignments) : count;
    }

    private static Outcome checkBrokers(ClusterImage image, String topic, List<ReplicaAssignment> assignments) {
        int limit = ClusterConfigs.partitionsPerBroker(image);
        Map<Integer, Long> added = assignments.stream()
                .flatMap(one -> one.getReplicasList().stream())
                .collect(Collectors.groupingBy(id -> id, TreeMap::new, Collectors.counting()));
        for (Map.Entry<Integer, Long> broker : added.entrySet()) {
            long replicas = image.counts().replicasOn(broker.getKey()) + broker.getValue();
            if (limit != -1 && replicas > limit) {
                return Outcome.of(
                        ErrorCode.INVALID_PARTITIONS,
                        "topic '" + topic + "' would bring broker " + broker.getKey() + " to " + replicas
                                + " replicas, above " + ClusterConfigs.PARTITIONS_PER_BROKER + "=" + limit
                                + "; assign fewer to it, or raise that cluster setting");
            }
        }
        return Outcome.DONE;
    }

    private static @Nullable String problem(ClusterImage image, List<Integer> replicas, long factor) {
        if (replicas.isEmpty() || replicas.size() > AlterPartitionReassignments.REPLICAS_MAX) {
            return "has " + replicas.size() + " replicas, allowed are 1.." + AlterPartitionReassignments.REPLICAS_MAX;
        }
        if (replicas.size() != factor) {
            return "has " + replicas.size() + " replicas, but the topic's first partition has " + factor;
        }
        if (Set.copyOf(replicas).size() < replicas.size()) {
            return "names a broker twice: " + replicas;
        }
        for (int broker : replicas) {
            if (image.broker(broker) == null) {
                return "names broker " + broker + ", which is not registered";
            }
            if (ClusterConfigs.cordoned(image, broker)) {
                return "names broker " + broker + ", which has " + ClusterConfigs.whyCordoned(image, broker);
            }
        }
        return replicas.stream().anyMatch(Brokers.of(image)::active) ? null : "has no broker in service: " + replicas;
    }

    static MetadataRecord record(ClusterImage image, TopicId topic, int first, List<ReplicaAssignment> assignments) {
        return NewPartitions.record(
                image,
                topic,
                first,
                assignments.stream().map(ReplicaAssignment::getReplicasList).toList());
    }
}
