package io.lograft.features.links.copy;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.internal.v1.LinkProgressResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The links that this broker runs, as its metadata has them. */
final class RunningLinks {
    private static final long SAMPLE_INTERVAL_MS = 1_000;

    private record Running(LinkFetcher fetcher, LinkCoordinator coordinator) {
        void close() {
            coordinator.close();
            fetcher.close();
        }
    }

    private final LocalCluster cluster;
    private final FetchBudget budget;
    private final Map<String, Running> links = new TreeMap<>();
    private ClusterImage applied = ClusterImage.EMPTY;
    private boolean sampling;
    private boolean closed;
    private volatile List<LinkSample> measurements = List.of();

    RunningLinks(LocalCluster cluster) {
        this.cluster = cluster;
        this.budget = new FetchBudget(cluster.memory());
    }

    LocalCluster cluster() {
        return cluster;
    }

    /** From any thread. */
    List<LinkSample> measurements() {
        return measurements;
    }

    /** Takes the newest metadata. */
    void refresh() {
        ClusterImage image = cluster.image();
        if (closed || image.version() == applied.version()) {
            return;
        }
        applied = image;
        links.entrySet().removeIf(link -> {
            boolean deleted = !image.links().byName().containsKey(link.getKey());
            if (deleted) {
                link.getValue().close();
            }
            return deleted;
        });
        image.links()
                .byName()
                .forEach((name, stored) -> links.computeIfAbsent(name, absent -> {
                            LinkFetcher fetcher = new LinkFetcher(cluster, budget, stored);
                            return new Running(fetcher, new LinkCoordinator(cluster, fetcher));
                        })
                        .fetcher()
                        .apply(image));
        if (!sampling) {
            sample();
        }
    }

    private void sample() {
        measurements = links.values().stream()
                .map(link -> LinkSample.of(link.fetcher(), link.coordinator()))
                .toList();
        sampling = !links.isEmpty();
        if (sampling) {
            cluster.loop().schedule(SAMPLE_INTERVAL_MS, this::sample);
        }
    }

    /** Throws UNKNOWN_LINK if there is none. */
    LinkFetcher require(String name) {
        refresh();
        cluster.image().links().require(name);
        return Optional.ofNullable(links.get(name))
                .orElseThrow(() -> new LograftException(ErrorCode.SHUTTING_DOWN, "the broker is stopping; ask another"))
                .fetcher();
    }

    LinkProgressResponse progress(String name) {
        refresh();
        Running link = links.get(name);
        return link == null
                ? LinkProgressResponse.getDefaultInstance()
                : LinkProgressResponse.newBuilder()
                        .addAllPartitions(link.fetcher().partitions().stream()
                                .map(PartitionCopy::progress)
                                .toList())
                        .addAllProblems(link.coordinator().problems())
                        .build();
    }

    void close() {
        closed = true;
        links.values().forEach(Running::close);
        links.clear();
    }
}
