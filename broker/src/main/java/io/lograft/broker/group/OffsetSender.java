package io.lograft.broker.group;

import io.lograft.base.Chunks;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.broker.background.Background;
import io.lograft.broker.request.Messages;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.MirrorOffsetsRequest;
import io.lograft.proto.v1.GroupOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends offsets from another cluster, or from a backup, to their group's coordinator. Used on the background loop. */
public record OffsetSender(Background cluster) {
    /** {@code kind} has the flags of the requests. */
    public CompletableFuture<Void> write(String group, List<GroupOffset> offsets, MirrorOffsetsRequest.Builder kind) {
        return LoopFutures.each(
                Chunks.of(offsets, GroupLimits.scaled(GroupLimits.OFFSETS, group)),
                1,
                part -> coordinatorOf(group)
                        .thenCompose(broker ->
                                send(broker, kind.clone().setGroup(group).addAllOffsets(part))));
    }

    private CompletableFuture<Integer> coordinatorOf(String group) {
        CompletableFuture<Void> created = new CompletableFuture<>();
        if (cluster.image().topic(GroupCoordinator.TOPIC) == null) {
            cluster.internalTopics()
                    .create(
                            GroupCoordinator.TOPIC,
                            cluster.loop(),
                            () -> created.complete(null),
                            (code, why) -> created.completeExceptionally(new LograftException(code, why)));
        } else {
            created.complete(null);
        }
        return created.thenApply(nothing -> {
            TopicImage topic = cluster.image().topic(GroupCoordinator.TOPIC);
            return topic == null
                    ? -1
                    : topic.partition(GroupCoordinator.partitionOf(
                                    group, topic.partitions().size()))
                            .leader();
        });
    }

    public CompletableFuture<Void> send(int broker, MirrorOffsetsRequest.Builder request) {
        return cluster.ask(broker, Rpc.MIRROR_OFFSETS, request.build()).thenAccept(response -> {
            if (response.hasError()) {
                throw Messages.failure(response.getError());
            }
        });
    }
}
