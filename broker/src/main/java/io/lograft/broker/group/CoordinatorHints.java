package io.lograft.broker.group;

import io.lograft.base.TopicIdPartition;
import io.lograft.broker.metadata.ImageHints;
import io.lograft.broker.request.Listener;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Who coordinates a group, as this node's newest metadata has it. Thread-safe. */
final class CoordinatorHints {
    private final Supplier<ClusterImage> image;
    private final ImageHints leaders;

    CoordinatorHints(Supplier<ClusterImage> image) {
        this.image = image;
        this.leaders = new ImageHints(image);
    }

    /** On which partition the group lives; null as long as the internal topic does not exist. */
    @Nullable
    TopicIdPartition home(String group) {
        TopicImage topic = image.get().topic(GroupCoordinator.TOPIC);
        return topic == null
                ? null
                : new TopicIdPartition(
                        topic.id(),
                        GroupCoordinator.partitionOf(group, topic.partitions().size()));
    }

    /** The newer of what the coordinator said and what the metadata says. */
    LeaderHint best(String group, LeaderHint told, Listener listener) {
        TopicIdPartition home = home(group);
        return home == null ? LeaderHint.UNKNOWN : leaders.best(home, told, listener);
    }
}
