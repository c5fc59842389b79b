package io.lograft.features.tiering.backup;

import io.lograft.base.LoopFutures;
import io.lograft.broker.request.Messages;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.tier.v1.GroupBackup;
import io.lograft.proto.tier.v1.OffsetsBackup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Saves the offsets of the groups that this broker coordinates, without asking the controller. Owned by its cluster's loop. */
final class OffsetBackups {
    static final String FOLDER = "offsets/";

    /** Until then, a request that failed, or one of a former coordinator, may still overwrite the object. */
    private record Doubt(int leaderEpoch, long untilMs) {}

    private final TierCluster cluster;

    /** When unchanged offsets are written again, in case the store has lost them. */
    private long rewriteAtMs = Long.MIN_VALUE;

    /** Hashes of the offsets that were written last, by partition of the offsets topic. */
    private final Map<Integer, UUID> written = new HashMap<>();

    private final Map<Integer, Doubt> doubts = new HashMap<>();

    OffsetBackups(TierCluster cluster) {
        this.cluster = cluster;
    }

    CompletableFuture<Void> run() {
        long nowMs = cluster.loop().clock().monotonicMs();
        if (nowMs >= rewriteAtMs) {
            rewriteAtMs = nowMs + cluster.node().storage().settings().scrubIntervalMs();
            written.clear();
        }
        TopicImage before = cluster.image().topic(GroupCoordinator.TOPIC);
        if (before == null) {
            return LoopFutures.done();
        }
        int shards = before.partitions().size();
        List<Integer> led = IntStream.range(0, shards)
                .filter(shard -> before.partition(shard).leader() == cluster.brokerId())
                .boxed()
                .toList();
        return LoopFutures.each(led, 4, shard -> requireCoordinating(shard, shards))
                .thenCompose(nothing -> cluster.<List<GroupSummary>>askCoordinator(cluster.groups()::list))
                .thenCompose(groups -> {
                    Map<Integer, List<GroupSummary>> names = groups.stream()
                            .collect(Collectors.groupingBy(
                                    group -> GroupCoordinator.partitionOf(group.group(), shards)));
                    written.keySet().retainAll(led);
                    return LoopFutures.each(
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

    private CompletableFuture<Void> saveShard(int shard, int leaderEpoch, List<GroupSummary> groups) {
        OffsetsBackup.Builder backup = OffsetsBackup.newBuilder();
        return LoopFutures.each(
                        groups,
                        1,
                        group -> cluster.<List<GroupOffset>>askCoordinator(
                                        reply -> cluster.groups().fetchOffsets(group.group(), List.of(), reply))
                                .thenAccept(offsets -> {
                                    GroupBackup.Builder saved = backup.addGroupsBuilder()
                                            .setGroup(group.group())
                                            .setQueue(group.type() == GroupType.SHARE);
                                    offsets.forEach(offset -> saved.addOffsetsBuilder()
                                            .setTopicId(
                                                    Messages.bytes(offset.id().topicId()))
                                            .setPartition(offset.id().partition())
                                            .setOffset(offset.offset())
                                            .setLeaderEpoch(
                                                    offset.leaderEpoch() > 0 || offset.hasKnownEpochZero()
                                                            ? offset.leaderEpoch()
                                                            : -1)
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
                    return leads ? write(shard, leaderEpoch, offsets, hash) : LoopFutures.done();
                });
    }

    /** An unchanged object is skipped only if it was written after all doubt had ended. */
    private CompletableFuture<Void> write(int shard, int leaderEpoch, OffsetsBackup offsets, UUID hash) {
        Doubt known = doubts.get(shard);
        Doubt doubt = known != null && known.leaderEpoch() == leaderEpoch ? known : doubt(shard, leaderEpoch);
        if (hash.equals(written.get(shard))) {
            return LoopFutures.done();
        }
        boolean settled = cluster.loop().clock().monotonicMs() >= doubt.untilMs();
        return cluster.bucket().write(FOLDER + shard, offsets).whenComplete((nothing, failure) -> {
            if (failure != null) {
                doubt(shard, leaderEpoch);
            } else if (settled) {
                written.put(shard, hash);
            }
        });
    }

    private Doubt doubt(int shard, int leaderEpoch) {
        Doubt doubt = new Doubt(
                leaderEpoch,
                cluster.loop().clock().monotonicMs()
                        + cluster.node().storage().settings().settleMs());
        doubts.put(shard, doubt);
        written.remove(shard);
        return doubt;
    }
}
