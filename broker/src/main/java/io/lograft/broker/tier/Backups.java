package io.lograft.broker.tier;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.link.Steps;
import io.lograft.broker.request.Messages;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.tier.Bucket;
import io.lograft.dataplane.tier.PartitionObjects;
import io.lograft.dataplane.tier.PartitionStatus;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.MetadataBackups;
import io.lograft.metadata.op.TierConfigs;
import io.lograft.proto.tier.v1.CoverageBackup;
import io.lograft.proto.tier.v1.GroupBackup;
import io.lograft.proto.tier.v1.OffsetsBackup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes what a restore needs besides the partitions' own objects, and deletes the objects of deleted topics. Owned by its cluster's loop. */
final class Backups {
    static final String METADATA = "metadata";
    static final String OFFSETS = "offsets/";
    static final String COVERAGE = "coverage/";

    /** An unchanged object is written again after this many backups, in case a former coordinator's request came late. */
    private static final int BACKUPS_PER_REFRESH = 20;

    private final TierCluster cluster;

    /** Hashes of the offsets that were written last, by partition of the offsets topic. */
    private final Map<Integer, UUID> written = new HashMap<>();

    private Set<TopicId> savedTopics = Set.of();
    private int backups;
    private boolean deleting;
    private String deletionProblem = "";

    Backups(TierCluster cluster) {
        this.cluster = cluster;
    }

    /** Whether a topic was created or deleted since this broker's last backup of the metadata. */
    boolean lacksTopics() {
        return savesMetadata(cluster.image()) && !savedTopics.equals(topicIds(cluster.image()));
    }

    private boolean savesMetadata(ClusterImage image) {
        return image.brokers().stream()
                .filter(broker -> !broker.fenced() && TierConfigs.hasStore(image, broker.id()))
                .limit(1)
                .anyMatch(broker -> broker.id() == cluster.node().brokerId());
    }

    private static Set<TopicId> topicIds(ClusterImage image) {
        return image.topics().stream().map(TopicImage::id).collect(Collectors.toSet());
    }

    CompletableFuture<Void> run() {
        if (!savesMetadata(cluster.image())) {
            deletionProblem = "";
        }
        if (++backups % BACKUPS_PER_REFRESH == 0) {
            written.clear();
        }
        return CompletableFuture.allOf(
                savesMetadata(cluster.image()) ? saveMetadata() : Steps.done(), saveOffsets(), saveCoverage());
    }

    /** A folder that was listed before the metadata was read, and has no topic in it, belongs to a deleted one. */
    private CompletableFuture<Void> saveMetadata() {
        Bucket bucket = cluster.bucket();
        Set<String> folders = new TreeSet<>();
        return bucket.forEach(PartitionObjects.TOPICS, names -> {
                    folders.addAll(names);
                    return Steps.done();
                })
                .thenCompose(listed -> cluster.currentImage())
                .thenCompose(image -> bucket.write(
                                METADATA,
                                MetadataBackups.of(image, cluster.loop().clock().wallMs()))
                        .thenRun(() -> {
                            savedTopics = topicIds(image);
                            savedTopics.forEach(id -> folders.remove(PartitionObjects.folderOf(id)));
                            if (!TierConfigs.isRestoring(image) && !deleting) {
                                deleteTopics(folders);
                            }
                        }));
    }

    /** Takes as long as it takes, beside later backups. The next one after a failure starts it again. */
    private void deleteTopics(Set<String> folders) {
        deleting = true;
        List<String> problems = new ArrayList<>();
        var unused = Steps.each(
                        folders.stream()
                                .filter(name -> name.matches("\\p{XDigit}{32}/"))
                                .toList(),
                        1,
                        topic -> Steps.reporting(problems::add, () -> {
                            String folder = PartitionObjects.TOPICS + topic;
                            return cluster.bucket()
                                    .forEach(
                                            folder,
                                            partitions -> Steps.each(
                                                    partitions, 4, partition -> deletePartition(folder + partition)));
                        }))
                .thenRun(() -> {
                    deleting = false;
                    deletionProblem = problems.isEmpty()
                            ? ""
                            : "the objects of " + problems.size() + " deleted topics remain: " + problems.get(0);
                });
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
                        bucket.forEach(data, names -> Steps.each(names, 2, name -> bucket.delete(data + name))));
    }

    private CompletableFuture<Void> saveOffsets() {
        TopicImage before = cluster.image().topic(GroupCoordinator.TOPIC);
        if (before == null) {
            return Steps.done();
        }
        int shards = before.partitions().size();
        List<Integer> led = IntStream.range(0, shards)
                .filter(shard ->
                        before.partition(shard).leader() == cluster.node().brokerId())
                .boxed()
                .toList();
        return Steps.each(led, 4, shard -> requireCoordinating(shard, shards))
                .thenCompose(nothing -> cluster.<List<GroupSummary>>askCoordinator(cluster.groups()::list))
                .thenCompose(groups -> {
                    Map<Integer, List<String>> names = groups.stream()
                            .map(GroupSummary::group)
                            .collect(Collectors.groupingBy(group -> GroupCoordinator.partitionOf(group, shards)));
                    written.keySet().retainAll(led);
                    return Steps.each(
                            led,
                            4,
                            shard -> saveShard(
                                    shard,
                                    before.partition(shard).leaderEpoch(),
                                    names.getOrDefault(shard, List.of())));
                });
    }

    /** The view can name this broker as a leader while its coordinator has not loaded that partition, and so would list none of its groups. */
    private CompletableFuture<Void> requireCoordinating(int shard, int shards) {
        String group = IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> "backup-" + number)
                .filter(name -> GroupCoordinator.partitionOf(name, shards) == shard)
                .findFirst()
                .orElseThrow();
        return cluster.<List<GroupOffset>>askCoordinator(
                        reply -> cluster.groups().fetchOffsets(group, List.of(), reply))
                .thenRun(() -> {});
    }

    private CompletableFuture<Void> saveShard(int shard, int leaderEpoch, List<String> groups) {
        OffsetsBackup.Builder backup = OffsetsBackup.newBuilder();
        return Steps.each(
                        groups,
                        1,
                        group -> cluster.<List<GroupOffset>>askCoordinator(
                                        reply -> cluster.groups().fetchOffsets(group, List.of(), reply))
                                .thenAccept(offsets -> {
                                    GroupBackup.Builder saved =
                                            backup.addGroupsBuilder().setGroup(group);
                                    offsets.forEach(offset -> saved.addOffsetsBuilder()
                                            .setTopicId(
                                                    Messages.bytes(offset.id().topicId()))
                                            .setPartition(offset.id().partition())
                                            .setOffset(offset.offset())
                                            .setLeaderEpoch(-1)
                                            .setMetadata(offset.metadata()));
                                }))
                .thenCompose(read -> requireCoordinating(
                        shard,
                        cluster.image()
                                .topic(GroupCoordinator.TOPIC)
                                .partitions()
                                .size()))
                .thenCompose(read -> {
                    OffsetsBackup offsets = backup.build();
                    UUID hash = UUID.nameUUIDFromBytes(offsets.toByteArray());
                    boolean leads = cluster.image()
                                    .topic(GroupCoordinator.TOPIC)
                                    .partition(shard)
                                    .leaderEpoch()
                            == leaderEpoch;
                    return !leads || hash.equals(written.get(shard))
                            ? Steps.done()
                            : cluster.bucket().write(OFFSETS + shard, offsets).thenRun(() -> written.put(shard, hash));
                });
    }

    /** Only a partition that this broker still leads can have had no later records. */
    private CompletableFuture<Void> saveCoverage() {
        List<PartitionStatus> partitions = cluster.node().storage().partitions();
        return partitions.isEmpty()
                ? Steps.done()
                : cluster.currentImage().thenCompose(image -> {
                    CoverageBackup.Builder coverage = CoverageBackup.newBuilder();
                    for (PartitionStatus status : partitions) {
                        PartitionImage partition = image.partition(new TopicIdPartition(
                                status.topicId(), status.partition().partition()));
                        if (partition != null
                                && partition.leader() == cluster.node().brokerId()) {
                            coverage.addPartitionsBuilder()
                                    .setTopicId(Messages.bytes(status.topicId()))
                                    .setPartition(status.partition().partition())
                                    .setEndOffset(status.uploadedEnd())
                                    .setCoveredAtMs(status.coveredAtMs());
                        }
                    }
                    return cluster.bucket().write(COVERAGE + cluster.node().brokerId(), coverage.build());
                });
    }
}
