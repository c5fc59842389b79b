package io.lograft.features.links.copy;

import io.lograft.base.LoopFutures;
import io.lograft.base.TopicPartition;
import io.lograft.base.text.Values;
import io.lograft.broker.group.OffsetSender;
import io.lograft.broker.request.Messages;
import io.lograft.metadata.image.GroupSettings;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.LinkChanges;
import io.lograft.proto.internal.v1.LeaderProgress;
import io.lograft.proto.internal.v1.MirrorOffsetsRequest;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.MirrorPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Copies the committed offsets of a source's groups to their coordinators here. */
record GroupOffsets(LocalCluster cluster, Source source) {
    private static final int GROUPS_AT_ONCE = 32;

    /** Kafka's simple groups have no protocol type. */
    static boolean hasOffsets(Source.Group group) {
        return !group.type().equals("connect") && !group.type().equals("sr");
    }

    /** Passes on each group's offsets in these topics, if it has any. A group's failure goes to {@code problems}, and holds up no other. */
    CompletableFuture<Void> read(
            Set<String> topics,
            Consumer<String> problems,
            BiFunction<Source.Group, Map<TopicPartition, Source.Committed>, CompletableFuture<?>> then) {
        return source.groups()
                .thenCompose(groups -> LoopFutures.each(
                        groups.stream().filter(GroupOffsets::hasOffsets).toList(),
                        GROUPS_AT_ONCE,
                        group -> LoopFutures.reporting(
                                problems,
                                () -> source.committed(group, topics).thenCompose(all -> {
                                    Map<TopicPartition, Source.Committed> wanted = new TreeMap<>(all);
                                    wanted.keySet().removeIf(partition -> !topics.contains(partition.topic()));
                                    return wanted.isEmpty()
                                            ? LoopFutures.done()
                                            : then.apply(group, wanted).thenRun(() -> {});
                                }))));
    }

    /** An offset beyond the copy's high watermark is lowered to it. Leader epochs differ between the clusters, so none is sent. */
    CompletableFuture<Void> write(
            Source.Group group, Map<TopicPartition, Source.Committed> offsets, Progress progress, boolean last) {
        List<GroupOffset> copies = new ArrayList<>();
        offsets.forEach((partition, committed) -> {
            TopicImage topic = progress.image().topic(partition.topic());
            if (topic != null
                    && !progress.image().links().of(topic.id()).getLink().isEmpty()) {
                progress.of(topic, partition.partition())
                        .map(LeaderProgress::getState)
                        .filter(MirrorPartition::getCopying)
                        .ifPresent(copy -> copies.add(
                                offset(topic, partition.partition(), Math.min(committed.offset(), copy.getEndOffset()))
                                        .setMetadata(committed.metadata())
                                        .build()));
            }
        });
        return new OffsetSender(cluster.background())
                .write(
                        group.name(),
                        copies,
                        MirrorOffsetsRequest.newBuilder().setLast(last).setQueue(group.isQueue()));
    }

    /** Fails while a queue would lose one of its settings here, and so might discard dead records or deliver aborted ones. */
    CompletableFuture<Void> requireSettings(Source.Group group) {
        if (!group.isQueue()) {
            return LoopFutures.done();
        }
        return source.groupSettings(group).thenAccept(theirs -> {
            Map<String, String> own = GroupSettings.of(cluster.image(), group.name());
            Map<String, String> inForce = new TreeMap<>(QueueSettings.DEFAULTS);
            inForce.putAll(QueueSettings.inForce(cluster.image(), group.name()));
            List<String> missing = theirs.values().entrySet().stream()
                    .filter(setting -> theirs.explicit().contains(setting.getKey())
                            && !own.containsKey(setting.getKey())
                            && !setting.getValue().equals(inForce.getOrDefault(setting.getKey(), setting.getValue())))
                    .map(setting -> setting.getKey() + "=" + Values.shown(setting.getValue()))
                    .toList();
            if (!missing.isEmpty()) {
                throw LinkChanges.refused(
                        "queue " + Values.shown(group.name()) + " has " + String.join(" ", missing)
                                + " at the source, and links do not copy a queue's settings, so set them here with `lograft queue config`");
            }
        });
    }

    /** Lowers every local group's offsets in the topic to these ends. */
    CompletableFuture<Void> lower(TopicImage topic, List<Long> ends) {
        MirrorOffsetsRequest.Builder request = MirrorOffsetsRequest.newBuilder();
        IntStream.range(0, ends.size()).forEach(index -> request.addOffsets(offset(topic, index, ends.get(index))));
        return LoopFutures.each(
                cluster.groupCoordinators(),
                GROUPS_AT_ONCE,
                broker -> new OffsetSender(cluster.background()).send(broker, request));
    }

    static GroupOffset.Builder offset(TopicImage topic, int index, long offset) {
        return GroupOffset.newBuilder()
                .setTopicId(Messages.bytes(topic.id()))
                .setPartition(index)
                .setOffset(offset)
                .setLeaderEpoch(-1);
    }
}
