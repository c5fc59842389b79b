package io.lograft.dataplane.tier;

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
        return objects.bucket().list(objects.key(""), "", NAMES_MAX).thenCompose(names -> {
            List<String> below =
                    names.stream().filter(name -> name.compareTo(end) < 0).toList();
            return deleteUnnamed(manifest, below).thenApply(deleted -> {
                boolean more = deleted > 0 && below.size() == names.size();
                if (!more) {
                    deletedBelow = manifest.getStartOffset();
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

    /** Returns how many were deleted. */
    private CompletableFuture<Integer> deleteUnnamed(Manifest manifest, List<String> names) {
        List<CompletableFuture<Boolean>> deletions = names.stream()
                .map(name -> isNeeded(manifest, name)
                        .thenCompose(needed -> needed
                                ? CompletableFuture.completedFuture(false)
                                : objects.bucket().delete(objects.key(name)).thenApply(nothing -> true)))
                .toList();
        return Async.all(deletions).thenApply(nothing ->
                (int) deletions.stream().filter(CompletableFuture::join).count());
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
