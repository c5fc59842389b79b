package io.lograft.features.links.copy;

import io.lograft.base.CallType;
import io.lograft.base.EventLoop;
import io.lograft.base.LoopFutures;
import io.lograft.broker.background.Background;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.LinkChanges;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.internal.v1.LinkChange;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** This cluster, as its links use it. Futures complete on the background loop. */
record LocalCluster(LinkResources node, Background background, MemoryPool memory, int batchBytesMax) {

    MetadataView view() {
        return background.view();
    }

    EventLoop loop() {
        return background.loop();
    }

    ClusterImage image() {
        return background.image();
    }

    long nowMs() {
        return loop().clock().monotonicMs();
    }

    /** The topics that the link keeps read-only. */
    List<TopicImage> topicsOf(String link) {
        ClusterImage image = image();
        return image.links().topics().keySet().stream()
                .filter(id -> image.links().ownerOf(id).equals(link))
                .map(image::topic)
                .toList();
    }

    CompletableFuture<Void> pause(long ms) {
        return LoopFutures.pause(loop(), ms);
    }

    <T> CompletableFuture<T> onLoop(CompletableFuture<T> elsewhere) {
        return LoopFutures.onLoop(loop(), elsewhere);
    }

    /** Waits briefly for this node's metadata to be current, and says whether it is. */
    CompletableFuture<Boolean> current() {
        return background.confirmMetadata();
    }

    /** Completes once this node's metadata has the change. */
    CompletableFuture<ControlResponse> change(LinkChange.Builder change) {
        return background.change(ControlRequest.newBuilder().setLinkChange(change));
    }

    /** Repeats the change until it has no effect on this node's metadata, but at most twice. */
    CompletableFuture<Void> apply(LinkChange.Builder change) {
        return LoopFutures.each(
                List.of(change, change),
                1,
                same -> LinkChanges.hasEffect(image(), same.build()) ? change(same) : LoopFutures.done());
    }

    <Q, P> CompletableFuture<P> ask(int broker, CallType<Q, P> type, Q request) {
        return background.ask(broker, type, request);
    }

    /** The brokers that coordinate groups; -1 stands for those that have none at the moment. */
    List<Integer> groupCoordinators() {
        TopicImage groups = image().topic(GroupCoordinator.TOPIC);
        return groups == null
                ? List.of()
                : groups.partitions().stream()
                        .map(PartitionImage::leader)
                        .distinct()
                        .toList();
    }

    /** The brokers in service, by ID. */
    List<Integer> brokers() {
        return image().brokers().stream()
                .filter(broker -> !broker.fenced())
                .map(BrokerImage::id)
                .toList();
    }
}
