package io.lograft.features.links.copy;

import io.lograft.base.LoopFutures;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.group.OffsetReceiver;
import io.lograft.broker.request.Messages;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.OffsetCopy;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.internal.v1.CopiedGroup;
import io.lograft.proto.internal.v1.CopiedOffsetsRequest;
import io.lograft.proto.internal.v1.CopiedOffsetsResponse;
import io.lograft.proto.v1.TopicPartitions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Lists the copied offsets in the groups that this broker coordinates. */
record CopiedOffsets(LocalCluster cluster, GroupCoordinator coordinator, PromotingTopics promoting)
        implements OffsetReceiver.Filter {
    private static final int PAGE_BYTES = 1 << 20;
    private static final int GROUPS_AT_ONCE = 100;

    CompletableFuture<CopiedOffsetsResponse> copied(CopiedOffsetsRequest request) {
        promoting.add(request.getPromotingList(), cluster.nowMs());
        CopiedOffsetsResponse.Builder page = CopiedOffsetsResponse.newBuilder();
        Map<String, CopiedGroup> found = new TreeMap<>();
        AtomicInteger bytes = new AtomicInteger();
        return cluster.background()
                .<List<GroupSummary>>askCoordinator(coordinator::list)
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
        return cluster.background()
                .<List<TopicIdPartition>>askCoordinator(reply -> coordinator.copiedOffsets(group.group(), reply))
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

    /** A request that arrives during or after the promotion of its topic is dropped. */
    @Override
    public boolean accepts(TopicId id, OffsetCopy copy) {
        ClusterImage image = cluster.image();
        TopicImage topic = image.topic(id);
        boolean overtaken =
                copy == OffsetCopy.FOLLOW && topic != null && promoting.contains(topic.name(), cluster.nowMs());
        return !overtaken
                && (!image.links().ownerOf(id).isEmpty() || image.links().of(id).getPromotedAtMs() == 0);
    }
}
