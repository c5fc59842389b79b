package io.lograft.features.links.copy;

import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.LinksImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.LinkChanges;
import io.lograft.metadata.op.TopicSettings;
import io.lograft.proto.metadata.v1.StoredLink;
import io.lograft.proto.metadata.v1.TopicMirror;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/** One link on one broker: its connection to the source, and the mirrored partitions that the broker leads. */
final class LinkFetcher {
    private static final Logger LOG = LogManager.getLogger(LinkFetcher.class);
    private static final int VERIFICATIONS_MAX = 16;
    private static final long LEADERS_AGE_MIN_MS = 100;
    private static final long WARNING_INTERVAL_MS = 60_000;

    private final LocalCluster cluster;
    private final FetchBudget budget;
    private final NoteWriter notes;
    private final Map<TopicIdPartition, PartitionCopy> partitions = new TreeMap<>();
    private final Map<Address, FetchStream> streams = new HashMap<>();
    private final Map<TopicId, Long> tombstoneRetentions = new HashMap<>();
    private final ArrayDeque<CompletableFuture<Void>> waiting = new ArrayDeque<>();
    private StoredLink stored;
    private @Nullable Source source;
    private @Nullable CompletableFuture<Source.Cluster> leaders;
    private long leadersAtMs;
    private int verifications;
    private double throttledUntilMs;
    private long nextWarningMs = Long.MIN_VALUE;
    private long copiedBytes;
    private long missedOffsets;
    private boolean closed;

    LinkFetcher(LocalCluster cluster, FetchBudget budget, StoredLink stored) {
        this.cluster = cluster;
        this.budget = budget;
        this.stored = stored;
        this.throttledUntilMs = cluster.nowMs();
        this.notes = new NoteWriter(cluster, name());
    }

    String name() {
        return stored.getLink().getName();
    }

    StoredLink stored() {
        return stored;
    }

    boolean isRunning() {
        return !closed && !stored.getLink().getPaused();
    }

    NoteWriter notes() {
        return notes;
    }

    Collection<PartitionCopy> partitions() {
        return partitions.values();
    }

    long missedOffsets() {
        return missedOffsets;
    }

    /** The source has deleted so many offsets before they were copied. */
    void onMissed(long offsets) {
        missedOffsets += offsets;
    }

    long copiedBytes() {
        return copiedBytes;
    }

    /** Connects on first use. */
    Source source() {
        if (closed) {
            throw new LograftException(ErrorCode.SHUTTING_DOWN, "the link is deleted, or the broker is stopping");
        }
        if (source == null) {
            source = Definition.open(cluster, stored.getLink(), LinkChanges.properties(stored));
            source.expect(stored.getSourceClusterId());
        }
        return source;
    }

    void apply(ClusterImage image) {
        StoredLink before = stored;
        stored = image.links().require(name());
        if (!before.getPropertiesList().equals(stored.getPropertiesList())
                || !before.getLink()
                        .getBootstrapServers()
                        .equals(stored.getLink().getBootstrapServers())
                || before.getLink().getPaused() != stored.getLink().getPaused()) {
            disconnect();
            partitions.values().forEach(PartitionCopy::begin);
        }
        tombstoneRetentions.clear();
        partitions.entrySet().removeIf(entry -> {
            PartitionImage partition = image.partition(entry.getKey());
            boolean over = partition == null
                    || partition.leaderEpoch() != entry.getValue().leaderEpoch();
            if (over) {
                entry.getValue().close();
            }
            return over;
        });
        image.links().topics().forEach((id, mirror) -> {
            if (image.links().ownerOf(id).equals(name())) {
                addLed(image.topic(id), mirror);
            }
        });
    }

    private void addLed(TopicImage topic, TopicMirror mirror) {
        for (int index = 0; index < topic.partitions().size(); index++) {
            TopicIdPartition id = new TopicIdPartition(topic.id(), index);
            if (topic.partition(index).leader() == cluster.node().brokerId() && !partitions.containsKey(id)) {
                PartitionCopy copy =
                        new PartitionCopy(this, cluster, topic, index, LinksImage.partition(mirror, index));
                partitions.put(id, copy);
                copy.begin();
            }
        }
    }

    /** Begins another attempt, unless the copy has been replaced. */
    void restart(PartitionCopy copy, TopicIdPartition id) {
        if (copy.equals(partitions.get(id))) {
            copy.begin();
        }
    }

    long tombstoneRetentionMs(TopicId id) {
        return tombstoneRetentions.computeIfAbsent(
                id,
                absent -> Optional.ofNullable(cluster.image().topic(id))
                        .map(topic -> TopicSettings.of(topic.configs()))
                        .filter(TopicSettings::compact)
                        .map(TopicSettings::deleteRetentionMs)
                        .orElse(Long.MAX_VALUE));
    }

    /** Each verification reads a batch from both logs, so only a few run at a time. */
    CompletableFuture<Void> whenItsTurn(Supplier<CompletableFuture<Void>> verification) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        waiting.add(turn);
        cluster.loop().execute(this::nextTurn);
        return turn.thenCompose(nothing -> verification.get()).whenComplete((nothing, failure) -> {
            verifications--;
            cluster.loop().execute(this::nextTurn);
        });
    }

    private void nextTurn() {
        if (verifications < VERIFICATIONS_MAX && !waiting.isEmpty()) {
            verifications++;
            waiting.remove().complete(null);
        }
    }

    /** Where the partition is led now. Callers at about the same time share one request. */
    CompletableFuture<Source.Partition> locate(TopicPartition name) {
        if (leaders == null || (leaders.isDone() && cluster.nowMs() - leadersAtMs > LEADERS_AGE_MIN_MS)) {
            Set<String> topics = partitions.values().stream()
                    .map(copy -> copy.name().topic())
                    .collect(Collectors.toCollection(TreeSet::new));
            leaders = source().describe(topics).whenComplete((found, failure) -> leadersAtMs = cluster.nowMs());
        }
        return leaders.thenApply(found -> {
            Source.Topic topic = found.topics().get(name.topic());
            Source.Partition partition = topic == null ? null : topic.led().get(name.partition());
            if (partition == null) {
                throw new LograftException(
                        ErrorCode.NO_LEADER,
                        topic == null
                                ? "the source has no such topic, or the link may not describe it"
                                : "the partition has no leader at the source");
            }
            return partition;
        });
    }

    void fetch(PartitionCopy.Attempt attempt) {
        streams.computeIfAbsent(
                        attempt.partition().leader(),
                        leader -> new FetchStream(this, cluster, budget, () -> streams.remove(leader)))
                .add(attempt);
    }

    Runnable hold(int bytes) {
        return budget.hold(bytes);
    }

    void onCopied(int bytes) {
        copiedBytes += bytes;
    }

    void onFailure(TopicPartition partition, String problem, boolean lasting) {
        if (lasting && cluster.nowMs() >= nextWarningMs) {
            nextWarningMs = cluster.nowMs() + WARNING_INTERVAL_MS;
            LOG.warn("Link '{}' cannot copy {}, and keeps trying: {}", name(), partition, problem);
        }
    }

    /** A throttled link fetches at most a quarter of a second's bytes at once. */
    int limit(int fetchBytes) {
        long rate = stored.getLink().getRateBytes();
        return rate == 0 ? fetchBytes : (int) Math.min(fetchBytes, rate / 4 + 1);
    }

    void onFetched(int bytes) {
        long rate = stored.getLink().getRateBytes();
        if (rate > 0) {
            throttledUntilMs = Math.max(throttledUntilMs, (double) (cluster.nowMs() - FetchStream.WAIT_MS))
                    + 1_000.0 * bytes / rate;
        }
    }

    long throttleMs() {
        return stored.getLink().getRateBytes() == 0 ? 0 : (long) throttledUntilMs - cluster.nowMs();
    }

    private void disconnect() {
        if (source != null) {
            source.close();
        }
        source = null;
        leaders = null;
        throttledUntilMs = cluster.nowMs();
    }

    void close() {
        closed = true;
        partitions.values().forEach(PartitionCopy::close);
        partitions.clear();
        disconnect();
    }
}
