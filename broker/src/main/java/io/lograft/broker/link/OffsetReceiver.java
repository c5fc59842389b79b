package io.lograft.broker.link;

import io.lograft.base.Chunks;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.text.Values;
import io.lograft.broker.request.Messages;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.OffsetCopy;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.metadata.image.LinksImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.RecordIds;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.internal.v1.CopiedGroup;
import io.lograft.proto.internal.v1.CopiedOffsetsRequest;
import io.lograft.proto.internal.v1.CopiedOffsetsResponse;
import io.lograft.proto.internal.v1.MirrorOffsetsRequest;
import io.lograft.proto.v1.TopicPartitions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Stores and lists copied offsets in the groups that this broker coordinates. */
record OffsetReceiver(LocalCluster cluster, GroupCoordinator coordinator, PromotingTopics promoting) {
    private static final int PAGE_BYTES = 1 << 20;
    private static final int GROUPS_AT_ONCE = 100;

    CompletableFuture<CopiedOffsetsResponse> copied(CopiedOffsetsRequest request) {
        promoting.add(request.getPromotingList(), cluster.nowMs());
        CopiedOffsetsResponse.Builder page = CopiedOffsetsResponse.newBuilder();
        Map<String, CopiedGroup> found = new TreeMap<>();
        AtomicInteger bytes = new AtomicInteger();
        return this.<List<GroupSummary>>ask(coordinator::list)
                .thenApply(groups -> groups.stream()
                        .filter(group -> group.group().compareTo(request.getAfter()) > 0)
                        .toList())
                .thenCompose(groups -> LoopFutures.each(groups, GROUPS_AT_ONCE, group -> {
                    if (bytes.get() >= PAGE_BYTES) {
                        page.setMore(true);
                        return LoopFutures.done();
                    }
                    return copied(group, request.getLink()).thenAccept(copies -> {
                        if (copies.getPartitionsCount() > 0) {
                            found.put(group.group(), copies);
                            bytes.addAndGet(copies.getSerializedSize());
                        }
                    });
                }))
                .thenApply(nothing -> page.addAllGroups(found.values()).build());
    }

    private CompletableFuture<CopiedGroup> copied(GroupSummary group, String link) {
        return this.<List<TopicIdPartition>>ask(reply -> coordinator.copiedOffsets(group.group(), reply))
                .thenApply(partitions -> {
                    CopiedGroup.Builder copies =
                            CopiedGroup.newBuilder().setGroup(group.group()).setQueue(group.type() == GroupType.SHARE);
                    Map<TopicId, TopicPartitions.Builder> topics = new TreeMap<>();
                    partitions.stream()
                            .filter(id -> cluster.image()
                                    .links()
                                    .of(id.topicId())
                                    .getLink()
                                    .equals(link))
                            .forEach(id -> topics.computeIfAbsent(
                                            id.topicId(),
                                            topic -> copies.addPartitionsBuilder()
                                                    .setTopicId(Messages.bytes(topic)))
                                    .addPartitions(id.partition()));
                    return copies.build();
                });
    }

    CompletableFuture<Void> store(MirrorOffsetsRequest request) {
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
        return this.<List<GroupSummary>>ask(coordinator::list)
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

    private boolean isPromoting(TopicId id) {
        TopicImage topic = cluster.image().topic(id);
        return topic != null && promoting.contains(topic.name(), cluster.nowMs());
    }

    /** A request that arrives after the promotion of its topic is dropped. */
    private CompletableFuture<Void> store(String group, boolean queue, List<GroupOffset> offsets, OffsetCopy copy) {
        LinksImage links = cluster.image().links();
        List<GroupOffset> wanted = offsets.stream()
                .filter(offset ->
                        copy != OffsetCopy.FOLLOW || !isPromoting(offset.id().topicId()))
                .filter(offset -> {
                    TopicId topic = offset.id().topicId();
                    return !links.ownerOf(topic).isEmpty() || links.of(topic).getPromotedAtMs() == 0;
                })
                .toList();
        return this.<List<RefusedOffset>>ask(reply -> coordinator.mirrorOffsets(group, queue, wanted, copy, reply))
                .thenAccept(refused -> {
                    if (!refused.isEmpty()) {
                        throw new LograftException(
                                refused.get(0).error(),
                                "group " + Values.shown(group) + ": "
                                        + refused.get(0).message());
                    }
                });
    }

    private <T> CompletableFuture<T> ask(Consumer<GroupReply<T>> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        question.accept(new GroupReply<>() {
            @Override
            public void onReply(T answered) {
                answer.complete(answered);
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint hint) {
                answer.completeExceptionally(new LograftException(error, message));
            }
        });
        return cluster.onLoop(answer);
    }
}
