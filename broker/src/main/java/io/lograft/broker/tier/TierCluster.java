package io.lograft.broker.tier;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.background.ControllerChanges;
import io.lograft.broker.background.Steps;
import io.lograft.broker.link.Links;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.tier.Bucket;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.TierChange;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** This cluster, as tiered storage uses it. Futures complete on its loop. */
record TierCluster(
        TierResources node,
        MetadataView view,
        ControllerAccess controller,
        Barrier barrier,
        GroupCoordinator groups,
        Links links) {

    EventLoop loop() {
        return node.loop();
    }

    ClusterImage image() {
        return view.image();
    }

    Bucket bucket() {
        return node.storage().bucket(loop());
    }

    /** Metadata that has everything that was committed before the call. */
    CompletableFuture<ClusterImage> currentImage() {
        CompletableFuture<Boolean> passed = new CompletableFuture<>();
        barrier.confirm(loop(), passed::complete);
        return passed.thenApply(current -> {
            if (!current) {
                throw new LograftException(ErrorCode.NO_CONTROLLER, "the controller did not respond; retry");
            }
            return image();
        });
    }

    /** Returns -1 for a deleted partition. From any thread. */
    CompletableFuture<Integer> currentLeaderEpoch(TopicIdPartition id) {
        return Steps.done().thenComposeAsync(nothing -> currentImage(), loop()).thenApply(image -> {
            PartitionImage partition = image.partition(id);
            return partition == null ? -1 : partition.leaderEpoch();
        });
    }

    CompletableFuture<Void> change(TierChange.Builder change) {
        return new ControllerChanges(controller, barrier, loop())
                .change(ControlRequest.newBuilder().setTierChange(change))
                .thenRun(() -> {});
    }

    <T> CompletableFuture<T> askCoordinator(Consumer<GroupReply<T>> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        question.accept(new GroupReply<>() {
            @Override
            public void onReply(T answered) {
                loop().execute(() -> answer.complete(answered));
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint hint) {
                loop().execute(() -> answer.completeExceptionally(new LograftException(error, message)));
            }
        });
        return answer;
    }
}
