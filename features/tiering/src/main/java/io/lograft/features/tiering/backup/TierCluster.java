package io.lograft.features.tiering.backup;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.background.Background;
import io.lograft.broker.group.OffsetSender;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.features.tiering.partition.Bucket;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.MirrorOffsetsRequest;
import io.lograft.proto.internal.v1.TierChange;
import io.lograft.proto.v1.GroupOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** This cluster, as tiered storage uses it. Futures complete on its loop. */
record TierCluster(int brokerId, TierResources node, Background background) {

    EventLoop loop() {
        return background.loop();
    }

    GroupCoordinator groups() {
        return background.groups();
    }

    ClusterImage image() {
        return background.image();
    }

    Bucket bucket() {
        return node.storage().bucket(loop());
    }

    /** Metadata that has everything that was committed before the call. */
    CompletableFuture<ClusterImage> currentImage() {
        return background.confirmMetadata().thenApply(current -> {
            if (!current) {
                throw new LograftException(ErrorCode.NO_CONTROLLER, "the controller did not respond; retry");
            }
            return image();
        });
    }

    /** Returns -1 for a deleted partition. From any thread. */
    CompletableFuture<Integer> currentLeaderEpoch(TopicIdPartition id) {
        return LoopFutures.on(loop(), this::currentImage).thenApply(image -> {
            PartitionImage partition = image.partition(id);
            return partition == null ? -1 : partition.leaderEpoch();
        });
    }

    CompletableFuture<Void> change(TierChange.Builder change) {
        return background
                .change(ControlRequest.newBuilder().setTierChange(change))
                .thenRun(() -> {});
    }

    <T> CompletableFuture<T> askCoordinator(Consumer<GroupReply<T>> request) {
        return background.askCoordinator(request);
    }

    /** Stores the offsets of a backup where the group has none. */
    CompletableFuture<Void> restoreOffsets(String group, boolean queue, List<GroupOffset> offsets) {
        return new OffsetSender(background)
                .write(
                        group,
                        offsets,
                        MirrorOffsetsRequest.newBuilder().setRestored(true).setQueue(queue));
    }
}
