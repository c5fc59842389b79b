package io.lograft.features.queues.monitoring;

import io.lograft.base.EventLoop;
import io.lograft.base.Net;
import io.lograft.broker.group.ShareGroupDescriber;
import io.lograft.broker.partition.EndOffsets;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.features.queues.window.StoredWindows;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.group.v1.ShareClaim;
import io.lograft.proto.v1.QueuePartition;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Describes the partitions of a share group, with the bounds of their logs. */
public record QueueDescriptions(Supplier<ClusterImage> image, Net net) implements ShareGroupDescriber {
    /** The partitions are sorted by topic name and index. */
    @Override
    public void describe(
            GroupDescription group, List<GroupOffset> offsets, EventLoop loop, Consumer<List<QueuePartition>> then) {
        EndOffsets leaders = new EndOffsets(net, loop);
        loop.execute(() -> leaders.ask(
                image.get(),
                offsets.stream().map(GroupOffset::id).toList(),
                ask -> ask.setLatest(true),
                ends -> leaders.ask(image.get(), ends.keySet(), ask -> ask.setEarliest(true), starts -> {
                    ClusterImage topics = image.get();
                    then.accept(offsets.stream()
                            .filter(offset -> topics.topic(offset.id().topicId()) != null)
                            .map(offset -> StoredWindows.describe(
                                            offset.offset(),
                                            StoredWindows.parse(claim(group, offset)),
                                            claim(group, offset).getPagesList(),
                                            starts.getOrDefault(offset.id(), 0L),
                                            ends.getOrDefault(offset.id(), -1L),
                                            !group.members().isEmpty(),
                                            loop.clock().wallMs())
                                    .setTopic(
                                            topics.topic(offset.id().topicId()).name())
                                    .setPartition(offset.id().partition())
                                    .setLeaderEpoch(claim(group, offset).getLeaderEpoch())
                                    .build())
                            .sorted(Comparator.comparing(QueuePartition::getTopic)
                                    .thenComparing(QueuePartition::getPartition))
                            .toList());
                })));
    }

    private static ShareClaim claim(GroupDescription group, GroupOffset offset) {
        return group.claims().getOrDefault(offset.id(), ShareClaim.getDefaultInstance());
    }
}
