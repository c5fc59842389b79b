package io.lograft.features.links.copy;

import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicPartition;
import io.lograft.base.text.Values;
import io.lograft.broker.group.OffsetSender;
import io.lograft.broker.request.Messages;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.RecordIds;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.CopiedGroup;
import io.lograft.proto.internal.v1.CopiedOffsetsRequest;
import io.lograft.proto.internal.v1.MirrorOffsetsRequest;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.TopicPartitions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the copies of group offsets that a source no longer has. A source's lists are incomplete while it fails, which is when the copies are
 * needed. So a deletion needs the word of the group's coordinator, about a topic that this same broker still shows.
 *
 * @param topics the mirror topics to look at
 * @param last whether a promotion asks
 * @param agreed takes each group and partition that the source lacks, and says whether to delete the copy now
 * @param undecided takes the groups that the link may not describe
 */
record DeletedOffsets(
        LocalCluster cluster,
        LinkFetcher link,
        Progress progress,
        Set<String> topics,
        boolean last,
        BiPredicate<String, TopicPartition> agreed,
        Consumer<String> undecided) {
    private static final int GROUPS_AT_ONCE = 32;

    /**
     * One group's failure holds up no other, and fails the result.
     *
     * @param present the offsets that were just read from the source
     */
    CompletableFuture<Void> follow(Map<Source.Group, Map<TopicPartition, Source.Committed>> present) {
        if (cluster.image().level().number() < FeatureLevel.LINK_DELETIONS) {
            return LoopFutures.done();
        }
        Map<Map.Entry<String, Boolean>, Set<TopicPartition>> known = new HashMap<>();
        present.forEach((group, offsets) -> known.put(Map.entry(group.name(), group.isQueue()), offsets.keySet()));
        List<Throwable> failures = new ArrayList<>();
        Function<CopiedGroup, CompletableFuture<?>> check = group -> {
            Map<TopicPartition, GroupOffset> missing = copies(group);
            missing.keySet().removeAll(known.getOrDefault(Map.entry(group.getGroup(), group.getQueue()), Set.of()));
            return missing.isEmpty()
                    ? LoopFutures.done()
                    : confirm(group, missing)
                            .handle((nothing, failure) ->
                                    failure != null && failures.add(LoopFutures.expected(failure)));
        };
        return LoopFutures.each(cluster.groupCoordinators(), GROUPS_AT_ONCE, broker -> eachGroup(broker, "", check))
                .thenCompose(nothing ->
                        failures.isEmpty() ? LoopFutures.done() : CompletableFuture.failedFuture(failures.get(0)));
    }

    private CompletableFuture<Void> eachGroup(
            int broker, String after, Function<CopiedGroup, CompletableFuture<?>> step) {
        CopiedOffsetsRequest request = CopiedOffsetsRequest.newBuilder()
                .setLink(link.name())
                .setAfter(after)
                .addAllPromoting(last ? topics : Set.of())
                .build();
        return cluster.ask(broker, Rpc.COPIED_OFFSETS, request).thenCompose(page -> {
            if (page.hasError()) {
                throw new LograftException(
                        Messages.code(page.getError()), page.getError().getMessage());
            }
            return LoopFutures.each(page.getGroupsList(), GROUPS_AT_ONCE, step)
                    .thenCompose(nothing -> page.getMore()
                            ? eachGroup(
                                    broker,
                                    page.getGroups(page.getGroupsCount() - 1).getGroup(),
                                    step)
                            : LoopFutures.done());
        });
    }

    /** Those in partitions that are verified against the source. */
    private Map<TopicPartition, GroupOffset> copies(CopiedGroup group) {
        Map<TopicPartition, GroupOffset> copies = new TreeMap<>();
        for (TopicPartitions partitions : group.getPartitionsList()) {
            TopicImage topic = progress.image().topic(RecordIds.topicId(partitions.getTopicId()));
            if (topic != null && topics.contains(topic.name())) {
                partitions.getPartitionsList().stream()
                        .filter(index -> progress.of(topic, index)
                                .filter(leader -> leader.getState().getCopying())
                                .isPresent())
                        .forEach(index -> copies.put(
                                new TopicPartition(topic.name(), index),
                                GroupOffsets.offset(topic, index, 0).build()));
            }
        }
        return copies;
    }

    private CompletableFuture<Void> confirm(CopiedGroup group, Map<TopicPartition, GroupOffset> missing) {
        Source source = link.source();
        Set<String> names = missing.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        return source.coordinator(group.getGroup()).thenCompose(coordinator -> {
            if (coordinator.isEmpty()) {
                undecided.accept("the link may not describe group " + Values.shown(group.getGroup())
                        + " at the source, so its offsets here may be old; check them with `lograft group describe`");
                return LoopFutures.done();
            }
            Source.Group theirs =
                    new Source.Group(group.getGroup(), group.getQueue() ? "share" : "consumer", coordinator.get());
            return source.withoutOffset(theirs, missing.keySet())
                    .thenAccept(lacking -> missing.keySet().retainAll(lacking))
                    .thenCompose(nothing -> source.describeAt(theirs.coordinator(), names))
                    .thenCompose(found -> {
                        missing.keySet()
                                .removeIf(
                                        partition -> !isOriginal(found.topics().get(partition.topic()))
                                                || !agreed.test(group.getGroup(), partition));
                        return new OffsetSender(cluster.background())
                                .write(
                                        group.getGroup(),
                                        List.copyOf(missing.values()),
                                        MirrorOffsetsRequest.newBuilder()
                                                .setDeleted(true)
                                                .setLast(last)
                                                .setQueue(group.getQueue()));
                    });
        });
    }

    /** Deleting a topic deletes its offsets at the source. Its copy stays, and needs them. */
    private boolean isOriginal(Source.@Nullable Topic theirs) {
        TopicImage copy = theirs == null ? null : progress.image().topic(theirs.name());
        if (theirs == null || copy == null) {
            return false;
        }
        var id = progress.image().links().of(copy.id()).getSourceTopicId();
        return id.isEmpty() || id.equals(theirs.id());
    }
}
