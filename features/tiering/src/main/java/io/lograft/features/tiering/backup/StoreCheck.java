package io.lograft.features.tiering.backup;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.features.tiering.partition.Bucket;
import io.lograft.features.tiering.partition.UnusableObject;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.op.TierConfigs;
import io.lograft.proto.tier.v1.MetadataBackup;
import io.lograft.proto.tier.v1.StoreMarker;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Checks that a broker's store is its cluster's, and that it allows and enforces what tiered storage needs. */
record StoreCheck(TierCluster cluster) {
    static final String MARKER = "cluster";

    /** Returns the store's ID. */
    CompletableFuture<String> run() {
        Bucket bucket = cluster.node().storage().uncheckedBucket(cluster.loop());
        return bucket.read(MARKER, StoreMarker.parser())
                .thenCompose(found -> {
                    ClusterImage image = cluster.image();
                    Optional<StoreMarker> marker = found.map(Bucket.Stored::value);
                    if (marker.isPresent() && !marker.get().getClusterId().equals(image.clusterId())) {
                        throw refused(
                                "it belongs to the cluster " + marker.get().getClusterId()
                                        + "; give this cluster a new prefix, and to get the old data run `lograft restore --from "
                                        + cluster.node().url() + "`");
                    }
                    if (marker.isEmpty() && !TierConfigs.storeId(image).isEmpty() && TierConfigs.isUsed(image)) {
                        throw refused(
                                "it is not the store of the cluster's tiered topics; give all brokers the same URL, which for a directory needs a shared mount");
                    }
                    return requireNotBehind(bucket)
                            .thenCompose(current -> probe(bucket))
                            .thenCompose(passed -> marker.map(CompletableFuture::completedFuture)
                                    .orElseGet(() -> mark(bucket, image)));
                })
                .thenApply(StoreMarker::getStoreId);
    }

    /** Its backups would replace newer ones, and it would take newer topics for deleted ones. */
    CompletableFuture<Void> requireNotBehind(Bucket bucket) {
        return storedGeneration(bucket).thenCompose(stored -> {
            return stored <= TierConfigs.generation(cluster.image())
                    ? LoopFutures.done()
                    : cluster.currentImage().thenAccept(image -> {
                        if (stored > TierConfigs.generation(image)) {
                            throw refused(
                                    "its backup is newer than the cluster's metadata, as after a start from older disks; restore it into a new cluster, or to discard it and the topics that only it has, delete the object '"
                                            + Backups.METADATA + "'");
                        }
                    });
        });
    }

    private static CompletableFuture<Long> storedGeneration(Bucket bucket) {
        return bucket.read(Backups.METADATA, MetadataBackup.parser())
                .thenApply(found ->
                        found.map(stored -> stored.value().getGeneration()).orElse(0L))
                .exceptionally(failure -> {
                    LograftException why = LoopFutures.expected(failure);
                    throw UnusableObject.caused(why)
                            ? refused(
                                    why.getMessage()
                                            + "; if it is damaged, and the cluster was not started from older disks, delete that object")
                            : why;
                });
    }

    /** The ID of the cluster that has the prefix now; empty if the marker is lost or damaged. */
    CompletableFuture<Optional<String>> owner() {
        return cluster.bucket()
                .readIfUsable(MARKER, StoreMarker.parser())
                .thenApply(found -> found.map(StoreMarker::getClusterId));
    }

    CompletableFuture<Boolean> hasMetadata() {
        return cluster.bucket()
                .readIfUsable(Backups.METADATA, MetadataBackup.parser())
                .thenApply(Optional::isPresent);
    }

    /** Writes a lost marker again, unless the store has one by then. */
    CompletableFuture<Void> markAgain(String storeId) {
        StoreMarker marker = StoreMarker.newBuilder()
                .setClusterId(cluster.image().clusterId())
                .setStoreId(storeId)
                .build();
        return cluster.bucket().replace(MARKER, marker, null).thenRun(() -> {});
    }

    private CompletableFuture<StoreMarker> mark(Bucket bucket, ClusterImage image) {
        StoreMarker marker = randomMarker().setClusterId(image.clusterId()).build();
        return bucket.replace(MARKER, marker, null)
                .thenCompose(written -> bucket.read(MARKER, StoreMarker.parser()))
                .thenApply(found -> found.map(Bucket.Stored::value)
                        .filter(stored -> stored.getClusterId().equals(image.clusterId()))
                        .orElseThrow(
                                () -> refused("another cluster has just taken it; give this cluster a new prefix")));
    }

    private StoreMarker.Builder randomMarker() {
        return StoreMarker.newBuilder()
                .setStoreId(HexFormat.of().toHexDigits(cluster.node().storage().random()));
    }

    /** Some stores accept a condition and ignore it, which would let two leaders overwrite each other. */
    private CompletableFuture<Void> probe(Bucket bucket) {
        String key = "probes/" + cluster.brokerId();
        return bucket.delete(key)
                .thenCompose(deleted -> write(bucket, key, null, true))
                .thenCompose(first -> write(bucket, key, null, false)
                        .thenCompose(refused -> write(bucket, key, first.orElseThrow(), true))
                        .thenCompose(second -> write(bucket, key, first.orElseThrow(), false)))
                .thenCompose(refused -> bucket.list("probes/", "", 1))
                .thenCompose(listed -> bucket.delete(key));
    }

    private CompletableFuture<Optional<String>> write(
            Bucket bucket, String key, @Nullable String version, boolean mustSucceed) {
        return bucket.replace(key, randomMarker().build(), version).thenApply(written -> {
            if (written.isPresent() != mustSucceed) {
                throw refused("it " + (mustSucceed ? "refused a valid" : "ignored the") + " condition "
                        + (version == null ? "If-None-Match" : "If-Match")
                        + "; use a store that supports conditional writes");
            }
            return written;
        });
    }

    private static LograftException refused(String message) {
        return new LograftException(ErrorCode.INVALID_CONFIG, message);
    }
}
