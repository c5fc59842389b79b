package io.lograft.broker.group;

import io.lograft.base.Chunks;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.NetServer;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.text.Values;
import io.lograft.broker.background.Background;
import io.lograft.broker.request.Call;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.OffsetCopy;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.RecordIds;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.MirrorOffsetsRequest;
import io.lograft.proto.internal.v1.MirrorOffsetsResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Stores what an {@link OffsetSender} sends in the groups that this broker coordinates. */
public record OffsetReceiver(Background cluster, List<Filter> filters) {
    private static final int GROUPS_AT_ONCE = 100;

    /** Drops the offsets of a request that has been overtaken. Called on the background loop. */
    public interface Filter {
        boolean accepts(TopicId topic, OffsetCopy copy);
    }

    /** Registers what other brokers call on the node port. */
    public void servePeers(NetServer nodePort) {
        MirrorOffsetsResponse done = MirrorOffsetsResponse.getDefaultInstance();
        nodePort.serve(
                Rpc.MIRROR_OFFSETS,
                (request, peer, loop, reply) -> Call.respond(
                        loop,
                        done,
                        reply,
                        () -> LoopFutures.on(cluster.loop(), () -> store(request))
                                .thenApply(stored -> done)));
    }

    private CompletableFuture<Void> store(MirrorOffsetsRequest request) {
        List<GroupOffset> offsets =
                request.getOffsetsList().stream().map(this::local).toList();
        if (request.getRestored()) {
            return store(request.getGroup(), request.getQueue(), offsets, OffsetCopy.RESTORE);
        }
        if (request.getDeleted()) {
            return store(
                    request.getGroup(),
                    request.getQueue(),
                    offsets,
                    request.getLast() ? OffsetCopy.DELETE_LAST : OffsetCopy.DELETE);
        }
        if (!request.getGroup().isEmpty()) {
            return store(
                    request.getGroup(),
                    request.getQueue(),
                    offsets,
                    request.getLast() ? OffsetCopy.LAST : OffsetCopy.FOLLOW);
        }
        return cluster.<List<GroupSummary>>askCoordinator(cluster.groups()::list)
                .thenCompose(groups -> LoopFutures.each(
                        groups,
                        GROUPS_AT_ONCE,
                        group -> LoopFutures.each(
                                Chunks.of(offsets, GroupLimits.scaled(GroupLimits.OFFSETS, group.group())),
                                1,
                                part -> store(
                                        group.group(), group.type() == GroupType.SHARE, part, OffsetCopy.LOWER))));
    }

    /** A backup's leader epoch still holds, unless the restored log ends before it. Any other offset gets its partition's. */
    private GroupOffset local(io.lograft.proto.v1.GroupOffset offset) {
        TopicIdPartition id = new TopicIdPartition(RecordIds.topicId(offset.getTopicId()), offset.getPartition());
        PartitionImage partition = cluster.image().partition(id);
        int current = partition == null ? -1 : partition.leaderEpoch();
        int epoch = offset.getLeaderEpoch() < 0 ? current : Math.min(offset.getLeaderEpoch(), current);
        return new GroupOffset(id, offset.getOffset(), epoch, offset.getMetadata(), 0);
    }

    private CompletableFuture<Void> store(String group, boolean queue, List<GroupOffset> offsets, OffsetCopy copy) {
        List<GroupOffset> wanted = offsets.stream()
                .filter(offset -> filters.stream()
                        .allMatch(filter -> filter.accepts(offset.id().topicId(), copy)))
                .toList();
        return cluster.<List<RefusedOffset>>askCoordinator(
                        reply -> cluster.groups().mirrorOffsets(group, queue, wanted, copy, reply))
                .thenAccept(refused -> {
                    if (!refused.isEmpty()) {
                        throw new LograftException(
                                refused.get(0).error(),
                                "group " + Values.shown(group) + ": "
                                        + refused.get(0).message());
                    }
                });
    }
}
