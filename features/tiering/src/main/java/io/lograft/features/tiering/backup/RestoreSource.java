package io.lograft.features.tiering.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.Parser;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicIdPartition;
import io.lograft.features.tiering.partition.Bucket;
import io.lograft.features.tiering.partition.PartitionObjects;
import io.lograft.features.tiering.partition.UnusableObject;
import io.lograft.metadata.image.RecordIds;
import io.lograft.proto.tier.v1.CoverageBackup;
import io.lograft.proto.tier.v1.GroupBackup;
import io.lograft.proto.tier.v1.Manifest;
import io.lograft.proto.tier.v1.MetadataBackup;
import io.lograft.proto.tier.v1.OffsetsBackup;
import io.lograft.proto.tier.v1.PartitionCoverage;
import io.lograft.proto.tier.v1.RestoredPartition;
import io.lograft.proto.tier.v1.StoreMarker;
import io.lograft.proto.tier.v1.TopicBackup;
import io.lograft.proto.v1.GroupOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The store of a lost cluster, as one step of a restore has read it. */
final class RestoreSource {
    private final Bucket bucket;
    private String storeId = "";
    private MetadataBackup metadata = MetadataBackup.getDefaultInstance();

    /** By topic ID, and then by group. */
    private final Map<ByteString, Map<String, List<GroupOffset>>> offsets = new HashMap<>();

    private final Set<String> queues = new HashSet<>();

    private final Map<TopicIdPartition, List<PartitionCoverage>> coverage = new HashMap<>();

    private RestoreSource(Bucket bucket) {
        this.bucket = bucket;
    }

    /** A store that cannot be read is INVALID_CONFIG at first, because the URL may be wrong, and later worth a retry. */
    static CompletableFuture<RestoreSource> read(Bucket bucket, String url, boolean first) {
        RestoreSource source = new RestoreSource(bucket);
        return source.require(
                        StoreCheck.MARKER,
                        StoreMarker.parser(),
                        url + " is not the store of a Lograft cluster; give the lost cluster's remote.storage.url")
                .exceptionally(failure -> {
                    LograftException why = LoopFutures.expected(failure);
                    throw first
                            ? new LograftException(ErrorCode.INVALID_CONFIG, String.valueOf(why.getMessage()), why)
                            : why;
                })
                .thenAccept(marker -> source.storeId = marker.getStoreId())
                .thenCompose(read -> source.require(
                        Backups.METADATA, MetadataBackup.parser(), url + " has no backup of the metadata yet"))
                .thenAccept(metadata -> source.metadata = metadata)
                .thenCompose(read -> source.readAll(OffsetBackups.FOLDER, source::readOffsets))
                .thenCompose(read -> source.readAll(
                        Backups.COVERAGE,
                        key -> bucket.readIfUsable(key, CoverageBackup.parser())
                                .thenAccept(found -> found.ifPresent(source::add))))
                .thenApply(read -> source);
    }

    private <T> CompletableFuture<T> require(String key, Parser<T> parser, String ifAbsent) {
        return needed(key, parser, "; bring back an earlier version of that object")
                .thenApply(found -> found.orElseThrow(() -> new LograftException(ErrorCode.INVALID_CONFIG, ifAbsent)));
    }

    private CompletableFuture<Void> readAll(String folder, Function<String, CompletableFuture<?>> read) {
        return bucket.forEach(
                folder,
                names -> LoopFutures.each(
                        names.stream().filter(name -> name.matches("\\d+")).toList(),
                        16,
                        name -> read.apply(folder + name)));
    }

    private CompletableFuture<Void> readOffsets(String key) {
        return needed(key, OffsetsBackup.parser(), "; to restore without the group offsets in it, delete that object")
                .thenAccept(found -> found.ifPresent(this::add));
    }

    /** No retry repairs a damaged object. */
    private <T> CompletableFuture<Optional<T>> needed(String key, Parser<T> parser, String advice) {
        return bucket.read(key, parser)
                .thenApply(found -> found.map(Bucket.Stored::value))
                .exceptionally(failure -> {
                    LograftException why = LoopFutures.expected(failure);
                    throw UnusableObject.caused(why)
                            ? new LograftException(ErrorCode.INVALID_REQUEST, why.getMessage() + advice, why)
                            : why;
                });
    }

    private void add(OffsetsBackup backup) {
        backup.getGroupsList().stream().filter(GroupBackup::getQueue).forEach(group -> queues.add(group.getGroup()));
        backup.getGroupsList()
                .forEach(group -> group.getOffsetsList()
                        .forEach(offset -> offsets.computeIfAbsent(offset.getTopicId(), topic -> new TreeMap<>())
                                .computeIfAbsent(group.getGroup(), name -> new ArrayList<>())
                                .add(offset)));
    }

    private void add(CoverageBackup backup) {
        backup.getPartitionsList()
                .forEach(one -> coverage.computeIfAbsent(
                                new TopicIdPartition(RecordIds.topicId(one.getTopicId()), one.getPartition()),
                                id -> new ArrayList<>())
                        .add(one));
    }

    String storeId() {
        return storeId;
    }

    MetadataBackup metadata() {
        return metadata;
    }

    PartitionObjects objects(TopicIdPartition id) {
        return new PartitionObjects(bucket, id);
    }

    /** A partition that has uploaded nothing may have none. */
    CompletableFuture<Manifest> manifest(TopicIdPartition id) {
        return objects(id).manifest().thenApply(found -> {
            if (found.isEmpty()
                    && coverage.getOrDefault(id, List.of()).stream().anyMatch(one -> one.getEndOffset() > 0)) {
                String message = "the manifest of partition " + id.partition() + " is missing";
                throw new LograftException(ErrorCode.NOT_READY, message, new UnusableObject(message));
            }
            return found.map(Bucket.Stored::value).orElse(Manifest.getDefaultInstance());
        });
    }

    boolean isQueue(String group) {
        return queues.contains(group);
    }

    Map<String, List<GroupOffset>> offsets(TopicBackup topic) {
        return offsets.getOrDefault(topic.getTopicId(), Map.of());
    }

    /** The latest time at which a partition with this end had every committed record. */
    long coveredAtMs(TopicIdPartition id, RestoredPartition partition) {
        return coverage.getOrDefault(id, List.of()).stream()
                .filter(one -> one.getEndOffset() <= partition.getEndOffset())
                .mapToLong(PartitionCoverage::getCoveredAtMs)
                .reduce(partition.getCoveredAtMs(), Math::max);
    }
}
