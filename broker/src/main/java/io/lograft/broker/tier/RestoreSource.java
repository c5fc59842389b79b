package io.lograft.broker.tier;

import com.google.protobuf.ByteString;
import com.google.protobuf.Parser;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.link.Steps;
import io.lograft.dataplane.tier.Bucket;
import io.lograft.dataplane.tier.PartitionObjects;
import io.lograft.metadata.image.RecordIds;
import io.lograft.proto.tier.v1.CoverageBackup;
import io.lograft.proto.tier.v1.MetadataBackup;
import io.lograft.proto.tier.v1.OffsetsBackup;
import io.lograft.proto.tier.v1.PartitionCoverage;
import io.lograft.proto.tier.v1.RestoredPartition;
import io.lograft.proto.tier.v1.StoreMarker;
import io.lograft.proto.tier.v1.TopicBackup;
import io.lograft.proto.v1.GroupOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The store of a lost cluster, as one step of a restore has read it. */
final class RestoreSource {
    private final Bucket bucket;
    private String storeId = "";
    private MetadataBackup metadata = MetadataBackup.getDefaultInstance();

    /** By topic ID, and then by group. */
    private final Map<ByteString, Map<String, List<GroupOffset>>> offsets = new HashMap<>();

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
                    LograftException why = Steps.cause(failure);
                    throw first
                            ? new LograftException(ErrorCode.INVALID_CONFIG, String.valueOf(why.getMessage()), why)
                            : why;
                })
                .thenAccept(marker -> source.storeId = marker.getStoreId())
                .thenCompose(read -> source.require(
                        Backups.METADATA, MetadataBackup.parser(), url + " has no backup of the metadata yet"))
                .thenAccept(metadata -> source.metadata = metadata)
                .thenCompose(read -> source.readAll(Backups.OFFSETS, OffsetsBackup.parser(), source::add))
                .thenCompose(read -> source.readAll(Backups.COVERAGE, CoverageBackup.parser(), source::add))
                .thenApply(read -> source);
    }

    private <T> CompletableFuture<T> require(String key, Parser<T> parser, String ifAbsent) {
        return bucket.read(key, parser)
                .thenApply(found -> found.orElseThrow(() -> new LograftException(ErrorCode.INVALID_CONFIG, ifAbsent))
                        .value());
    }

    private <T> CompletableFuture<Void> readAll(String folder, Parser<T> parser, Consumer<T> then) {
        return bucket.forEach(
                folder,
                names -> Steps.each(
                        names.stream().filter(name -> name.matches("\\d+")).toList(),
                        16,
                        name -> bucket.read(folder + name, parser)
                                .thenAccept(
                                        found -> found.map(Bucket.Stored::value).ifPresent(then))));
    }

    private void add(OffsetsBackup backup) {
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
