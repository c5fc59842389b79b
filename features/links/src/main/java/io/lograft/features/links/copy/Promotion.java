package io.lograft.features.links.copy;

import io.lograft.base.LoopFutures;
import io.lograft.base.TopicPartition;
import io.lograft.base.text.Values;
import io.lograft.broker.request.Messages;
import io.lograft.metadata.image.LinksImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.LinkChanges;
import io.lograft.proto.internal.v1.LinkChange;
import io.lograft.proto.internal.v1.Promotions;
import io.lograft.proto.metadata.v1.TopicMirror;
import io.lograft.proto.v1.MirrorPartition;
import io.lograft.proto.v1.MirrorState;
import io.lograft.proto.v1.MirrorTopic;
import io.lograft.proto.v1.PromoteLinkRequest;
import io.lograft.proto.v1.PromoteLinkResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One request to make mirrored topics writable. Runs on the broker that received it. */
final class Promotion {
    private static final long QUIET_MS = 1_000;
    private static final long CATCH_UP_MS = 10_000;
    private static final long POLL_MS = 50;
    private static final long REPORTS_MS = 5_000;

    /** What must not change while a source counts as quiet. */
    private record Snapshot(
            Map<TopicPartition, Long> ends, Map<Source.Group, Map<TopicPartition, Source.Committed>> offsets) {}

    private final LocalCluster cluster;
    private final LinkFetcher link;
    private final Set<String> names = new TreeSet<>();
    private final PromoteLinkResponse.Builder response = PromoteLinkResponse.newBuilder();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final long deadlineMs;

    Promotion(LocalCluster cluster, LinkFetcher link) {
        this.cluster = cluster;
        this.link = link;
        this.deadlineMs = cluster.nowMs() + CATCH_UP_MS;
    }

    CompletableFuture<PromoteLinkResponse> run(PromoteLinkRequest request) {
        Predicate<String> wanted = Definition.topics(request.getTopics());
        for (TopicImage topic : cluster.topicsOf(link.name())) {
            if (wanted.test(topic.name())
                    && cluster.image().links().of(topic.id()).getLink().isEmpty()) {
                throw LinkChanges.refused(
                        "topic '" + topic.name()
                                + "' is still being adopted; see `lograft link status`, or delete the link to make it writable again");
            } else if (wanted.test(topic.name())) {
                names.add(topic.name());
            }
        }
        List<String> earlier = link.stored().getPromotedList().stream()
                .filter(wanted)
                .filter(name -> !names.contains(name))
                .toList();
        earlier.forEach(name -> response.addTopicsBuilder().setName(name).setState(MirrorState.MIRROR_STATE_PROMOTED));
        if (names.isEmpty() && earlier.isEmpty()) {
            throw LinkChanges.refused("link '" + link.name() + "' mirrors no topic"
                    + (request.getTopics().isEmpty() ? "" : " that matches " + Values.shown(request.getTopics()))
                    + "; see `lograft link status`");
        }
        if (names.isEmpty()) {
            return CompletableFuture.completedFuture(response.build());
        }
        return (request.getForce()
                        ? awaitReports(cluster.nowMs() + REPORTS_MS)
                        : LoopFutures.attempt(() -> complete(wanted)).exceptionally(Promotion::refuse))
                .thenCompose(this::commit);
    }

    /** A partition whose leader does not report in time counts as having nothing in common with its source. */
    private CompletableFuture<Progress> awaitReports(long untilMs) {
        return Progress.gather(cluster, link.name()).thenCompose(progress -> {
            boolean complete = names.stream()
                    .map(name -> topic(progress, name))
                    .allMatch(topic -> IntStream.range(0, topic.partitions().size())
                            .allMatch(index -> progress.of(topic, index).isPresent()));
            return complete || cluster.nowMs() > untilMs
                    ? CompletableFuture.completedFuture(progress)
                    : cluster.pause(POLL_MS).thenCompose(nothing -> awaitReports(untilMs));
        });
    }

    private static Progress refuse(Throwable failure) {
        throw LinkChanges.refused("nothing was promoted: " + LoopFutures.message(failure)
                + "; if the source is lost, add --force, which promotes every topic unless --topics names some");
    }

    /** Returns once the copies have all records and group offsets of a quiet source. */
    private CompletableFuture<Progress> complete(Predicate<String> wanted) {
        if (!link.isRunning()) {
            throw LinkChanges.refused("the link is paused, so resume it first");
        }
        return snapshot().thenCompose(first -> {
            CompletableFuture<Void> quiet = cluster.pause(QUIET_MS);
            return followSettings(wanted)
                    .thenCompose(nothing -> awaitCopies(first.ends()))
                    .thenCompose(progress -> quiet.thenCompose(nothing -> snapshot())
                            .thenCompose(second -> {
                                requireSame(first, second);
                                response.setGroups(first.offsets().size());
                                return storeOffsets(first, progress).thenApply(nothing -> progress);
                            }));
        });
    }

    private CompletableFuture<Snapshot> snapshot() {
        Source source = link.source();
        List<String> problems = new ArrayList<>();
        Map<Source.Group, Map<TopicPartition, Source.Committed>> offsets =
                new TreeMap<>(Comparator.comparing(Source.Group::name));
        GroupOffsets groups = new GroupOffsets(cluster, source);
        return source.describe(names)
                .thenApply(this::partitionsOf)
                .thenCompose(partitions -> source.offsets(partitions, Source.Bound.LAST_STABLE)
                        .thenCompose(stable -> source.offsets(partitions, Source.Bound.HIGH_WATERMARK)
                                .thenApply(ends -> {
                                    differing(stable, ends).ifPresent(partition -> {
                                        throw LinkChanges.refused(
                                                partition
                                                        + " has an open transaction or an active producer at the source, so stop its producers");
                                    });
                                    return ends;
                                })))
                .thenCompose(ends -> groups.read(names, problems::add, (group, committed) -> {
                            offsets.put(group, committed);
                            return source.assigned(group)
                                    .thenAccept(assigned -> assigned.stream()
                                            .filter(names::contains)
                                            .findFirst()
                                            .ifPresent(topic -> {
                                                throw LinkChanges.refused(
                                                        "group " + Values.shown(group.name()) + " still reads topic '"
                                                                + topic + "' at the source, so stop its consumers");
                                            }))
                                    .thenCompose(idle -> groups.requireSettings(group));
                        })
                        .thenApply(nothing -> {
                            if (!problems.isEmpty()) {
                                throw LinkChanges.refused(problems.get(0));
                            }
                            return new Snapshot(ends, offsets);
                        }));
    }

    private List<Source.Partition> partitionsOf(Source.Cluster source) {
        List<Source.Partition> partitions = new ArrayList<>();
        for (String name : names) {
            Source.Topic topic = source.topics().get(name);
            if (topic == null) {
                throw LinkChanges.refused("topic '" + name + "' " + LinkCoordinator.missing(link.name(), name));
            }
            if (topic.led().size() < topic.partitions()) {
                throw LinkChanges.refused("a partition of topic '" + name + "' has no leader at the source");
            }
            partitions.addAll(topic.led().values());
        }
        return partitions;
    }

    private CompletableFuture<?> followSettings(Predicate<String> wanted) {
        List<String> problems = new ArrayList<>();
        SchemaCopy.Rounds schemas =
                (properties, local) -> cluster.node().schemas().complete(properties, local, Set.copyOf(names));
        return link.source()
                .describe(null)
                .thenCompose(found -> {
                    reportOmissions(
                            found.topics().keySet().stream().filter(wanted).toList());
                    return new TopicSync(cluster, link.source(), link.name())
                            .follow(
                                    found.topics().values().stream()
                                            .filter(topic -> names.contains(topic.name()))
                                            .toList(),
                                    problems::add);
                })
                .thenCompose(nothing -> problems.isEmpty()
                        ? LinkCoordinator.followAcls(cluster, link)
                        : CompletableFuture.failedFuture(LinkChanges.refused(problems.get(0))))
                .thenCompose(nothing ->
                        LinkCoordinator.followSchemas(cluster, link, schemas).thenRun(() -> {}));
    }

    /** {@code covered} are the source's topics that the request's pattern matches. */
    private void reportOmissions(List<String> covered) {
        Set<String> promoted = Set.copyOf(link.stored().getPromotedList());
        List<String> left = covered.stream()
                .filter(name -> !names.contains(name) && !promoted.contains(name))
                .toList();
        TopicChoice choice = TopicChoice.of(cluster.image(), link.stored().getLink());
        left.stream()
                .filter(choice::copies)
                .forEach(
                        name -> warnings.add(
                                "topic '" + name
                                        + "' is left out: it is not mirrored yet; see `lograft link status`, and promote it once it is"));
        warnings.addAll(choice.omissions(left));
    }

    private CompletableFuture<Progress> awaitCopies(Map<TopicPartition, Long> ends) {
        return Progress.gather(cluster, link.name()).thenCompose(progress -> {
            for (String name : names) {
                MirrorTopic topic = progress.describe(topic(progress, name));
                for (MirrorPartition copy : topic.getPartitionsList()) {
                    long end = ends.getOrDefault(new TopicPartition(name, copy.getPartition()), -1L);
                    if (copy.getCopying() && copy.getEndOffset() == end) {
                        continue;
                    }
                    if (copy.getEndOffset() > end
                            || topic.getState() == MirrorState.MIRROR_STATE_STOPPED
                            || cluster.nowMs() > deadlineMs) {
                        throw LinkChanges.refused(name + "-" + copy.getPartition() + " is at offset "
                                + copy.getEndOffset() + " and the source was at " + end
                                + (topic.getProblem().isEmpty()
                                        ? ", so stop its producers and let the copy catch up"
                                        : " (" + topic.getProblem() + ")"));
                    }
                    return cluster.pause(POLL_MS).thenCompose(nothing -> awaitCopies(ends));
                }
            }
            return CompletableFuture.completedFuture(progress);
        });
    }

    private static void requireSame(Snapshot first, Snapshot second) {
        differing(first.ends(), second.ends()).ifPresent(partition -> {
            throw LinkChanges.refused(partition + " is still written at the source, so stop its producers");
        });
        differing(first.offsets(), second.offsets()).ifPresent(group -> {
            throw LinkChanges.refused("group " + Values.shown(group.name())
                    + " still commits offsets at the source, so stop its consumers");
        });
    }

    private static <K> Optional<K> differing(Map<K, ?> one, Map<K, ?> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .filter(key -> !Objects.equals(one.get(key), other.get(key)))
                .findFirst();
    }

    /** A group's coordinator may be moving, or its topic be new. */
    private CompletableFuture<Void> storeOffsets(Snapshot snapshot, Progress progress) {
        GroupOffsets groups = new GroupOffsets(cluster, link.source());
        return new DeletedOffsets(cluster, link, progress, names, true, (group, partition) -> true, warnings::add)
                .follow(snapshot.offsets())
                .thenCompose(nothing -> LoopFutures.each(
                        snapshot.offsets().entrySet(),
                        100,
                        group -> groups.write(group.getKey(), group.getValue(), progress, true)))
                .exceptionallyCompose(
                        failure -> LoopFutures.expected(failure).code().retriable() && cluster.nowMs() < deadlineMs
                                ? cluster.pause(POLL_MS).thenCompose(nothing -> storeOffsets(snapshot, progress))
                                : CompletableFuture.failedFuture(failure));
    }

    /** Responds once the brokers know of it, so that no producer is refused afterwards. */
    private CompletableFuture<PromoteLinkResponse> commit(Progress progress) {
        Promotions.Builder promotions = Promotions.newBuilder();
        for (String name : names) {
            TopicImage topic = topic(progress, name);
            MirrorTopic described = progress.describe(topic);
            TopicMirror mirror = progress.image().links().of(topic.id());
            // A stopped partition may differ from its source anywhere.
            promotions
                    .addTopicsBuilder()
                    .setTopicId(Messages.bytes(topic.id()))
                    .addAllEnds(described.getPartitionsList().stream()
                            .map(copy -> LinksImage.partition(mirror, copy.getPartition())
                                            .getStopped()
                                            .isEmpty()
                                    ? copy.getEndOffset()
                                    : 0)
                            .toList());
            response.addTopics(described.toBuilder().setState(MirrorState.MIRROR_STATE_PROMOTED));
        }
        return cluster.change(LinkChange.newBuilder().setName(link.name()).setPromote(promotions))
                .thenCompose(committed -> Progress.gather(cluster, link.name()))
                .thenApply(known -> response.addAllWarnings(warnings.stream()
                                .limit(LinkCoordinator.PROBLEMS_MAX)
                                .toList())
                        .build());
    }

    private static TopicImage topic(Progress progress, String name) {
        return Optional.ofNullable(progress.image().topic(name))
                .orElseThrow(() -> LinkChanges.refused("topic '" + name + "' has just been deleted"));
    }
}
