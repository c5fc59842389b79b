package io.lograft.server;

import io.lograft.base.TopicIdPartition;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Whether a broker's replicas have been in sync since it started: not before may another node be stopped. What falls behind
 * later does not count, or a load that all followers feel would take all nodes from their clients. On the HTTP thread.
 */
final class CatchUp {
    private final int brokerId;
    private boolean done;

    /** The partitions in which the broker has been in sync. A slow broker may never be in all of them at once. */
    private final Set<TopicIdPartition> joined = new HashSet<>();

    CatchUp(int brokerId) {
        this.brokerId = brokerId;
    }

    /**
     * What the broker has yet to catch up with, if anything.
     *
     * @param image one in which the broker has come into service
     */
    Optional<String> obstacle(ClusterImage image) {
        int behind = done ? 0 : behind(image);
        done = behind == 0;
        if (done) {
            joined.clear();
        }
        return done
                ? Optional.empty()
                : Optional.of("replicas of " + behind + " partitions are not in sync again since the start");
    }

    private int behind(ClusterImage image) {
        int count = 0;
        for (TopicImage topic : image.topics()) {
            for (int index = 0; index < topic.partitions().size(); index++) {
                PartitionImage partition = topic.partitions().get(index);
                TopicIdPartition id = new TopicIdPartition(topic.id(), index);
                if (partition.isr().contains(brokerId)) {
                    joined.add(id);
                }
                count += isBehind(partition) && !joined.contains(id) ? 1 : 0;
            }
        }
        return count;
    }

    /** Without a leader there is nothing to catch up with, and a copy that is on its way here was not here before. */
    private boolean isBehind(PartitionImage partition) {
        return partition.hasReplicaOn(brokerId)
                && !partition.isr().contains(brokerId)
                && partition.hasLeader()
                && !partition.reassignment().adding().contains(brokerId);
    }
}
