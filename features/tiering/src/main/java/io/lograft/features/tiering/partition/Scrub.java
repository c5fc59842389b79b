package io.lograft.features.tiering.partition;

import io.lograft.base.EventLoop;
import io.lograft.base.LoopFutures;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.Tiering;
import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the objects of a partition that the store has lost, and repairs those that the local log still has. It passes over the manifest when
 * a leadership begins and then once per interval, beside the uploads, and looks at once where a read has failed. Owned by the partition's loop.
 */
@NullMarked
final class Scrub {
    private static final Logger LOG = LogManager.getLogger(Scrub.class);

    /** Of those that are only in the store, and as many of those that the local log has. */
    private static final int LOSSES_MAX = 100;

    private static final int TICKS_BETWEEN_ATTEMPTS = 8;
    private static final int LOCAL_PASSES = 4;
    private static final long NONE = -1;
    private static final long NO_TURN = Long.MAX_VALUE;

    /** Where a walk over the manifest continues, and when. */
    private static final class Pass {
        long offset;
        long dueMs = Long.MIN_VALUE;
    }

    /** Losses come in groups. After the first, nothing is evicted until a whole pass has checked the records that are still local. */
    private enum Hold {
        NONE,
        BEFORE_PASS,
        DURING_PASS,
        ENDED
    }

    private final PartitionObjects objects;
    private final ReplicaLog log;
    private final Supplier<Manifest> manifest;
    private final RemoteStorage storage;
    private final EventLoop loop;

    /** By the object's name, which sorts by offset. */
    private final TreeMap<String, Extent> losses = new TreeMap<>();

    /** The losses that a repair may help, and has not been tried for. */
    private final TreeSet<String> fresh = new TreeSet<>();

    private String problem = "";
    private boolean running;

    /** Counts the rewrites of the manifest, which outdate a step in progress. */
    private int generation;

    private final Pass all = new Pass();

    /** Over the objects whose records are still local, often enough to repair them before they are evicted. */
    private final Pass local = new Pass();

    private Pass last = all;
    private Hold hold = Hold.NONE;
    private long turnMs = NO_TURN;
    private boolean lacksManifest;
    private @Nullable Extent pageToReplace;
    private long suspectOffset = NONE;
    private String rechecked = "";
    private long recheckDueMs = Long.MIN_VALUE;
    private long notBeforeMs = Long.MIN_VALUE;

    /** {@code manifest} is the leader's latest. */
    Scrub(PartitionObjects objects, ReplicaLog log, Supplier<Manifest> manifest) {
        this.objects = objects;
        this.log = log;
        this.manifest = manifest;
        this.storage = objects.bucket().storage();
        this.loop = objects.bucket().loop();
    }

    /** A read of this offset has failed. */
    void suspect(long offset) {
        if (losses.values().stream()
                .map(ObjectName::rangeOf)
                .noneMatch(known -> known.startOffset() <= offset && offset < known.endOffset())) {
            suspectOffset = offset;
        }
    }

    /** The store has the manifest. It lists what an earlier leader has found. */
    void onClaim(Manifest claimed) {
        lacksManifest = false;
        claimed.getLostList().forEach(this::note);
    }

    /** For the manifest. */
    List<Extent> losses() {
        return List.copyOf(losses.values());
    }

    /** The manifest names none of its earlier objects any more. */
    void onRewrite() {
        generation++;
        losses.clear();
        problem = "";
        all.offset = 0;
        local.offset = 0;
    }

    /** A lost page whose records are all local. It is returned again only after the next check has missed it too. */
    Optional<Extent> takePageToReplace() {
        Optional<Extent> page = Optional.ofNullable(pageToReplace)
                .filter(lost -> losses.containsKey(lost.getObject()))
                .filter(lost -> !isDeleted(lost) && PageRepair.isPossible(lost, log));
        pageToReplace = null;
        return page;
    }

    /** The stored manifest no longer names this page. The next checks clear the losses that were replaced with it. */
    void onReplaced(Extent page) {
        generation++;
        onRepaired(page);
    }

    boolean lacksManifest() {
        return lacksManifest;
    }

    int lostObjects() {
        return losses.size();
    }

    /** Local records from this offset on may be the only copy. */
    long keepFrom() {
        if (lacksManifest || isHolding()) {
            return log.localLogStartOffset();
        }
        return losses.values().stream()
                .filter(this::isLocal)
                .map(ObjectName::rangeOf)
                .mapToLong(ObjectName::startOffset)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private boolean isHolding() {
        return hold == Hold.BEFORE_PASS || hold == Hold.DURING_PASS;
    }

    /** Whether {@link #keepFrom} has risen because a hold has ended. That is reported once. */
    boolean takeEndOfHold() {
        boolean ended = hold == Hold.ENDED;
        hold = ended ? Hold.NONE : hold;
        return ended;
    }

    /** Empty if nothing is known to be lost, and the last step has succeeded. */
    String problem() {
        if (lacksManifest) {
            return "the store has lost its manifest, and the leader has not written it again yet; do not restart that"
                    + " node, because the next leader cannot read evicted records without it";
        }
        if (losses.isEmpty()) {
            return problem;
        }
        ObjectName first = ObjectName.rangeOf(losses.firstEntry().getValue());
        return "the store has lost or damaged " + objects.key(losses.firstKey()) + ", with the offsets "
                + first.startOffset() + " to " + (first.endOffset() - 1)
                + (losses.size() > 1 ? ", and at least " + (losses.size() - 1) + " more objects" : "")
                + "; bring that back, or delete the partition's records below offset "
                + ObjectName.rangeOf(losses.lastEntry().getValue()).endOffset();
    }

    /** Starts a step if one is due. */
    void tick(Tiering tiering) {
        if (losses.values().removeIf(this::isDeleted)) {
            problem = "";
        }
        fresh.retainAll(losses.keySet());
        long nowMs = loop.clock().monotonicMs();
        if (manifest.get().getExtentsCount() == 0) {
            problem = "";
            return;
        }
        if (running || nowMs < notBeforeMs) {
            return;
        }
        if (hold == Hold.BEFORE_PASS) {
            hold = Hold.DURING_PASS;
            local.offset = 0;
            local.dueMs = Long.MIN_VALUE;
        }
        if (!fresh.isEmpty()) {
            Extent lost = Objects.requireNonNull(losses.get(fresh.pollFirst()));
            run(() -> verify(lost.getEndOffset() - 1));
        } else if (!losses.isEmpty() && nowMs >= recheckDueMs) {
            recheckDueMs = nowMs + TICKS_BETWEEN_ATTEMPTS * storage.settings().tickMs();
            Map.Entry<String, Extent> later = losses.higherEntry(rechecked);
            Map.Entry<String, Extent> next = later != null ? later : losses.firstEntry();
            rechecked = next.getKey();
            run(() -> verify(next.getValue().getEndOffset() - 1));
        } else if (suspectOffset != NONE) {
            run(() -> verify(suspectOffset).thenRun(() -> suspectOffset = NONE));
        } else if (hasTurn(nowMs)) {
            turnMs = NO_TURN;
            last = local.dueMs <= nowMs && (last.equals(all) || all.dueMs > nowMs) ? local : all;
            run(
                    last.equals(all)
                            ? () -> advance(all, 0, storage.settings().scrubIntervalMs())
                            : () -> advance(local, log.localLogStartOffset(), localIntervalMs(tiering)));
        }
    }

    /** The partitions of a node take turns, so that all of them together make one step per tick. */
    private boolean hasTurn(long nowMs) {
        if (turnMs == NO_TURN && nowMs >= Math.min(all.dueMs, local.dueMs)) {
            turnMs = storage.nextScrubTurn(nowMs);
        }
        return nowMs >= turnMs;
    }

    /** A limit in bytes does not say how long records stay. */
    private long localIntervalMs(Tiering tiering) {
        RemoteSettings settings = storage.settings();
        long byTime = tiering.localRetentionMs() < 0 ? Long.MAX_VALUE : tiering.localRetentionMs() / LOCAL_PASSES;
        long byBytes = tiering.localRetentionBytes() < 0 ? Long.MAX_VALUE : settings.uploadIntervalMs();
        return Math.min(
                settings.scrubIntervalMs(),
                Math.max(TICKS_BETWEEN_ATTEMPTS * settings.tickMs(), Math.min(byTime, byBytes)));
    }

    private void run(Supplier<CompletableFuture<Void>> step) {
        running = true;
        LoopFutures.finish(
                loop,
                LoopFutures.done().thenCompose(nothing -> step.get()),
                nothing -> {
                    running = false;
                    problem = "";
                },
                why -> {
                    running = false;
                    problem = "its objects cannot be checked: " + why.getMessage();
                    notBeforeMs = loop.clock().monotonicMs()
                            + TICKS_BETWEEN_ATTEMPTS * storage.settings().tickMs();
                });
    }

    private CompletableFuture<Void> advance(Pass pass, long fromOffset, long intervalMs) {
        int own = generation;
        Manifest inspected = manifest.get();
        long offset = Math.max(pass.offset, Math.max(fromOffset, inspected.getStartOffset()));
        return new Inspection(objects, inspected)
                .presence(offset, count -> Math.floorMod(storage.random(), count))
                .thenCompose(result -> {
                    if (own != generation) {
                        return LoopFutures.done();
                    }
                    for (Extent lost : result.lost()) {
                        if (!note(lost) && isLocal(lost)) {
                            pass.offset = lost.getStartOffset(); // It continues here once repairs have made room.
                            return LoopFutures.done();
                        }
                    }
                    pass.offset = result.endOffset();
                    if (pass.offset < inspected.getEndOffset()) {
                        return LoopFutures.done();
                    }
                    return objects.manifest().thenAccept(found -> {
                        lacksManifest = found.isEmpty();
                        if (pass.equals(local) && hold == Hold.DURING_PASS) {
                            hold = Hold.ENDED;
                        }
                        pass.offset = 0;
                        pass.dueMs = loop.clock().monotonicMs() + intervalMs;
                    });
                });
    }

    private CompletableFuture<Void> verify(long offset) {
        int own = generation;
        return new Inspection(objects, manifest.get()).block(offset).thenCompose(result -> {
            if (own != generation) {
                return LoopFutures.done();
            }
            if (result.lost().isEmpty()) {
                if (losses.values().removeIf(lost -> lost.getStartOffset() <= offset && offset < lost.getEndOffset())) {
                    recheckDueMs = Long.MIN_VALUE;
                }
                return LoopFutures.done();
            }
            note(result.lost().get(0));
            fresh.remove(result.lost().get(0).getObject());
            return repair(result.lost().get(0));
        });
    }

    /** A backup is rewritten as a whole instead, because compaction has changed the local batches. */
    private CompletableFuture<Void> repair(Extent lost) {
        if (manifest.get().getCompacted() || isDeleted(lost)) {
            return LoopFutures.done();
        }
        if (lost.getLevel() > 0) {
            // That changes the manifest, so it must run between the leader's uploads.
            pageToReplace = lost;
            return LoopFutures.done();
        }
        return new Repair(objects, manifest.get(), log, lost).run().thenAccept(repaired -> {
            if (repaired) {
                onRepaired(lost);
            }
        });
    }

    private void onRepaired(Extent lost) {
        losses.remove(lost.getObject());
        recheckDueMs = Long.MIN_VALUE;
        storage.onRepaired();
        LOG.warn("{} is uploaded again from the local log.", objects.key(lost.getObject()));
    }

    /** False if there is no room for it. */
    private boolean note(Extent lost) {
        if (isDeleted(lost) || losses.containsKey(lost.getObject())) {
            return true;
        }
        boolean repairable = isLocal(lost);
        if (losses.values().stream()
                        .filter(known -> isLocal(known) == repairable)
                        .count()
                >= LOSSES_MAX) {
            return false;
        }
        losses.put(lost.getObject(), lost);
        hold = isHolding() ? hold : Hold.BEFORE_PASS;
        if (repairable) {
            fresh.add(lost.getObject());
        }
        LOG.error("Tiered storage has lost or damaged {}.", objects.key(lost.getObject()));
        return true;
    }

    private boolean isLocal(Extent extent) {
        return ObjectName.rangeOf(extent).endOffset() > log.localLogStartOffset();
    }

    /** Retention may also have deleted it while it was inspected. */
    private boolean isDeleted(Extent extent) {
        return extent.getEndOffset()
                <= Math.max(log.logStartOffset(), manifest.get().getStartOffset());
    }
}
