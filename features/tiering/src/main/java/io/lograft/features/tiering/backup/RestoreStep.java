package io.lograft.features.tiering.backup;

import com.google.protobuf.InvalidProtocolBufferException;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.text.Values;
import io.lograft.features.tiering.partition.Bucket;
import io.lograft.features.tiering.partition.Inspection;
import io.lograft.features.tiering.partition.PartitionObjects;
import io.lograft.features.tiering.partition.UnusableObject;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.RecordIds;
import io.lograft.metadata.op.TierChanges;
import io.lograft.metadata.op.TierConfigs;
import io.lograft.proto.internal.v1.TierChange;
import io.lograft.proto.internal.v1.TopicRestore;
import io.lograft.proto.tier.v1.Manifest;
import io.lograft.proto.tier.v1.MetadataBackup;
import io.lograft.proto.tier.v1.RestoreCursor;
import io.lograft.proto.tier.v1.RestoredPartition;
import io.lograft.proto.tier.v1.TopicBackup;
import io.lograft.proto.v1.RestoreRequest;
import io.lograft.proto.v1.RestoreResponse;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Continues a restore from its cursor for a few seconds: first settings, users, ACLs and schemas, then topic by topic. Every part can be repeated, so a
 * broker keeps no state between requests. Owned by its cluster's loop.
 */
final class RestoreStep {
    private static final String FOREIGN_CURSOR = "the cursor is not one of a response; start again without it";
    private static final long STEP_MS = 3_000;
    private static final long LEADER_POLL_MS = 100;
    private static final int GROUPS_AT_ONCE = 32;

    /** Far more than the few dozen extents of a page take. */
    private static final int PAGE_BYTES_MAX = 1 << 20;

    private final TierCluster cluster;
    private final RestoreSource source;
    private final MetadataBackup metadata;
    private final boolean dryRun;
    private final boolean keepsConnectorOffsets;
    private final RestoreCursor.Builder cursor;
    private final RestoreResponse.Builder response = RestoreResponse.newBuilder();
    private final CompletableFuture<RestoreResponse> result = new CompletableFuture<>();
    private final long deadlineMs;
    private boolean complete;

    private RestoreStep(TierCluster cluster, RestoreSource source, RestoreRequest request, RestoreCursor cursor) {
        this.metadata = selected(source.metadata(), request);
        this.cluster = cluster;
        this.source = source;
        this.dryRun = request.getDryRun();
        this.keepsConnectorOffsets = request.getKeepConnectorOffsets();
        this.cursor = cursor.toBuilder();
        this.deadlineMs = cluster.loop().clock().monotonicMs() + STEP_MS;
    }

    static CompletableFuture<RestoreResponse> run(TierCluster cluster, RestoreRequest request) {
        RestoreCursor cursor;
        try {
            cursor = RestoreCursor.parseFrom(request.getCursor());
        } catch (InvalidProtocolBufferException malformed) {
            throw new LograftException(ErrorCode.INVALID_REQUEST, FOREIGN_CURSOR, malformed);
        }
        if (!isPossible(cursor)) {
            throw new LograftException(ErrorCode.INVALID_REQUEST, FOREIGN_CURSOR);
        }
        boolean first = request.getCursor().isEmpty();
        Bucket bucket =
                cluster.node().storage().bucket(cluster.node().stores().apply(request.getFrom()), cluster.loop());
        return RestoreSource.read(bucket, request.getFrom(), first)
                .thenCompose(source -> new RestoreStep(cluster, source, request, cursor).start(first));
    }

    /** The client carries the cursor, and its numbers become leader epochs, offsets and the sizes of buffers. */
    private static boolean isPossible(RestoreCursor cursor) {
        Manifest manifest = cursor.getManifest();
        return isPossible(manifest.getLeaderEpoch(), manifest.getEndOffset())
                && cursor.getPartitionsList().stream()
                        .allMatch(partition -> isPossible(partition.getLeaderEpoch(), partition.getEndOffset()))
                && manifest.getExtentsList().stream()
                        .allMatch(extent -> extent.getPosition() >= 0
                                && extent.getLength() > 0
                                && (extent.getLevel() == 0 || extent.getLength() <= PAGE_BYTES_MAX));
    }

    private static boolean isPossible(int leaderEpoch, long endOffset) {
        return leaderEpoch >= 0 && leaderEpoch < Integer.MAX_VALUE && endOffset >= 0;
    }

    private static MetadataBackup selected(MetadataBackup all, RestoreRequest request) {
        Set<String> skipped = new TreeSet<>(request.getSkipTopicsList());
        int factorMax = request.getMaxReplicationFactor() > 0 ? request.getMaxReplicationFactor() : Integer.MAX_VALUE;
        MetadataBackup.Builder selected = all.toBuilder().clearTopics();
        for (TopicBackup topic : all.getTopicsList()) {
            if (!skipped.remove(topic.getName())) {
                selected.addTopics(
                        topic.toBuilder().setReplicationFactor(Math.min(factorMax, topic.getReplicationFactor())));
            }
        }
        if (!skipped.isEmpty()) {
            throw new LograftException(
                    ErrorCode.INVALID_REQUEST,
                    "the backup has no topic " + Values.shown(skipped.iterator().next())
                            + " to skip; correct the name");
        }
        return selected.build();
    }

    private CompletableFuture<RestoreResponse> start(boolean first) {
        response.setMetadataAtMs(source.metadata().getTakenAtMs());
        then(first ? LoopFutures.attempt(this::begin) : LoopFutures.done());
        return result;
    }

    private TierChange.Builder change() {
        return TierChange.newBuilder().setStoreId(source.storeId());
    }

    private CompletableFuture<Void> begin() {
        CompletableFuture<Void> valid = cluster.currentImage()
                .thenAccept(image -> TierChanges.validate(image, source.storeId(), metadata))
                .thenRun(this::checkConnectorOffsets);
        return dryRun
                ? LoopFutures.reporting(response::setObstacle, () -> valid)
                : valid.thenCompose(nothing -> cluster.change(change().setBeginRestore(true)));
    }

    /** Such positions are opaque, so they cannot be lowered as a group's offsets are. */
    private void checkConnectorOffsets() {
        String topics = metadata.getTopicsList().stream()
                .filter(topic -> topic.getName().matches("(.*[-_.])?offsets?([-_.].*)?")
                        && TierConfigs.isEnabled(topic.getConfigsMap())
                        && topic.getConfigsOrDefault("cleanup.policy", "").contains("compact"))
                .map(TopicBackup::getName)
                .collect(Collectors.joining(","));
        if (!topics.isEmpty() && !keepsConnectorOffsets) {
            throw new LograftException(
                    ErrorCode.INVALID_REQUEST,
                    "the backup seems to have positions of source connectors, which can be ahead of their restored records; give --skip-topics "
                            + topics
                            + " to have them start over, or --keep-connector-offsets to accept that they may skip records");
        }
    }

    private void then(CompletableFuture<Void> part) {
        LoopFutures.finish(
                cluster.loop(),
                LoopFutures.onLoop(cluster.loop(), part),
                nothing -> {
                    if (complete) {
                        result.complete(response.build());
                    } else if (cursor.getRecords() > 0 && cluster.loop().clock().monotonicMs() >= deadlineMs) {
                        result.complete(response.setCursor(cursor.build().toByteString())
                                .build());
                    } else {
                        then(LoopFutures.attempt(this::next));
                    }
                },
                result::completeExceptionally);
    }

    private CompletableFuture<Void> next() {
        int record = Math.max(0, cursor.getRecords());
        if (record < metadata.getRecordsCount()) {
            response.setActivity("settings, users, ACLs and schemas");
            cursor.setRecords(record + 1);
            return dryRun ? LoopFutures.done() : cluster.change(change().setRestoreRecord(metadata.getRecords(record)));
        }
        // A backup that is newer in a later step has its records elsewhere.
        cursor.setRecords(Integer.MAX_VALUE);
        return metadata.getTopicsList().stream()
                .filter(topic -> topic.getName().compareTo(cursor.getAfterTopic()) > 0)
                .findFirst()
                .map(this::continueTopic)
                .orElseGet(this::end);
    }

    private CompletableFuture<Void> continueTopic(TopicBackup topic) {
        if (!cursor.getTopicId().equals(topic.getTopicId())) {
            cursor.setTopicId(topic.getTopicId()).clearPartitions().clearManifest();
        }
        boolean tiered = TierConfigs.isEnabled(topic.getConfigsMap());
        if (tiered && cursor.getPartitionsCount() < topic.getPartitions()) {
            response.setActivity("partition " + cursor.getPartitionsCount() + " of topic " + topic.getName());
            return continuePartition(
                            new TopicIdPartition(RecordIds.topicId(topic.getTopicId()), cursor.getPartitionsCount()))
                    .exceptionally(failure -> {
                        LograftException why = LoopFutures.expected(failure);
                        throw UnusableObject.caused(why)
                                ? new LograftException(
                                        ErrorCode.INVALID_REQUEST,
                                        "topic '" + topic.getName() + "' cannot be restored: " + why.getMessage()
                                                + "; run the restore again if the old cluster still runs, and otherwise with --skip-topics "
                                                + topic.getName(),
                                        why)
                                : why;
                    });
        }
        return (dryRun ? LoopFutures.done() : create(topic)).thenRun(() -> {
            report(topic, tiered);
            cursor.setAfterTopic(topic.getName()).clearTopicId().clearPartitions();
        });
    }

    /** The manifest is written last, so one that exists is complete. */
    private CompletableFuture<Void> continuePartition(TopicIdPartition id) {
        PartitionObjects from = source.objects(id);
        PartitionObjects own = new PartitionObjects(cluster.bucket(), id);
        if (dryRun) {
            return inspect(from);
        }
        if (cursor.hasManifest() && cursor.getOffset() < cursor.getManifest().getEndOffset()) {
            return own.copySome(from, cursor.getManifest(), cursor.getOffset()).thenAccept(cursor::setOffset);
        }
        return own.manifest().thenCompose(copied -> {
            if (copied.isPresent()) {
                onCopied(id, copied.get().value(), copied.get().value().getRestoredEnd());
                return LoopFutures.done();
            }
            Manifest manifest = cursor.getManifest();
            return cursor.hasManifest()
                    ? own.replace(manifest.toBuilder().clearSweptTo().setRestoredEnd(manifest.getEndOffset()), null)
                            .thenRun(() -> onCopied(id, manifest, manifest.getEndOffset()))
                    : source.manifest(id)
                            .thenAccept(found -> cursor.setManifest(found).setOffset(found.getStartOffset()));
        });
    }

    /** Fails as the copy would for a missing object. A damaged one shows only when it is read. */
    private CompletableFuture<Void> inspect(PartitionObjects from) {
        if (!cursor.hasManifest()) {
            return source.manifest(from.id())
                    .thenAccept(found -> cursor.setManifest(found).setOffset(found.getStartOffset()));
        }
        Manifest manifest = cursor.getManifest();
        if (cursor.getOffset() >= manifest.getEndOffset()) {
            onCopied(from.id(), manifest, manifest.getEndOffset());
            return LoopFutures.done();
        }
        return new Inspection(from, manifest).presence(cursor.getOffset()).thenAccept(result -> {
            if (!result.lost().isEmpty()) {
                String missing = "the object " + result.lost().get(0).getObject() + " of partition "
                        + from.id().partition() + " is missing or damaged";
                throw new LograftException(ErrorCode.NOT_READY, missing, new UnusableObject(missing));
            }
            cursor.setOffset(result.endOffset());
        });
    }

    private void onCopied(TopicIdPartition id, Manifest manifest, long endOffset) {
        RestoredPartition.Builder partition = RestoredPartition.newBuilder()
                .setLeaderEpoch(manifest.getLeaderEpoch())
                .setStartOffset(Math.min(manifest.getStartOffset(), endOffset))
                .setEndOffset(endOffset)
                .setCoveredAtMs(manifest.getCoveredAtMs());
        cursor.clearManifest().addPartitions(partition.setCoveredAtMs(source.coveredAtMs(id, partition.build())));
    }

    /** A group that had read beyond the restored end continues there. */
    private CompletableFuture<Void> create(TopicBackup topic) {
        List<RestoredPartition> partitions = cursor.getPartitionsList();
        TopicRestore.Builder restore = TopicRestore.newBuilder().setTopic(topic);
        partitions.forEach(partition -> restore.addLeaderEpochs(partition.getLeaderEpoch()));
        return cluster.change(change().setRestoreTopic(restore))
                .thenCompose(created -> LoopFutures.each(
                        source.offsets(topic).entrySet(),
                        GROUPS_AT_ONCE,
                        group -> cluster.restoreOffsets(
                                        group.getKey(),
                                        source.isQueue(group.getKey()),
                                        group.getValue().stream()
                                                .filter(offset -> offset.getPartition() < topic.getPartitions())
                                                .map(offset -> offset.toBuilder()
                                                        .setOffset(
                                                                offset.getPartition() < partitions.size()
                                                                        ? Math.min(
                                                                                offset.getOffset(),
                                                                                partitions
                                                                                        .get(offset.getPartition())
                                                                                        .getEndOffset())
                                                                        : 0)
                                                        .build())
                                                .toList())
                                .exceptionally(failure -> {
                                    // The coordinator may be new, or not know the topic yet.
                                    throw new LograftException(
                                            ErrorCode.NOT_READY,
                                            "the offsets of group " + Values.shown(group.getKey())
                                                    + " were not stored: "
                                                    + LoopFutures.expected(failure)
                                                            .getMessage(),
                                            failure);
                                })));
    }

    private void report(TopicBackup topic, boolean tiered) {
        List<RestoredPartition> partitions = cursor.getPartitionsList();
        response.addTopicsBuilder()
                .setName(topic.getName())
                .setPartitions(topic.getPartitions())
                .setReplicationFactor(topic.getReplicationFactor())
                .setTiered(tiered)
                .setOffsets(partitions.stream()
                        .mapToLong(partition -> partition.getEndOffset() - partition.getStartOffset())
                        .sum())
                // Partitions may have been added after the backup of the metadata.
                .setCompleteUntilMs(Math.min(
                        metadata.getTakenAtMs(),
                        partitions.stream()
                                .mapToLong(RestoredPartition::getCoveredAtMs)
                                .min()
                                .orElse(0)))
                .setGroups(source.offsets(topic).size());
    }

    private CompletableFuture<Void> end() {
        if (dryRun) {
            complete = true;
            return LoopFutures.done();
        }
        CompletableFuture<Void> ended = TierConfigs.isRestoring(cluster.image())
                ? cluster.change(change().setEndRestore(true))
                : LoopFutures.done();
        return ended.thenCompose(nothing -> cluster.currentImage()).thenCompose(image -> {
            if (TierConfigs.isRestoring(image)) {
                return LoopFutures.done();
            }
            long loading = image.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(PartitionImage::recovering)
                    .count();
            if (loading == 0) {
                complete = true;
                return LoopFutures.done();
            }
            response.setActivity("waiting for the leaders of " + loading
                    + " partitions; `lograft cluster health` shows what delays them");
            CompletableFuture<Void> later = new CompletableFuture<>();
            cluster.loop().schedule(LEADER_POLL_MS, () -> later.complete(null));
            return later;
        });
    }
}
