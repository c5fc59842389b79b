package io.lograft.features.tiering.partition;

import io.lograft.base.Backoff;
import io.lograft.base.EventLoop;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.TieredLog;
import io.lograft.dataplane.log.Tiering;
import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import io.lograft.proto.tier.v1.SpanningTransaction;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a leader does for tiered storage in one leader epoch: claims the manifest, uploads, applies retention and deletes. One step runs at a time,
 * and after any failure the manifest is claimed again. Owned by the partition's loop.
 */
final class TierLeader {
    private static final Backoff RETRY_TICKS = new Backoff(1, 8);
    private static final long REWRITE_MS_MIN = 24 * 3_600_000L;
    private static final long NOTHING_PENDING = Long.MAX_VALUE;

    private final PartitionObjects objects;
    private final ReplicaLog log;
    private final TieredLog tiered;
    private final RemoteReads reads;
    private final TopicPartition name;
    private final int leaderEpoch;
    private final BooleanSupplier ready;
    private final Predicate<SpanningTransaction> endIfForgotten;
    private final EventLoop loop;
    private final RemoteSettings settings;
    private final RemoteRetention retention;
    private final Sweep sweep;
    private final Scrub scrub;
    private LogConfig config;
    private volatile boolean closed;

    /** The last one that was claimed, and its version while the claim holds. */
    private Manifest manifest = Manifest.getDefaultInstance();

    private @Nullable String version;
    private boolean agrees;

    /** Whether a later leader has claimed the manifest, so that this one's copy must never replace a lost one. */
    private boolean superseded;

    /** What a rebuild has stored so far, so that one failed request does not make it start again. */
    private @Nullable Manifest rebuilt;

    private boolean transactionsEnded;
    private boolean nothingToDelete;
    private boolean running;
    private long retryAtMs = Long.MIN_VALUE;
    private int failures;
    private String problem = "";

    /** Whether the problem is that the store has lost something. */
    private boolean unusable;

    /** Wall-clock times: since when records wait, and when the store last had all of them. */
    private long pendingSinceMs = NOTHING_PENDING;

    private long completeAtMs;

    /** {@code ready} says whether the high watermark includes all that earlier leaders committed. {@code endIfForgotten} returns false to be called again. */
    TierLeader(
            PartitionObjects objects,
            ReplicaLog log,
            RemoteReads reads,
            PartitionState state,
            BooleanSupplier ready,
            Predicate<SpanningTransaction> endIfForgotten) {
        this.objects = new PartitionObjects(objects.bucket().until(() -> closed), objects.id());
        this.log = log;
        this.tiered = log.tiered().orElseThrow();
        this.reads = reads;
        this.name = new TopicPartition(state.topic(), state.id().partition());
        this.leaderEpoch = state.leaderEpoch();
        this.config = state.config();
        this.ready = ready;
        this.endIfForgotten = endIfForgotten;
        this.loop = objects.bucket().loop();
        this.settings = objects.bucket().storage().settings();
        this.retention = new RemoteRetention(this.objects, log);
        this.sweep = new Sweep(this.objects);
        this.scrub = new Scrub(this.objects, log, () -> manifest);
    }

    void start() {
        reads.onFailedRead(scrub::suspect);
        loop.execute(this::tick);
    }

    void onConfig(LogConfig changed) {
        config = changed;
        nothingToDelete &= mode() == Tiering.Mode.DELETE;
        dropEvictedIfDisabled();
    }

    /** Whether the log may have been loaded from a backup whose manifest is not read yet. */
    boolean awaitsBackup() {
        return config.compact()
                && config.tiering().isEnabled()
                && manifest.getRevision() == 0
                && log.logStartOffset() < log.endOffset();
    }

    void close() {
        closed = true;
        objects.bucket().storage().statuses().remove(log.id());
    }

    private Tiering.Mode mode() {
        Tiering.Mode mode = config.tiering().mode();
        return mode == Tiering.Mode.OFF && log.hasEvicted() ? Tiering.Mode.KEEP : mode;
    }

    private void dropEvictedIfDisabled() {
        if (mode() == Tiering.Mode.DELETE) {
            log.advanceStartOffset(log.localLogStartOffset());
        }
        if (!config.tiering().isEnabled() && !log.hasEvicted()) {
            tiered.noteUploaded(0);
        }
    }

    private void tick() {
        if (closed) {
            return;
        }
        loop.schedule(settings.tickMs(), this::tick);
        dropEvictedIfDisabled();
        if (agrees && mode() != Tiering.Mode.OFF) {
            retention.applyWithoutPages(manifest, config);
            transactionsEnded =
                    transactionsEnded || manifest.getTransactionsList().stream().allMatch(endIfForgotten);
        }
        if (agrees && (mode() == Tiering.Mode.UPLOAD || mode() == Tiering.Mode.KEEP)) {
            scrub.tick(config.tiering());
            // Only a write of the manifest raises the limit again, because the one in memory may be outdated.
            if (scrub.keepFrom() < log.uploadedEndOffset()) {
                tiered.noteUploaded(scrub.keepFrom());
            }
        }
        if (mode() != Tiering.Mode.UPLOAD || !hasPending()) {
            pendingSinceMs = NOTHING_PENDING;
        } else if (pendingSinceMs == NOTHING_PENDING) {
            pendingSinceMs = wallMs();
        }
        report();
        run();
    }

    private boolean hasPending() {
        long uploaded = agrees ? manifest.getEndOffset() : log.uploadedEndOffset();
        return log.lastStableOffset(log.highWatermark()) > Math.max(uploaded, log.logStartOffset());
    }

    private void report() {
        Map<TopicIdPartition, PartitionStatus> statuses =
                objects.bucket().storage().statuses();
        if (mode() == Tiering.Mode.UPLOAD
                || mode() == Tiering.Mode.KEEP
                || (mode() == Tiering.Mode.DELETE && !problem.isEmpty())) {
            statuses.put(
                    log.id(),
                    new PartitionStatus(
                            log.id().topicId(),
                            name,
                            manifest.getEndOffset(),
                            completeAtMs,
                            retention.bytes(manifest),
                            pendingSinceMs,
                            Math.max(
                                    scrub.lostObjects(),
                                    (scrub.lacksManifest() || (unusable && !problem.isEmpty())) ? 1 : 0),
                            worstProblem()));
        } else {
            statuses.remove(log.id());
        }
    }

    private String worstProblem() {
        if (scrub.lostObjects() > 0 || scrub.lacksManifest()) {
            return scrub.problem();
        }
        if (config.compact() && log.hasEvicted()) {
            return "it is not compacted while it has evicted records; set cleanup.policy=delete";
        }
        return problem.isEmpty() ? scrub.problem() : problem;
    }

    private void run() {
        if (running
                || closed
                || nothingToDelete
                || mode() == Tiering.Mode.OFF
                || !ready.getAsBoolean()
                || loop.clock().monotonicMs() < retryAtMs) {
            return;
        }
        running = true;
        LoopFutures.finish(
                loop,
                LoopFutures.done().thenCompose(nothing -> version == null || scrub.lacksManifest() ? claim() : step()),
                more -> {
                    running = false;
                    problem = mode() == Tiering.Mode.DELETE ? "" : problem;
                    if (more) {
                        loop.execute(this::run);
                    }
                },
                why -> {
                    running = false;
                    version = null;
                    problem = String.valueOf(why.getMessage());
                    unusable = UnusableObject.caused(why);
                    retryAtMs = loop.clock().monotonicMs() + RETRY_TICKS.delayMs(++failures) * settings.tickMs();
                });
    }

    private CompletableFuture<Boolean> claim() {
        return objects.manifest().thenCompose(found -> {
            if (found.isEmpty() && mode() == Tiering.Mode.DELETE) {
                return objects.hasData().thenCompose(this::discardWithoutManifest);
            }
            if (found.isEmpty()) {
                // What an earlier leader has reported as uploaded is no longer safe to evict.
                tiered.noteUploaded(0);
            }
            superseded |= found.filter(stored -> stored.value().getLeaderEpoch() > leaderEpoch)
                    .isPresent();
            boolean mayRebuild = found.isEmpty()
                    && manifest.getExtentsCount() == 0
                    && mode() == Tiering.Mode.UPLOAD
                    && !log.hasEvicted();
            return objects.claim(found, leaderEpoch, superseded ? Manifest.getDefaultInstance() : manifest)
                    .exceptionallyCompose(failure -> mayRebuild && UnusableObject.caused(failure)
                            ? rebuild()
                            : CompletableFuture.failedFuture(failure))
                    .thenApply(claimed -> {
                        if (!claimed.value().getExtentsList().equals(manifest.getExtentsList())) {
                            retention.forget();
                        }
                        sweep.onClaim();
                        scrub.onClaim(claimed.value());
                        completeAtMs = Math.max(completeAtMs, claimed.value().getCoveredAtMs());
                        take(claimed);
                        if (hasPending() && completeAtMs > 0) {
                            // The records may have waited under an earlier leader.
                            pendingSinceMs = Math.min(
                                    pendingSinceMs, Math.max(completeAtMs, wallMs() - settings.uploadIntervalMs() / 2));
                        }
                        return true;
                    });
        });
    }

    /**
     * Replaces a lost manifest that nobody remembers. The new one makes orphans of the former objects, so it is written only when the whole
     * log is uploaded again, and not by a deposed leader, whose successor may still have the lost one.
     */
    private CompletableFuture<Bucket.Stored<Manifest>> rebuild() {
        problem = "the store has lost its manifest, and the leader is uploading the whole log again";
        unusable = true;
        // Replicas that have read the lost manifest accept only a higher revision, and no manifest is written once per
        // millisecond.
        Manifest.Builder draft = resumable()
                .orElseGet(() -> Manifests.emptied(Manifest.getDefaultInstance(), log.logStartOffset(), wallMs())
                        .setBegunAtMs(wallMs()))
                .setRevision(wallMs())
                .setLeaderEpoch(leaderEpoch)
                .setCompacted(config.compact());
        RemoteStorage storage = objects.bucket().storage();
        return LoopFutures.onLoopUnlessDone(loop, storage.leaderEpochs().current(log.id()))
                .thenCompose(current -> {
                    if (current != leaderEpoch) {
                        throw StoreFailures.notReady("the leadership has ended");
                    }
                    return LoopFutures.repeat(
                            loop,
                            () -> upload(draft).run(true).thenApply(reached -> {
                                rebuilt = draft.build();
                                return !reached;
                            }));
                })
                .thenCompose(uploaded -> objects.replace(draft, null))
                .thenApply(stored -> {
                    storage.onRepaired();
                    return stored;
                });
    }

    /** The part of a failed rebuild that is stored, if the log still continues it. */
    private Optional<Manifest.Builder> resumable() {
        return Optional.ofNullable(rebuilt)
                .filter(part ->
                        !part.getCompacted() && !config.compact() && part.getEndOffset() >= log.localLogStartOffset())
                .map(Manifest::toBuilder);
    }

    /** An empty manifest makes orphans of the objects. */
    private CompletableFuture<Boolean> discardWithoutManifest(boolean hasData) {
        boolean deletes = mode() == Tiering.Mode.DELETE;
        nothingToDelete = deletes && !hasData;
        return deletes && hasData
                ? objects.replace(Manifest.newBuilder(), null).thenApply(stored -> true)
                : CompletableFuture.completedFuture(false);
    }

    private void take(Bucket.Stored<Manifest> stored) {
        if (closed) {
            throw StoreFailures.notReady("the leadership has ended");
        }
        rebuilt = null;
        manifest = stored.value();
        version = stored.version();
        agrees = manifest.getExtentsCount() == 0 || Manifests.isPrefixOf(manifest, log);
        reads.onManifest(manifest);
        boolean serves = agrees && !manifest.getCompacted() && manifest.getExtentsCount() > 0;
        tiered.noteUploaded(
                serves && mode() != Tiering.Mode.DELETE && mode() != Tiering.Mode.OFF
                        ? Math.min(manifest.getEndOffset(), scrub.keepFrom())
                        : 0);
    }

    /** True if more is due. */
    private CompletableFuture<Boolean> step() {
        if (mode() == Tiering.Mode.DELETE) {
            return manifest.getExtentsCount() > 0 || manifest.getStartOffset() < log.logStartOffset()
                    ? commit(Manifests.emptied(manifest, log.logStartOffset(), wallMs()), true)
                            .thenApply(nothing -> true)
                    : sweep.step(manifest);
        }
        requireContinuity();
        Optional<Extent> lostPage = scrub.takePageToReplace();
        if (lostPage.isPresent()) {
            return replace(lostPage.get()).thenApply(nothing -> true);
        }
        // Retention may need a lost page of a backup that is about to be rewritten.
        return (manifest.getCompacted() && scrub.lostObjects() > 0
                        ? LoopFutures.done()
                        : retention.apply(manifest, config))
                .thenCompose(nothing -> closed ? CompletableFuture.completedFuture(false) : update())
                .thenCompose(more -> sweep.step(manifest).thenApply(moreToDelete -> {
                    problem = "";
                    failures = 0;
                    return more || moreToDelete;
                }));
    }

    /** The first write makes any later leader look for the orphans that a failure leaves. */
    private CompletableFuture<Void> replace(Extent lostPage) {
        sweep.searchAgainFrom(lostPage.getStartOffset(), manifest);
        return commit(Manifests.from(manifest, log.logStartOffset(), wallMs()), false)
                .thenCompose(nothing -> new PageRepair(objects, manifest, log, lostPage, this::upload).run())
                .thenCompose(
                        extents -> commit(manifest.toBuilder().clearExtents().addAllExtents(extents), false))
                .thenRun(() -> {
                    retention.forget();
                    scrub.onReplaced(lostPage);
                });
    }

    private Upload upload(Manifest.Builder draft) {
        return new Upload(objects, log, draft, config.maxMessageBytes(), () -> closed);
    }

    /** Overwriting the store could destroy the only copy of records. */
    private void requireContinuity() {
        long uploaded = Math.max(manifest.getEndOffset(), log.logStartOffset());
        if (log.hasEvicted() && (manifest.getExtentsCount() == 0 || uploaded < log.localLogStartOffset())) {
            throw StoreFailures.lost(
                    "the store lacks its offsets " + uploaded + " to " + (log.localLogStartOffset() - 1)
                            + "; bring back the store's objects, or delete its records below offset "
                            + log.localLogStartOffset());
        }
        if (!agrees) {
            throw StoreFailures.notReady(
                    "the store has another log than the leader up to offset " + manifest.getEndOffset()
                            + "; to replace it, set remote.storage.enable=false and remote.log.delete.on.disable=true, and later enable it again");
        }
    }

    private CompletableFuture<Boolean> update() {
        long nowMs = wallMs();
        if (log.endOffset() <= manifest.getEndOffset()) {
            completeAtMs = nowMs;
        }
        boolean uploads = mode() == Tiering.Mode.UPLOAD;
        boolean overdue = hasPending() && nowMs - pendingSinceMs >= settings.uploadIntervalMs() / 2;
        boolean due = uploads && (overdue || (hasPending() && hasFullObject()));
        boolean backup = config.compact() && !log.hasEvicted();
        boolean rewrites = uploads
                && manifest.getExtentsCount() > 0
                && (manifest.getCompacted() != backup || (backup && (scrub.lostObjects() > 0 || isStale(due, nowMs))));
        Manifest.Builder draft = rewrites
                ? Manifests.emptied(manifest, log.logStartOffset(), nowMs)
                : Manifests.from(manifest, log.logStartOffset(), nowMs);
        if (!due && !rewrites) {
            boolean changed = scrub.takeEndOfHold()
                    || draft.getStartOffset() != manifest.getStartOffset()
                    || sweep.sweptTo(manifest) != manifest.getSweptTo()
                    || !scrub.losses().equals(manifest.getLostList());
            return (changed ? commit(draft, false) : LoopFutures.done()).thenApply(nothing -> false);
        }
        if (rewrites) {
            tiered.noteUploaded(0);
        }
        if (draft.getExtentsCount() == 0) {
            draft.setCompacted(backup).setBegunAtMs(nowMs);
            retention.forget();
        }
        return upload(draft)
                .run(overdue || rewrites)
                .thenCompose(reached -> commit(draft, rewrites).thenApply(nothing -> {
                    if (reached) {
                        completeAtMs = manifest.getCoveredAtMs();
                        pendingSinceMs = hasPending() ? nowMs : NOTHING_PENDING;
                    }
                    return !reached;
                }));
    }

    /** Records behind an open transaction cannot be uploaded yet. */
    private boolean hasFullObject() {
        long stable = log.lastStableOffset(log.highWatermark());
        return tiered.bytesFrom(manifest.getEndOffset()) - tiered.bytesFrom(stable) >= settings.objectBytes();
    }

    /** Whether a backup may have missed a tombstone, or holds much or for long what compaction has removed. */
    private boolean isStale(boolean uploadIsDue, long nowMs) {
        long tombstoneMs = config.compaction().deleteRetentionMs();
        long remoteBytes = retention.bytes(manifest);
        long localBytes = log.size().bytes();
        return (uploadIsDue && nowMs - completeAtMs > tombstoneMs / 2)
                || remoteBytes > 2 * localBytes + settings.objectBytes()
                || (remoteBytes > localBytes
                        && nowMs - manifest.getBegunAtMs() > Math.max(REWRITE_MS_MIN, tombstoneMs));
    }

    private CompletableFuture<Void> commit(Manifest.Builder draft, boolean rewritten) {
        if (rewritten) {
            sweep.onRewrite();
        }
        draft.clearLost().addAllLost(rewritten ? List.of() : scrub.losses());
        draft.setSweptTo(rewritten ? 0 : sweep.sweptTo(manifest));
        return objects.replace(draft, Objects.requireNonNull(version)).thenAccept(stored -> {
            if (rewritten) {
                retention.forget();
                scrub.onRewrite();
            }
            take(stored);
        });
    }

    private long wallMs() {
        return loop.clock().wallMs();
    }
}
