package io.lograft.broker.metadata;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Listener;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import java.util.function.Supplier;

/** Leader hints from the node's newest image. */
public final class ImageHints {
    private final Supplier<ClusterImage> image;

    public ImageHints(Supplier<ClusterImage> image) {
        this.image = image;
    }

    /** Null if the newest image has no such topic. */
    public TopicImage topic(TopicId id) {
        return image.get().topic(id);
    }

    /** The newer of what the data plane said and what the image says. */
    public LeaderHint best(TopicIdPartition id, LeaderHint told, Listener listener) {
        ClusterImage newest = image.get();
        PartitionImage partition = newest.partition(id);
        if (partition == null || partition.leaderEpoch() < told.leaderEpoch()) {
            return hint(told.leader(), told.leaderEpoch(), newest, listener);
        }
        return hint(partition.leader(), partition.leaderEpoch(), newest, listener);
    }

    private LeaderHint hint(int leaderId, int epoch, ClusterImage newest, Listener listener) {
        BrokerImage leader = newest.broker(leaderId);
        return new LeaderHint(leaderId, epoch, leader == null ? null : listener.addressOf(leader));
    }
}
