package io.lograft.features.tiering.partition;

import io.lograft.base.LoopFutures;
import io.lograft.proto.tier.v1.Manifest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Deletes the objects of a partition that its manifest does not name: expired ones, and orphans of failed uploads. Runs between the uploads of one
 * leader, after its claim, when no object of its epoch or an earlier one can be added to the manifest any more. Owned by the partition's loop.
 */
final class Sweep {
    private static final int NAMES_MAX = 200;
    private static final int TICKS_BETWEEN_DELETIONS = 10;
    private static final long NEVER = Long.MAX_VALUE;

    private final PartitionObjects objects;
    private final RemoteSettings settings;
    private long deletedBelow;
    private long nextDeletionMs = Long.MIN_VALUE;

    /** The last name that the running deletion has seen, since a listing may still have deleted ones, and the manifest's start when it began. */
    private String expiredAfter = "";

    private long expiringBelow;

    /** When orphans are looked for next, and when the last one that is known of may have appeared. */
    private long orphansDueMs = NEVER;

    private long settledAtMs;

    /** The last name that the running search for orphans has seen, and the manifest's end when it began. */
    private String after = "";

    private long searchEnd;
    private boolean searchIsFinal;
    private long sweptTo = -1;

    Sweep(PartitionObjects objects) {
        this.objects = objects;
        this.settings = objects.bucket().storage().settings();
    }

    private long nowMs() {
        return objects.bucket().loop().clock().monotonicMs();
    }

    /** Orphans come only from failures and from earlier leaders, and a claim follows both. */
    void onClaim() {
        settledAtMs = nowMs() + settings.settleMs();
        orphansDueMs = Math.min(orphansDueMs, settledAtMs);
        searchIsFinal = false;
    }

    /** The manifest names none of its earlier objects any more. */
    void onRewrite() {
        orphansDueMs = nowMs();
        after = "";
        sweptTo = -1;
    }

    /** Objects that begin at this offset or later are about to be replaced. */
    void searchAgainFrom(long offset, Manifest manifest) {
        sweptTo = Math.min(offset, sweptTo(manifest));
        after = "";
        onClaim();
    }

    /** For the next revision of the manifest. */
    long sweptTo(Manifest manifest) {
        return sweptTo < 0 ? manifest.getSweptTo() : sweptTo;
    }

    /** Does a bounded part of what is due; true if more is. */
    CompletableFuture<Boolean> step(Manifest manifest) {
        if (manifest.getStartOffset() != deletedBelow && nowMs() >= nextDeletionMs) {
            return deleteExpired(manifest);
        }
        return nowMs() >= orphansDueMs ? deleteOrphans(manifest) : CompletableFuture.completedFuture(false);
    }

    private CompletableFuture<Boolean> deleteExpired(Manifest manifest) {
        String end = ObjectName.before(manifest.getStartOffset());
        if (expiredAfter.isEmpty()) {
            expiringBelow = manifest.getStartOffset();
        }
        return objects.bucket().list(objects.key(""), expiredAfter, NAMES_MAX).thenCompose(names -> {
            List<String> below =
                    names.stream().filter(name -> name.compareTo(end) < 0).toList();
            return deleteUnnamed(manifest, below).thenApply(deleted -> {
                boolean more = !names.isEmpty() && below.size() == names.size();
                expiredAfter = more ? names.get(names.size() - 1) : "";
                if (!more) {
                    deletedBelow = expiringBelow;
                    nextDeletionMs = nowMs() + TICKS_BETWEEN_DELETIONS * settings.tickMs();
                }
                return more;
            });
        });
    }

    private CompletableFuture<Boolean> deleteOrphans(Manifest manifest) {
        if (after.isEmpty()) {
            // A failed rewrite of a backup leaves orphans at any offset.
            after = ObjectName.before(manifest.getCompacted() ? 0 : sweptTo(manifest));
            searchEnd = manifest.getEndOffset();
            searchIsFinal = nowMs() >= settledAtMs;
        }
        return objects.bucket()
                .list(objects.key(""), after, NAMES_MAX)
                .thenCompose(names -> deleteUnnamed(manifest, names).thenApply(deleted -> {
                    after = names.isEmpty() ? "" : names.get(names.size() - 1);
                    if (names.isEmpty()) {
                        orphansDueMs = searchIsFinal ? NEVER : settledAtMs;
                        sweptTo = searchIsFinal ? searchEnd : sweptTo;
                        // An orphan may also have appeared among the expired objects.
                        deletedBelow = 0;
                    }
                    return !names.isEmpty();
                }));
    }

    private CompletableFuture<Void> deleteUnnamed(Manifest manifest, List<String> names) {
        return LoopFutures.allDone(names.stream()
                .map(name -> isNeeded(manifest, name)
                        .thenCompose(needed ->
                                needed ? LoopFutures.done() : objects.bucket().delete(objects.key(name))))
                .toList());
    }

    private CompletableFuture<Boolean> isNeeded(Manifest manifest, String name) {
        Optional<ObjectName> own =
                ObjectName.parse(name).filter(object -> object.leaderEpoch() <= manifest.getLeaderEpoch());
        if (own.isEmpty() || own.get().endOffset() <= manifest.getStartOffset()) {
            return CompletableFuture.completedFuture(own.isEmpty());
        }
        return objects.path(manifest.getExtentsList(), Math.max(own.get().startOffset(), manifest.getStartOffset()))
                .thenApply(path ->
                        path.stream().anyMatch(extent -> extent.getObject().equals(name)));
    }
}
