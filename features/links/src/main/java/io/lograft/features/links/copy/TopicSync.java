package io.lograft.features.links.copy;

import io.lograft.base.Chunks;
import io.lograft.base.LoopFutures;
import io.lograft.broker.request.Messages;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.LinkChanges;
import io.lograft.metadata.op.MirroredSettings;
import io.lograft.metadata.op.TierConfigs;
import io.lograft.metadata.op.TopicSettings;
import io.lograft.proto.internal.v1.Adoption;
import io.lograft.proto.internal.v1.CommonLog;
import io.lograft.proto.internal.v1.LeaderProgress;
import io.lograft.proto.internal.v1.LinkChange;
import io.lograft.proto.internal.v1.SourceTopic;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Brings a link's topics into line with the source's: creates, adopts, extends and configures them. */
record TopicSync(LocalCluster cluster, Source source, String link) {
    private static final int TOPICS_AT_ONCE = 100;

    /** A topic that cannot be followed goes to {@code problems}, and does not hold up the others. */
    CompletableFuture<Void> follow(Collection<Source.Topic> topics, Consumer<String> problems) {
        return LoopFutures.each(
                Chunks.of(topics, TOPICS_AT_ONCE),
                1,
                part -> source.settings(part.stream().map(Source.Topic::name).toList(), List.of())
                        .thenCompose(settings -> LoopFutures.each(
                                part,
                                TOPICS_AT_ONCE,
                                topic -> LoopFutures.reporting(
                                        problem -> problems.accept("topic '" + topic.name() + "': " + problem),
                                        () -> follow(topic, settings.get(topic.name()))))));
    }

    static SourceTopic copyOf(ClusterImage image, Source.Topic topic, Source.@Nullable Settings settings) {
        if (settings == null || !topic.readable()) {
            throw LinkChanges.refused(
                    "the link may not read it, or its settings; allow Read and DescribeConfigs at the source");
        }
        return SourceTopic.newBuilder()
                .setName(topic.name())
                .setId(topic.id())
                .setPartitions(topic.partitions())
                .putAllConfigs(MirroredSettings.select(image, settings.values(), settings.explicit()))
                .build();
    }

    private CompletableFuture<Void> follow(Source.Topic topic, Source.@Nullable Settings settings) {
        LinkChange.Builder follow =
                LinkChange.newBuilder().setName(link).setFollow(copyOf(cluster.image(), topic, settings));
        TopicImage local = cluster.image().topic(topic.name());
        if (local == null && LinkChanges.hasEffect(cluster.image(), follow.build())) {
            // The source adopts the copy after its promotion only if that has the higher generation.
            return origin(topic).thenCompose(origin -> {
                origin.ifPresent(found -> follow.getFollowBuilder().setGeneration(found.getGeneration()));
                return cluster.apply(follow);
            });
        }
        if (local == null || !cluster.image().links().of(local.id()).getLink().isEmpty()) {
            return cluster.apply(follow);
        }
        return originOf(topic, local).thenCompose(origin -> {
            if (origin.isPresent()) {
                return adopt(follow.getFollow(), local, origin.get()).thenCompose(nothing -> cluster.apply(follow));
            }
            return cluster.image().links().require(link).getPromotedList().contains(topic.name())
                    ? LoopFutures.done()
                    : cluster.apply(follow);
        });
    }

    /** What the topics have in common, if the source's was promoted from the local one, and later than that. */
    CompletableFuture<Optional<CommonLog>> originOf(Source.Topic topic, TopicImage local) {
        return origin(topic)
                .thenApply(found -> found.filter(origin -> origin.getTopicId().equals(Messages.bytes(local.id()))
                                && origin.getGeneration()
                                        > cluster.image().links().of(local.id()).getGeneration())
                        .map(origin -> isRestored(origin)
                                ? origin.toBuilder().clearEnds().build()
                                : origin));
    }

    /** A restored topic has its former ID, but may differ from its former log below the origin's ends. */
    private boolean isRestored(CommonLog origin) {
        return !origin.getClusterId().equals(cluster.image().clusterId());
    }

    private CompletableFuture<Optional<CommonLog>> origin(Source.Topic topic) {
        return source.settings(List.of(topic.name()), Origin.keys(topic.partitions()))
                .thenApply(found -> Optional.ofNullable(found.get(topic.name()))
                        .flatMap(settings -> Origin.parse(settings.values())));
    }

    /** The topic is read-only before its ends are read, so that no acknowledged record is overlooked. */
    private CompletableFuture<?> adopt(SourceTopic topic, TopicImage local, CommonLog origin) {
        return cluster.apply(LinkChange.newBuilder().setName(link).setHold(origin.getTopicId()))
                .thenCompose(nothing -> Progress.gather(cluster, link))
                .thenCompose(progress -> {
                    TopicImage held = progress.image().topic(local.id());
                    if (held == null
                            || !progress.image()
                                    .links()
                                    .of(local.id())
                                    .getAdoptingLink()
                                    .equals(link)) {
                        throw LinkChanges.refused("another link is adopting it, or it has just changed");
                    }
                    List<Long> ends = IntStream.range(0, held.partitions().size())
                            .mapToObj(index -> index < origin.getEndsCount() ? origin.getEnds(index) : 0)
                            .toList();
                    Adoption.Builder adoption = Adoption.newBuilder()
                            .setOrigin(origin)
                            .setSourceTopicId(topic.getId())
                            .setSource(topic)
                            .setDiscard(mustDiscard(topic, held, ends, progress, isRestored(origin)));
                    return new GroupOffsets(cluster, source)
                            .lower(held, ends)
                            .thenCompose(lowered -> cluster.change(
                                    LinkChange.newBuilder().setName(link).setAdopt(adoption)));
                });
    }

    /** Compaction may have removed common records in favour of ones that only this cluster has, and tiered storage cannot be truncated. */
    private boolean mustDiscard(
            SourceTopic topic, TopicImage held, List<Long> ends, Progress progress, boolean restored) {
        long surplus = 0;
        boolean discard = held.partitions().size() > topic.getPartitions();
        for (int index = 0; index < ends.size(); index++) {
            LeaderProgress log = progress.of(held, index)
                    .orElseThrow(() -> LinkChanges.refused("its adoption waits for the leaders of its partitions"));
            surplus += Math.max(0, log.getLogEndOffset() - ends.get(index));
            discard |= log.getState().getStartOffset() > ends.get(index);
        }
        boolean whole = discard
                || (surplus > 0
                        && (TopicSettings.of(held.configs()).compact() || TierConfigs.isEnabled(held.configs())));
        if ((surplus > 0 || discard)
                && !progress.image().links().require(link).getLink().getTruncate()) {
            throw LinkChanges.refused(surplus + " offsets"
                    + (held.partitions().size() > topic.getPartitions() ? " and some partitions" : "")
                    + (restored
                            ? " here may differ from the source, because this cluster was restored"
                            : " here never reached the source")
                    + "; read what you need of them, then run: lograft link update "
                    + link + " --truncate"
                    + (whole ? " (which deletes the whole topic here, and copies what the source has)" : ""));
        }
        return whole;
    }
}
