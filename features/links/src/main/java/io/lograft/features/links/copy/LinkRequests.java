package io.lograft.features.links.copy;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.metadata.image.LinksImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.LinkChanges;
import io.lograft.proto.internal.v1.LinkChange;
import io.lograft.proto.metadata.v1.StoredLink;
import io.lograft.proto.v1.AlterLinkRequest;
import io.lograft.proto.v1.AlterLinkResponse;
import io.lograft.proto.v1.CheckLinkRequest;
import io.lograft.proto.v1.CheckLinkResponse;
import io.lograft.proto.v1.ClusterLink;
import io.lograft.proto.v1.CreateLinkRequest;
import io.lograft.proto.v1.CreateLinkResponse;
import io.lograft.proto.v1.DeleteLinkRequest;
import io.lograft.proto.v1.DeleteLinkResponse;
import io.lograft.proto.v1.DescribeLinksRequest;
import io.lograft.proto.v1.DescribeLinksResponse;
import io.lograft.proto.v1.LinkStatus;
import io.lograft.proto.v1.MirrorState;
import io.lograft.proto.v1.MirrorTopic;
import io.lograft.proto.v1.PromoteLinkRequest;
import io.lograft.proto.v1.PromoteLinkResponse;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Carries out one client's request about links, on the links' loop.
 *
 * @param current whether the metadata is confirmed to be current. A node that has just restarted may have none.
 */
record LinkRequests(RunningLinks links, LocalCluster cluster, boolean current) {
    private static final long TOPICS_WAIT_MS = 10_000;

    CompletableFuture<CreateLinkResponse> create(CreateLinkRequest request) {
        requireCurrent();
        LinkChange.Builder change = LinkChange.newBuilder().setCreate(request);
        var unused = LinkChanges.hasEffect(cluster.image(), change.build());
        return withSource(
                        request.getLink(), request.getSourceConfigMap(), source -> SourceCheck.connect(cluster, source))
                .thenCompose(found -> {
                    Set<String> warnings = new LinkedHashSet<>(TopicChoice.of(cluster.image(), request.getLink())
                            .omissions(found.topics().keySet()));
                    return cluster.change(change.setSourceClusterId(found.id()))
                            .thenCompose(done -> request.getValidateOnly()
                                    ? LoopFutures.done()
                                    : createTopics(request.getLink().getName(), warnings::add))
                            .thenApply(done -> CreateLinkResponse.newBuilder()
                                    .addAllWarnings(warnings.stream()
                                            .limit(LinkCoordinator.PROBLEMS_MAX)
                                            .toList())
                                    .build());
                });
    }

    /** A client that starts right after the link would otherwise create an ordinary topic in a mirror's place. The coordinator retries what fails here. */
    private CompletableFuture<Void> createTopics(String name, Consumer<String> problems) {
        CompletableFuture<Void> created = LoopFutures.reporting(problem -> {}, () -> {
            LinkFetcher link = links.require(name);
            return link.isRunning() ? LinkCoordinator.followTopics(cluster, link, problems) : LoopFutures.done();
        });
        LoopFutures.detach(cluster.loop(), created);
        return CompletableFuture.anyOf(cluster.pause(TOPICS_WAIT_MS), created).thenRun(() -> {});
    }

    CompletableFuture<CheckLinkResponse> check(CheckLinkRequest request) {
        requireCurrent();
        return withSource(
                request.getLink(),
                request.getSourceConfigMap(),
                source -> new SourceCheck(cluster, source, request.getLink()).run(request.getSourceConfigMap()));
    }

    /** A new address or login is tried first. */
    CompletableFuture<AlterLinkResponse> alter(AlterLinkRequest request) {
        requireCurrent();
        StoredLink before = links.require(request.getName()).stored();
        StoredLink next = LinkChanges.altered(before, request);
        if (request.hasBootstrapServers()
                && request.getSourceConfigCount() == 0
                && LinkChanges.properties(before).keySet().stream()
                        .anyMatch(key -> key.matches("sasl\\..*|ssl\\.keystore\\..*"))) {
            throw LinkChanges.refused("a stored login is not sent to another address; give --source-config again");
        }
        boolean reconnects = request.hasBootstrapServers() || request.getSourceConfigCount() > 0;
        return withSource(next.getLink(), LinkChanges.properties(next), source -> {
                    source.expect(before.getSourceClusterId());
                    return reconnects ? SourceCheck.connect(cluster, source).thenRun(() -> {}) : LoopFutures.done();
                })
                .thenCompose(checked -> cluster.change(
                        LinkChange.newBuilder().setName(request.getName()).setAlter(request)))
                .thenApply(done -> AlterLinkResponse.getDefaultInstance());
    }

    CompletableFuture<PromoteLinkResponse> promote(PromoteLinkRequest request) {
        requireCurrent();
        return new Promotion(cluster, links.require(request.getName())).run(request);
    }

    CompletableFuture<DeleteLinkResponse> delete(DeleteLinkRequest request) {
        requireCurrent();
        links.require(request.getName());
        return cluster.change(LinkChange.newBuilder().setName(request.getName()).setDelete(request))
                .thenApply(done -> DeleteLinkResponse.getDefaultInstance());
    }

    /** Works without a controller, except that a link is not called unknown then. */
    CompletableFuture<DescribeLinksResponse> describe(DescribeLinksRequest request) {
        LinksImage image = cluster.image().links();
        if (!request.getName().isEmpty() && !image.byName().containsKey(request.getName())) {
            requireCurrent();
        }
        Collection<StoredLink> wanted =
                request.getName().isEmpty() ? image.byName().values() : List.of(image.require(request.getName()));
        return LoopFutures.all(wanted.stream()
                        .map(link -> Progress.gather(cluster, link.getLink().getName())
                                .thenApply(progress -> status(link, progress, request.getWithPartitions())))
                        .toList())
                .thenApply(all ->
                        DescribeLinksResponse.newBuilder().addAllLinks(all).build());
    }

    private void requireCurrent() {
        if (!current) {
            throw new LograftException(
                    ErrorCode.NO_CONTROLLER,
                    "broker " + cluster.node().brokerId()
                            + " cannot confirm with the controller that it knows all links; retry");
        }
    }

    private static LinkStatus status(StoredLink link, Progress progress, boolean withPartitions) {
        Set<String> promoted = Set.copyOf(link.getPromotedList());
        LinkStatus.Builder status =
                LinkStatus.newBuilder().setLink(link.getLink()).addAllProblems(progress.problems());
        for (TopicImage topic : progress.image().topics()) {
            if (progress.image()
                    .links()
                    .ownerOf(topic.id())
                    .equals(link.getLink().getName())) {
                MirrorTopic described = progress.describe(topic);
                status.addTopics(
                        withPartitions
                                ? described
                                : described.toBuilder().clearPartitions().build());
            } else if (promoted.contains(topic.name())) {
                status.addTopicsBuilder().setName(topic.name()).setState(MirrorState.MIRROR_STATE_PROMOTED);
            }
        }
        return status.build();
    }

    private <T> CompletableFuture<T> withSource(
            ClusterLink link, Map<String, String> properties, Function<Source, CompletableFuture<T>> use) {
        Source source = Definition.open(cluster, link, properties);
        return LoopFutures.attempt(() -> use.apply(source)).whenComplete((result, failure) -> source.close());
    }
}
