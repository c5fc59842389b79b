package io.lograft.features.tiering.backup;

import io.lograft.base.LoopFutures;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Messages;
import io.lograft.features.tiering.partition.Bucket;
import io.lograft.features.tiering.partition.PartitionObjects;
import io.lograft.features.tiering.partition.PartitionStatus;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.op.MetadataBackups;
import io.lograft.metadata.op.TierConfigs;
import io.lograft.proto.internal.v1.TierChange;
import io.lograft.proto.tier.v1.CoverageBackup;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Saves the metadata and the partitions' coverage, and deletes the objects of deleted topics. Owned by its cluster's loop. */
final class Backups {
    static final String METADATA = "metadata";

    static final String COVERAGE = "coverage/";

    private final TierCluster cluster;

    private ClusterImage saved = ClusterImage.EMPTY;
    private boolean deleting;
    private String deletionProblem = "";

    Backups(TierCluster cluster) {
        this.cluster = cluster;
    }

    /** Whether the metadata has changed since this broker's last backup of it. */
    boolean isStale() {
        return savesMetadata(cluster.image()) && MetadataBackups.differ(saved, cluster.image());
    }

    private boolean savesMetadata(ClusterImage image) {
        return image.brokers().stream()
                .filter(broker -> !broker.fenced() && TierConfigs.hasStore(image, broker.id()))
                .limit(1)
                .anyMatch(broker -> broker.id() == cluster.brokerId());
    }

    CompletableFuture<Void> run() {
        if (!savesMetadata(cluster.image())) {
            deletionProblem = "";
        }

        return LoopFutures.allDone(
                List.of(savesMetadata(cluster.image()) ? saveMetadata() : LoopFutures.done(), saveCoverage()));
    }

    /** A folder that was listed before the metadata was read, and has no topic in it, belongs to a deleted one. */
    private CompletableFuture<Void> saveMetadata() {
        Bucket bucket = cluster.bucket();
        Set<String> folders = new TreeSet<>();
        return bucket.forEach(PartitionObjects.TOPICS, names -> {
                    folders.addAll(names);
                    return LoopFutures.done();
                })
                // The metadata can also be restored while this broker runs.
                .thenCompose(listed -> new StoreCheck(cluster).requireNotBehind(bucket))
                .thenCompose(checked -> raiseGeneration())
                .thenCompose(raised -> cluster.currentImage())
                .thenCompose(image -> bucket.write(
                                METADATA,
                                MetadataBackups.of(image, cluster.loop().clock().wallMs()))
                        .thenRun(() -> {
                            saved = image;
                            image.topics().forEach(topic -> folders.remove(PartitionObjects.folderOf(topic.id())));
                            if (!TierConfigs.isRestoring(image) && !deleting) {
                                deleteTopics(folders);
                            }
                        }));
    }

    /** A cluster that is started from older disks then finds a backup that is ahead of its metadata, and leaves the store alone. */
    private CompletableFuture<Void> raiseGeneration() {
        return cluster.change(TierChange.newBuilder().setRaiseGeneration(true));
    }

    /** Takes as long as it takes, beside later backups. The next one after a failure starts it again. */
    private void deleteTopics(Set<String> folders) {
        deleting = true;
        List<String> problems = new ArrayList<>();
        LoopFutures.detach(
                cluster.loop(),
                LoopFutures.each(
                                folders.stream()
                                        .filter(name -> name.matches("\\p{XDigit}{32}/"))
                                        .toList(),
                                1,
                                topic -> LoopFutures.reporting(problems::add, () -> {
                                    String folder = PartitionObjects.TOPICS + topic;
                                    return cluster.bucket()
                                            .forEach(
                                                    folder,
                                                    partitions -> LoopFutures.each(
                                                            partitions,
                                                            4,
                                                            partition -> deletePartition(folder + partition)));
                                }))
                        .thenRun(() -> {
                            deleting = false;
                            deletionProblem = problems.isEmpty()
                                    ? ""
                                    : "the objects of " + problems.size() + " deleted topics remain: "
                                            + problems.get(0);
                        }));
    }

    /** Empty unless the last deletion of topics failed. */
    String deletionProblem() {
        return deletionProblem;
    }

    private CompletableFuture<Void> deletePartition(String folder) {
        Bucket bucket = cluster.bucket();
        String data = folder + PartitionObjects.DATA;
        return bucket.delete(folder + PartitionObjects.MANIFEST)
                .thenCompose(deleted ->
                        bucket.forEach(data, names -> LoopFutures.each(names, 2, name -> bucket.delete(data + name))));
    }

    /** Only a partition that this broker still leads can have had no later records. */
    private CompletableFuture<Void> saveCoverage() {
        List<PartitionStatus> partitions = cluster.node().storage().partitions();
        return partitions.isEmpty()
                ? LoopFutures.done()
                : cluster.currentImage().thenCompose(image -> {
                    CoverageBackup.Builder coverage = CoverageBackup.newBuilder();
                    for (PartitionStatus status : partitions) {
                        PartitionImage partition = image.partition(new TopicIdPartition(
                                status.topicId(), status.partition().partition()));
                        if (partition != null && partition.leader() == cluster.brokerId()) {
                            coverage.addPartitionsBuilder()
                                    .setTopicId(Messages.bytes(status.topicId()))
                                    .setPartition(status.partition().partition())
                                    .setEndOffset(status.uploadedEnd())
                                    .setCoveredAtMs(status.coveredAtMs());
                        }
                    }
                    return cluster.bucket().write(COVERAGE + cluster.brokerId(), coverage.build());
                });
    }
}
