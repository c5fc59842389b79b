package io.lograft.dataplane.tier;

import io.lograft.base.EventLoop;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the objects of a partition that the store has lost, and repairs those that the local log still has. It passes over the manifest when
 * a leadership begins and then once per interval, beside the uploads, and looks at once where a read has failed. Owned by the partition's loop.
 */
@NullMarked
final class Scrub {
    private static final Logger LOG = LogManager.getLogger(Scrub.class);
    private static final int LOSSES_MAX = 100;
    private static final int TICKS_BETWEEN_ATTEMPTS = 8;
    private static final long NONE = -1;

    private final PartitionObjects objects;
    private final ReplicaLog log;
    private final Supplier<Manifest> manifest;
    private final RemoteStorage storage;
    private final EventLoop loop;

    /** By the object's name, which sorts by offset. */
    private final TreeMap<String, Extent> losses = new TreeMap<>();

    private String problem = "";
    private boolean running;

    /** Counts the rewrites of the manifest, which outdate a step in progress. */
    private int generation;

    private long passOffset;
    private long passDueMs = Long.MIN_VALUE;
    private boolean hasTurn;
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

    /** The manifest names none of its earlier objects any more. */
    void onRewrite() {
        generation++;
        losses.clear();
        passOffset = 0;
    }

    /** At most {@value #LOSSES_MAX}. */
    int lostObjects() {
        return losses.size();
    }

    /** Local records from this offset on may be the only copy. */
    long keepFrom() {
        return losses.values().stream()
                .map(ObjectName::rangeOf)
                .filter(range -> range.endOffset() > log.localStartOffset())
                .mapToLong(ObjectName::startOffset)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Empty if nothing is known to be lost, and the last step has succeeded. */
    String problem() {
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
    void tick() {
        losses.values().removeIf(this::isDeleted);
        long nowMs = loop.clock().monotonicMs();
        if (manifest.get().getExtentsCount() == 0) {
            problem = "";
            return;
        }
        if (running || nowMs < notBeforeMs) {
            return;
        }
        if (!losses.isEmpty() && nowMs >= recheckDueMs) {
            recheckDueMs = nowMs + TICKS_BETWEEN_ATTEMPTS * storage.settings().tickMs();
            Map.Entry<String, Extent> later = losses.higherEntry(rechecked);
            Map.Entry<String, Extent> next = later != null ? later : losses.firstEntry();
            rechecked = next.getKey();
            run(() -> verify(next.getValue().getEndOffset() - 1));
        } else if (suspectOffset != NONE) {
            run(() -> verify(suspectOffset).thenRun(() -> suspectOffset = NONE));
        } else if (isPassDue(nowMs)) {
            run(this::continuePass);
        }
    }

    /** The partitions of a node take turns, so that all of them together make one step per tick. */
    private boolean isPassDue(long nowMs) {
        if (!hasTurn && nowMs >= passDueMs) {
            hasTurn = true;
            passDueMs = storage.nextScrubTurn(nowMs);
        }
        return hasTurn && nowMs >= passDueMs;
    }

    private void run(Supplier<CompletableFuture<Void>> step) {
        running = true;
        Async.finish(
                loop,
                Async.done().thenCompose(nothing -> step.get()),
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

    private CompletableFuture<Void> continuePass() {
        int own = generation;
        Manifest inspected = manifest.get();
        return new Inspection(objects, inspected)
                .presence(
                        Math.max(passOffset, inspected.getStartOffset()),
                        count -> Math.floorMod(storage.random(), count))
                .thenAccept(result -> {
                    if (own != generation) {
                        return;
                    }
                    boolean complete = result.endOffset() >= inspected.getEndOffset();
                    passOffset = complete ? 0 : result.endOffset();
                    passDueMs = loop.clock().monotonicMs()
                            + (complete ? storage.settings().scrubIntervalMs() : 0);
                    hasTurn = false;
                    note(result.lost());
                });
    }

    private CompletableFuture<Void> verify(long offset) {
        int own = generation;
        return new Inspection(objects, manifest.get()).block(offset).thenCompose(result -> {
            if (own != generation) {
                return Async.done();
            }
            if (result.lost().isEmpty()) {
                losses.values().removeIf(lost -> lost.getStartOffset() <= offset && offset < lost.getEndOffset());
                return Async.done();
            }
            note(result.lost());
            return repair(result.lost().get(0));
        });
    }

    /** A backup is rewritten as a whole instead, because compaction has changed the local batches. */
    private CompletableFuture<Void> repair(Extent lost) {
        if (lost.getLevel() > 0 || manifest.get().getCompacted() || isDeleted(lost)) {
            return Async.done();
        }
        return new Repair(objects, manifest.get(), log, lost).run().thenAccept(repaired -> {
            if (repaired) {
                losses.remove(lost.getObject());
                recheckDueMs = Long.MIN_VALUE;
                storage.onRepaired();
                LOG.warn("{} is uploaded again from the local log.", objects.key(lost.getObject()));
            }
        });
    }

    private void note(List<Extent> found) {
        for (Extent lost : found) {
            if (!isDeleted(lost) && losses.size() < LOSSES_MAX && losses.putIfAbsent(lost.getObject(), lost) == null) {
                recheckDueMs = Long.MIN_VALUE;
                LOG.error("Tiered storage has lost or damaged {}.", objects.key(lost.getObject()));
            }
        }
    }

    /** Retention may also have deleted it while it was inspected. */
    private boolean isDeleted(Extent extent) {
        return extent.getEndOffset()
                <= Math.max(log.startOffset(), manifest.get().getStartOffset());
    }
}
