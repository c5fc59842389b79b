package io.lograft.server.bridge;

import io.lograft.base.BrokerId;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.metadata.MetadataWatcher;
import io.lograft.dataplane.api.BrokerPeer;
import io.lograft.dataplane.api.MetadataUpdate;
import io.lograft.dataplane.api.Mirroring;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.log.Indexing;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.Tiering;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FaultKind;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.image.LinksImage;
import io.lograft.metadata.image.LocalChanges;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.Removals;
import io.lograft.metadata.image.ReplicaFault;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.AllocateProducerIds;
import io.lograft.metadata.op.IndexConfigs;
import io.lograft.metadata.op.TierConfigs;
import io.lograft.metadata.op.TopicConfigs;
import io.lograft.metadata.op.TopicSettings;
import io.lograft.proto.metadata.v1.PartitionMirror;
import io.lograft.proto.metadata.v1.TopicMirror;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the data plane what each image means for the replicas here. Nothing is told before an image holds this very
 * process' registration: until then the node could take itself for the leader that its last life was. Owned by the
 * intake loop.
 */
public final class DataPlaneFeed implements MetadataWatcher {
    /** Positions in a segment are ints, and it can outgrow its limit while the next one is prepared. */
    private static final int SEGMENT_BYTES_MAX = Integer.MAX_VALUE - (256 << 20);

    private final BrokerId self;
    private final String incarnation;
    private final Consumer<MetadataUpdate> dataPlane;
    private boolean begun;
    /** The version of the last image that had this registration. */
    private long seenVersion;

    /**
     * @param incarnation names this process: URL-safe base64 of 16 random bytes
     * @param dataPlane takes the updates
     */
    public DataPlaneFeed(BrokerId self, String incarnation, Consumer<MetadataUpdate> dataPlane) {
        this.self = self;
        this.incarnation = incarnation;
        this.dataPlane = dataPlane;
    }

    /** Takes the image that there is when the feed begins. */
    public void begin(ClusterImage image) {
        onImage(ImageDelta.between(ClusterImage.EMPTY, image));
    }

    @Override
    public void onImage(ImageDelta delta) {
        BrokerImage own = delta.to().broker(self);
        if (own == null || !own.incarnation().equals(incarnation)) {
            // What changes until this process registers anew is told to nobody, so all is told then.
            begun = false;
            return;
        }
        ToLongFunction<TopicIdPartition> removedAt = removalsAfter(seenVersion, delta.to());
        seenVersion = delta.to().version();
        LocalChanges changes = delta.localChanges(self);
        // A replica that is gone without a removal must not be deleted, and a complete update only sets it aside.
        boolean complete =
                !begun || changes.toDelete().stream().anyMatch(id -> removedAt.applyAsLong(id) == Removals.UNKNOWN);
        if (complete) {
            changes = ImageDelta.between(ClusterImage.EMPTY, delta.to()).localChanges(self);
        }
        boolean brokersChanged = complete || !delta.changedBrokers().isEmpty();
        if (changes.isEmpty() && !brokersChanged) {
            return;
        }
        dataPlane.accept(new MetadataUpdate(
                removedAt,
                complete,
                states(delta.to(), changes),
                changes.toDelete(),
                brokersChanged ? peers(delta.to()) : null,
                own.epoch()));
        begun = true;
    }

    /** A removal that this process has seen says nothing about a replica that it was given afterwards. */
    private ToLongFunction<TopicIdPartition> removalsAfter(long version, ClusterImage image) {
        return id -> image.removedAt(id, self) > version ? image.removedAt(id, self) : Removals.UNKNOWN;
    }

    private List<PartitionState> states(ClusterImage image, LocalChanges changes) {
        Map<TopicId, LogConfig> configs = new HashMap<>();
        List<PartitionState> states = new ArrayList<>();
        Stream.concat(changes.toLead().stream(), changes.toFollow().stream()).forEach(id -> {
            TopicImage topic = image.topic(id.topicId());
            LogConfig config = configs.computeIfAbsent(
                    id.topicId(),
                    same -> config(topic, image.links().ownerOf(same).isEmpty()));
            states.add(state(id, topic, config, mirroring(image, id)));
        });
        return states;
    }

    private static Mirroring mirroring(ClusterImage image, TopicIdPartition id) {
        TopicMirror topic = image.links().of(id.topicId());
        PartitionMirror partition = LinksImage.partition(topic, id.partition());
        if (!topic.getLink().isEmpty()) {
            return new Mirroring(Mirroring.Mode.MIRRORED, partition.getSinceEpoch(), partition.getCommonEnd(), 0);
        }
        if (!topic.getAdoptingLink().isEmpty()) {
            return new Mirroring(Mirroring.Mode.HELD, 0, 0, 0);
        }
        return topic.getPromotedAtMs() == 0
                ? Mirroring.NONE
                : new Mirroring(
                        Mirroring.Mode.PROMOTED, partition.getSinceEpoch(), 0, AllocateProducerIds.sharedIds(image));
    }

    private PartitionState state(TopicIdPartition id, TopicImage topic, LogConfig config, Mirroring mirroring) {
        PartitionImage partition = topic.partition(id.partition());
        return new PartitionState(
                id,
                topic.name(),
                partition.leader(),
                partition.leaderEpoch(),
                partition.partitionEpoch(),
                partition.leaderEpochIndex(),
                partition.replicas(),
                partition.isr(),
                partition.elr(),
                isOffline(partition),
                partition.recovering(),
                TopicConfigs.minInsyncReplicas(topic.configs(), partition),
                config,
                mirroring,
                partition.reassignment().underWay());
    }

    private boolean isOffline(PartitionImage partition) {
        ReplicaFault fault = partition.fault(self.value());
        return fault != null && fault.kind() == FaultKind.OFFLINE;
    }

    /** A mirror follows its source's log start offset instead of applying retention. */
    private static LogConfig config(TopicImage topic, boolean writable) {
        TopicSettings settings = TopicSettings.of(topic.configs());
        return new LogConfig(
                Math.min(settings.segmentBytes(), SEGMENT_BYTES_MAX),
                settings.segmentMs(),
                settings.retentionMs(),
                settings.retentionBytes(),
                settings.maxMessageBytes(),
                settings.flushAsync(),
                settings.compact(),
                settings.delete() && writable,
                new LogConfig.Compaction(
                        settings.minCleanableDirtyRatio(),
                        settings.minCompactionLagMs(),
                        settings.maxCompactionLagMs(),
                        settings.deleteRetentionMs()),
                new LogConfig.Timestamps(
                        settings.logAppendTime(), settings.timestampBeforeMaxMs(), settings.timestampAfterMaxMs()),
                settings.compression(),
                settings.compressionLevel(),
                settings.flushMessages(),
                settings.flushMs(),
                tiering(topic.configs()),
                new Indexing(IndexConfigs.windowMs(topic.configs()), IndexConfigs.hasKeyIndex(topic.configs())));
    }

    private static Tiering tiering(Map<String, String> configs) {
        if (!TierConfigs.isEnabled(configs)) {
            return TierConfigs.deletesOnDisable(configs) ? new Tiering(Tiering.Mode.DELETE, -1, -1) : Tiering.OFF;
        }
        return new Tiering(
                TierConfigs.isCopyDisabled(configs) ? Tiering.Mode.KEEP : Tiering.Mode.UPLOAD,
                TierConfigs.localRetentionMs(configs),
                TierConfigs.localRetentionBytes(configs));
    }

    private static Map<Integer, BrokerPeer> peers(ClusterImage image) {
        Map<Integer, BrokerPeer> peers = new HashMap<>();
        for (BrokerImage broker : image.brokers()) {
            peers.put(
                    broker.id(),
                    new BrokerPeer(
                            broker.id(),
                            broker.epoch(),
                            broker.nodeAddress(),
                            broker.clientAddress(),
                            directories(broker),
                            broker.active()));
        }
        return peers;
    }

    private static Set<UUID> directories(BrokerImage broker) {
        return broker.directories().stream().map(DirectoryIds::parse).collect(Collectors.toUnmodifiableSet());
    }
}
