package io.lograft.features.links.copy;

import com.google.protobuf.ByteString;
import io.lograft.base.Backoff;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.broker.request.Messages;
import io.lograft.dataplane.api.MirrorLogs;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.LinkChanges;
import io.lograft.proto.batch.MessageIds;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.internal.v1.LeaderProgress;
import io.lograft.proto.metadata.v1.PartitionMirror;
import io.lograft.proto.v1.MirrorPartition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/**
 * One mirrored partition in one leader epoch of this broker. It runs in attempts: each examines the log, verifies it against the source, and
 * then takes fetch results until anything fails. Only one step of an attempt runs at a time, apart from appends that await their commit.
 */
final class PartitionCopy {
    private static final Logger LOG = LogManager.getLogger(PartitionCopy.class);
    private static final Backoff BACKOFF = new Backoff(20, 1_000);
    private static final long COMPLETION_NOTE_MIN_MS = 1_000;
    private static final long SILENCE_MAX_MS = 5_000;
    private static final long LOWER_EPOCH_MAX_MS = 30_000;

    private final LinkFetcher link;
    private final LocalCluster cluster;
    private final TopicIdPartition id;
    private final TopicPartition name;
    private final int leaderEpoch;
    private PartitionMirror stored;
    private long completeAtMs;
    private @Nullable Attempt attempt;
    private int generation;
    private int failures;
    private String problem = "";
    private long start;
    private long committed;
    private long logEnd = -1;
    private long sourceEnd = -1;
    private long caughtUpAtMs;
    private long heardAtMs;
    private long uncommittedBytes;
    private long lowerEpochSinceMs = Long.MAX_VALUE;

    PartitionCopy(LinkFetcher link, LocalCluster cluster, TopicImage topic, int index, PartitionMirror stored) {
        this.link = link;
        this.cluster = cluster;
        this.id = new TopicIdPartition(topic.id(), index);
        this.name = new TopicPartition(topic.name(), index);
        this.leaderEpoch = topic.partition(index).leaderEpoch();
        this.stored = stored;
        this.completeAtMs = stored.getCompleteAtMs();
        this.caughtUpAtMs = cluster.nowMs();
    }

    TopicPartition name() {
        return name;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    boolean isStopped() {
        return !stored.getStopped().isEmpty();
    }

    LeaderProgress progress() {
        return LeaderProgress.newBuilder()
                .setTopicId(Messages.bytes(id.topicId()))
                .setLeaderEpoch(leaderEpoch)
                .setLogEndOffset(logEnd)
                .setState(MirrorPartition.newBuilder()
                        .setPartition(id.partition())
                        .setStartOffset(start)
                        .setEndOffset(committed)
                        .setSourceEndOffset(sourceEnd)
                        .setLagMs(
                                attempt != null
                                                && committed >= sourceEnd
                                                && cluster.nowMs() - caughtUpAtMs <= 2L * FetchStream.WAIT_MS
                                        ? 0
                                        : cluster.nowMs() - caughtUpAtMs)
                        .setCopying(attempt != null)
                        .setLagUnknown(attempt == null || sourceEnd < 0 || cluster.nowMs() - heardAtMs > SILENCE_MAX_MS)
                        .setProblem(problem))
                .build();
    }

    /** Ends the current attempt, and drops whatever it still waits for. */
    void close() {
        generation++;
        attempt = null;
    }

    void begin() {
        close();
        int own = generation;
        boolean copies = !isStopped()
                && link.isRunning()
                && !cluster.image().links().of(id.topicId()).getLink().isEmpty();
        guard(
                own,
                link.whenItsTurn(() -> own != generation
                        ? LoopFutures.done()
                        : cluster.onLoop(cluster.node().logs().describe(id, leaderEpoch, copies))
                                .thenCompose(position -> {
                                    if (own != generation) {
                                        return LoopFutures.done();
                                    }
                                    start = position.start();
                                    committed = position.highWatermark();
                                    logEnd = position.end();
                                    if (copies) {
                                        return verify(own, position);
                                    }
                                    problem = stored.getStopped();
                                    beginAfter(BACKOFF.maxMs());
                                    return LoopFutures.done();
                                })));
    }

    private CompletableFuture<Void> verify(int own, MirrorLogs.Position position) {
        if (!position.writable() || position.highWatermark() < position.end()) {
            throw new LograftException(
                    ErrorCode.NOT_READY,
                    position.writable()
                            ? "the copy's replicas have not confirmed its end"
                            : "the copy's log is not open, or its disk is full");
        }
        return link.locate(name).thenCompose(partition -> {
            ByteString expected = sourceTopicId();
            if (!expected.isEmpty() && !expected.equals(partition.topicId())) {
                throw Stop.diverged(
                        "the source's topic has another ID, so it was recreated, or this is another cluster");
            }
            requireCurrentEpoch(partition);
            Verification verification = new Verification(link.source(), partition);
            return verification.check(position, stored).thenAccept(verified -> {
                if (own == generation) {
                    attempt = new Attempt(verification, new CopyTail(position, leaderEpoch), verified);
                    link.fetch(attempt);
                }
            });
        });
    }

    /** Empty if the source had no topic IDs when the copy began, even if it has been upgraded since. */
    private ByteString sourceTopicId() {
        return cluster.image().links().of(id.topicId()).getSourceTopicId();
    }

    /** Stale metadata passes. Without topic IDs, an epoch that stays lower is the only certain sign of a recreated topic. */
    private void requireCurrentEpoch(Source.Partition partition) {
        if (!stored.hasSourceEpoch() || partition.leaderEpoch() >= stored.getSourceEpoch()) {
            lowerEpochSinceMs = Long.MAX_VALUE;
            return;
        }
        lowerEpochSinceMs = Math.min(lowerEpochSinceMs, cluster.nowMs());
        String observed =
                "the source's leader epoch is " + partition.leaderEpoch() + " after " + stored.getSourceEpoch();
        throw sourceTopicId().isEmpty() && cluster.nowMs() - lowerEpochSinceMs > LOWER_EPOCH_MAX_MS
                ? Stop.diverged(observed + ", so its topic was recreated")
                : new LograftException(ErrorCode.NOT_READY, observed);
    }

    private void beginAfter(long delayMs) {
        close();
        int own = generation;
        cluster.loop().schedule(delayMs, () -> {
            if (own == generation) {
                begin();
            }
        });
    }

    /** A failure of the step ends its attempt, if that is still the current one. */
    private void guard(int own, CompletableFuture<?> step) {
        LoopFutures.finish(cluster.loop(), step, result -> {}, why -> {
            if (own == generation) {
                fail(why);
            }
        });
    }

    private void fail(LograftException why) {
        problem = String.valueOf(why.getMessage());
        if (why instanceof Stop) {
            close();
            LOG.error("Link '{}' stops copying {}: {}", link.name(), name, problem);
            guard(generation, note(stored.toBuilder().setStopped(problem)).thenRun(() -> link.restart(this, id)));
            return;
        }
        long delayMs = BACKOFF.delayMs(++failures);
        link.onFailure(name, problem, delayMs == BACKOFF.maxMs());
        beginAfter(delayMs);
    }

    private CompletableFuture<Void> note(PartitionMirror.Builder builder) {
        PartitionMirror state = builder.build();
        return link.notes().store(id, leaderEpoch, state).thenRun(() -> stored = state);
    }

    /** A verified copy, as long as nothing fails. */
    final class Attempt {
        private final int own = generation;
        private final Verification verification;
        private final CopyTail tail;

        /** The copy's end if nothing shows that the source still has the same topic, or -1. */
        private final long unverifiedEnd;

        private long sourceStart;
        private boolean maySkip;
        private boolean busy;
        private boolean advancing;

        /** The source's high watermark that the copy is committing towards, and when it was seen. */
        private long awaitedEnd = -1;

        private long awaitedSinceMs;

        private Attempt(Verification verification, CopyTail tail, Verification.Result verified) {
            this.verification = verification;
            this.tail = tail;
            this.sourceStart = verified.sourceStart();
            this.unverifiedEnd = verified.compacted() && sourceTopicId().isEmpty() ? tail.end() : -1;
        }

        Source.Partition partition() {
            return verification.partition();
        }

        boolean isOver() {
            return own != generation;
        }

        /** Whether it can take another response, with at most this much still uncommitted. */
        boolean isReady(long bytesMax) {
            return !busy && uncommittedBytes <= bytesMax;
        }

        long offset() {
            return Math.max(tail.end(), sourceStart);
        }

        void fail(Throwable failure) {
            guard(own, CompletableFuture.failedFuture(failure));
        }

        /** {@code askedAtMs} is the wall-clock time of the request. */
        void take(Source.Fetched fetched, long askedAtMs) {
            if (isOver() || (fetched.error() == ErrorCode.NONE && fetched.highWatermark() < 0)) {
                return;
            }
            busy = true;
            Runnable release = link.hold(fetched.batches().remaining());
            guard(
                    own,
                    LoopFutures.attempt(() -> copy(fetched, askedAtMs))
                            .whenComplete((nothing, failure) -> release.run())
                            .thenRun(() -> busy = false));
        }

        private CompletableFuture<Void> copy(Source.Fetched fetched, long askedAtMs) {
            List<RecordBatch> batches = SourceBatches.of(fetched);
            if (stored.getMaySkip()) {
                // The consent is used up before the append, so that it cannot cover a later change of the source.
                maySkip = true;
                return note(stored.toBuilder().setMaySkip(false))
                        .thenCompose(nothing -> isOver() ? LoopFutures.done() : copy(fetched, askedAtMs));
            }
            boolean allDeleted =
                    batches.isEmpty() && sourceStart > tail.end() && sourceStart >= fetched.highWatermark();
            if (tail.end() > 0 && sourceStart > tail.end() && (allDeleted || !batches.isEmpty())) {
                onMissingRecords();
            }
            if (batches.isEmpty()) {
                append(allDeleted ? tail.skipTo(sourceStart) : List.of());
                return onTaken(fetched, askedAtMs);
            }
            requireCopyable(batches);
            if (cluster.image().level().number() < FeatureLevel.CHECKED_APPENDS) {
                // Stamps would reach the producer snapshots, which an older release could then not read.
                batches.stream().filter(MessageIds::isStamped).forEach(MessageIds::removeStamp);
            }
            boolean mayLackMarkers = sourceStart <= tail.end()
                    && !tail.open().isEmpty()
                    && SourceBatches.lackBatches(batches, tail.end());
            return noteEpoch(batches, askedAtMs)
                    .thenCompose(nothing -> mayLackMarkers
                            ? verification.doomed(tail, fetched.start())
                            : CompletableFuture.<Set<Long>>completedFuture(new HashSet<>()))
                    .thenCompose(doomed -> {
                        if (isOver()) {
                            return LoopFutures.done();
                        }

                        append(tail.add(batches, sourceStart, doomed));
                        return onTaken(fetched, askedAtMs);
                    });
        }

        /** Without topic IDs, retention cannot be told from a recreated topic. */
        private void onMissingRecords() {
            String missing = "offsets " + tail.end() + " to " + (sourceStart - 1);
            if (sourceTopicId().isEmpty() && !maySkip) {
                throw new Stop("the source no longer has " + missing
                        + ", which were not copied; if its topic was recreated, delete the copy to mirror it again;"
                        + " if retention deleted them, resume with " + LinkChanges.SKIP_FLAG);
            }
            link.onMissed(sourceStart - tail.end());
            LOG.warn(
                    "The source of link '{}' has deleted {} of {} before they were copied.",
                    link.name(),
                    missing,
                    name);
        }

        private void requireCopyable(List<RecordBatch> batches) {
            for (RecordBatch batch : batches) {
                if (batch.sizeInBytes() > cluster.batchBytesMax()) {
                    throw new Stop("the batch at offset " + batch.baseOffset() + " has " + batch.sizeInBytes()
                            + " bytes, and this broker's heap allows " + cluster.batchBytesMax()
                            + "; give the brokers a larger heap, then resume");
                }
            }
            long retentionMs = tombstoneRetentionMs();
            boolean hasRecords = tail.end() > Math.max(start, sourceStart);
            if (hasRecords
                    && completeAtMs > 0
                    && cluster.loop().clock().wallMs() - completeAtMs > retentionMs
                    && SourceBatches.lackRecords(batches, tail.end())) {
                throw new Stop(
                        "the copy has been behind for longer than delete.retention.ms=" + retentionMs
                                + ", so it may have missed tombstones; delete it to mirror the topic again, or resume with --keep-deleted-keys");
            }
            if (tail.end() == unverifiedEnd && !maySkip) {
                throw new Stop("the source has no topic IDs, and no record is left to compare at offset "
                        + (unverifiedEnd - 1)
                        + "; if its topic was recreated, delete the copy to mirror it again;"
                        + " if compaction or retention removed the record, resume with " + LinkChanges.SKIP_FLAG);
            }
        }

        /** Unlimited unless the topic is compacted. */
        private long tombstoneRetentionMs() {
            return link.tombstoneRetentionMs(id.topicId());
        }

        /** The metadata must know an epoch before the log has a batch of it. */
        private CompletableFuture<Void> noteEpoch(List<RecordBatch> batches, long askedAtMs) {
            int epoch = batches.get(batches.size() - 1).leaderEpoch();
            if (completeAtMs == 0) {
                completeAtMs = askedAtMs;
            }
            if (epoch < 0 || (stored.hasSourceEpoch() && epoch <= stored.getSourceEpoch())) {
                return LoopFutures.done();
            }
            long first = batches.stream()
                    .filter(batch -> batch.leaderEpoch() == epoch)
                    .findFirst()
                    .orElseThrow()
                    .baseOffset();
            return note(stored.toBuilder()
                    .setSourceEpoch(epoch)
                    .setSourceEpochOffset(Math.max(first, tail.end()))
                    .setCompleteAtMs(completeAtMs));
        }

        private void append(List<CopyTail.Chunk> chunks) {
            for (CopyTail.Chunk chunk : chunks) {
                int bytes = chunk.batches().remaining();
                Runnable release = link.hold(bytes);
                uncommittedBytes += bytes;
                logEnd = chunk.end();
                maySkip = false;
                guard(
                        own,
                        cluster.onLoop(cluster.node().logs().append(id, leaderEpoch, chunk.batches()))
                                .whenComplete((nothing, failure) -> {
                                    uncommittedBytes -= bytes;
                                    release.run();
                                })
                                .thenRun(() -> {
                                    committed = Math.max(committed, chunk.end());
                                    failures = 0;
                                    link.onCopied(bytes);
                                    onProgress();
                                }));
            }
        }

        private CompletableFuture<Void> onTaken(Source.Fetched fetched, long askedAtMs) {
            problem = "";
            heardAtMs = cluster.nowMs();
            sourceEnd = Math.max(fetched.highWatermark(), tail.end());
            sourceStart = Math.max(sourceStart, fetched.start());
            if (awaitedEnd < 0) {
                awaitedEnd = sourceEnd;
                awaitedSinceMs = cluster.nowMs();
            }
            onProgress();
            if (tail.end() < fetched.highWatermark()) {
                return LoopFutures.done();
            }
            completeAtMs = askedAtMs;
            if (committed >= sourceEnd) {
                failures = 0;
            }
            boolean due = stored.getCompleteAtMs() == LinkChanges.GAPS_ACCEPTED
                    || (tail.end() > 0
                            && askedAtMs - stored.getCompleteAtMs()
                                    > Math.max(COMPLETION_NOTE_MIN_MS, tombstoneRetentionMs() / 4));
            return due ? note(stored.toBuilder().setCompleteAtMs(askedAtMs)) : LoopFutures.done();
        }

        private void onProgress() {
            if (awaitedEnd >= 0 && committed >= awaitedEnd) {
                caughtUpAtMs = awaitedSinceMs;
                awaitedEnd = -1;
            }
            if (!advancing && Math.min(sourceStart, committed) > start) {
                advancing = true;
                guard(
                        own,
                        cluster.onLoop(cluster.node().logs().advanceStart(id, leaderEpoch, sourceStart))
                                .thenAccept(offset -> {
                                    start = offset;
                                    advancing = false;
                                }));
            }
        }
    }
}
