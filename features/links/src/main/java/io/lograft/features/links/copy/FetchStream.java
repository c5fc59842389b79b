package io.lograft.features.links.copy;

import io.lograft.base.LoopFutures;
import io.lograft.proto.batch.RecordBatch;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Fetches a link's partitions from one broker of the source, with one request at a time. */
final class FetchStream {
    static final int WAIT_MS = 250;

    /** While a partition is left out, the others must not keep its next fetch waiting. */
    private static final int BRIEF_WAIT_MS = 10;

    /** A copy that is up to date fetches at most this often, which saves both clusters many tiny requests. */
    private static final int INTERVAL_MS = 10;

    private final LinkFetcher link;
    private final LocalCluster cluster;
    private final FetchBudget budget;
    private final Runnable onEmpty;
    private final List<PartitionCopy.Attempt> partitions = new ArrayList<>();

    FetchStream(LinkFetcher link, LocalCluster cluster, FetchBudget budget, Runnable onEmpty) {
        this.link = link;
        this.cluster = cluster;
        this.budget = budget;
        this.onEmpty = onEmpty;
        budget.addStream();
        cluster.loop().execute(this::fetch);
    }

    void add(PartitionCopy.Attempt partition) {
        partitions.add(partition);
    }

    private void fetch() {
        partitions.removeIf(PartitionCopy.Attempt::isOver);
        if (partitions.isEmpty()) {
            budget.removeStream();
            onEmpty.run();
            return;
        }
        List<PartitionCopy.Attempt> ready = partitions.stream()
                .filter(partition -> partition.isReady(budget.partitionBytes()))
                .toList();
        long pauseMs = Math.max(link.throttleMs(), ready.isEmpty() || !budget.hasSpace() ? 1 : 0);
        if (pauseMs > 0) {
            cluster.loop().schedule(Math.min(Math.max(pauseMs, 2), WAIT_MS), this::fetch);
            return;
        }
        int bytes = link.limit(budget.fetchBytes());
        int each = Math.min(bytes, budget.partitionBytes());
        long askedAtMs = cluster.loop().clock().wallMs();
        long nextMs = cluster.nowMs() + INTERVAL_MS;
        List<Source.Read> reads = ready.stream()
                .map(partition -> new Source.Read(partition.partition(), partition.offset(), each))
                .toList();
        int waitMs = ready.size() < partitions.size() ? BRIEF_WAIT_MS : WAIT_MS;
        LoopFutures.finish(
                cluster.loop(),
                LoopFutures.attempt(() -> link.source().fetch(reads, bytes, waitMs)),
                results -> {
                    take(ready, results, askedAtMs);
                    boolean behind = IntStream.range(0, ready.size())
                            .anyMatch(
                                    i -> ready.get(i).offset() < results.get(i).highWatermark());
                    fetchAt(behind ? cluster.nowMs() : nextMs);
                },
                why -> {
                    ready.forEach(partition -> partition.fail(why));
                    fetchAt(nextMs);
                });
    }

    private void fetchAt(long atMs) {
        cluster.loop().schedule(Math.max(0, atMs - cluster.nowMs()), this::fetch);
    }

    /** The source fills a response in the order of the request, so the partitions that were served go last. */
    private void take(List<PartitionCopy.Attempt> asked, List<Source.Fetched> results, long askedAtMs) {
        Set<PartitionCopy.Attempt> served = new LinkedHashSet<>();
        for (int i = 0; i < asked.size(); i++) {
            Source.Fetched fetched = results.get(i);
            link.onFetched(fetched.batches().remaining());
            if (RecordBatch.isComplete(fetched.batches(), fetched.batches().position())) {
                served.add(asked.get(i));
            }
            asked.get(i).take(fetched, askedAtMs);
        }
        partitions.removeIf(served::contains);
        partitions.addAll(served);
    }
}
