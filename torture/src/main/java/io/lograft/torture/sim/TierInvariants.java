package io.lograft.torture.sim;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.lograft.base.ObjectStore;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.replica.Partition;
import io.lograft.dataplane.replica.ReplicaState;
import io.lograft.features.tiering.partition.PartitionObjects;
import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import io.lograft.proto.tier.v1.Page;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Holds a cluster's replicas against its store, by the rules in {@code docs/design/tiered-storage.md}. */
@NullMarked
final class TierInvariants {
    private static final int ENVELOPE_HEADER_BYTES = 12;

    private final Region region;
    private final SimulatedStore store;
    private final Map<TopicIdPartition, Manifest> manifests = new HashMap<>();
    private final Map<TopicIdPartition, Long> endsAfterLoss = new HashMap<>();
    private List<TopicIdPartition> partitions = List.of();

    TierInvariants(Region region, SimulatedStore store) {
        this.region = region;
        this.store = store;
        store.watch(this::onChange);
    }

    /** The partitions whose objects must stay. */
    void watch(List<TopicIdPartition> tiered) {
        partitions = tiered;
        for (TopicIdPartition id : tiered) {
            store.below(folder(id) + PartitionObjects.MANIFEST)
                    .keySet()
                    .forEach(key -> manifests.put(id, stored(id, key)));
        }
    }

    Manifest manifest(TopicIdPartition id) {
        return manifests.getOrDefault(id, Manifest.getDefaultInstance());
    }

    /** The logs are lost. Each continues at its manifest's end, with the markers of the transactions that span it. */
    void onLoss() {
        for (TopicIdPartition id : partitions) {
            endsAfterLoss.put(id, manifest(id).getEndOffset() + manifest(id).getTransactionsCount());
            region.invariants().ledger(id).forgetFrom(manifest(id).getEndOffset());
        }
    }

    private static String folder(TopicIdPartition id) {
        return PartitionObjects.TOPICS + PartitionObjects.folderOf(id.topicId()) + id.partition() + "/";
    }

    private void onChange(String key) {
        for (TopicIdPartition id : partitions) {
            if (key.equals(folder(id) + PartitionObjects.MANIFEST)) {
                onManifest(id, key);
            }
            if (key.startsWith(folder(id))) {
                var unused = named(id);
            }
        }
    }

    private Manifest stored(TopicIdPartition id, String key) {
        ByteBuffer content = object(key, id);
        return parse(
                Manifest.parser(),
                content.slice(ENVELOPE_HEADER_BYTES, content.limit() - ENVELOPE_HEADER_BYTES - Integer.BYTES));
    }

    private void onManifest(TopicIdPartition id, String key) {
        Manifest before = manifest(id);
        Manifest after = stored(id, key);
        manifests.put(id, after);
        if (after.getLeaderEpoch() < before.getLeaderEpoch() || after.getRevision() != before.getRevision() + 1) {
            throw region.invariants()
                    .violated(
                            "OneWriterAtATime",
                            id + " has epoch " + after.getLeaderEpoch() + " and revision " + after.getRevision()
                                    + " after " + before.getLeaderEpoch() + " and " + before.getRevision());
        }
        if (after.getEndOffset() < before.getEndOffset() && before.getExtentsCount() > 0) {
            throw region.invariants()
                    .violated(
                            "ManifestWins",
                            id + " ends at " + after.getEndOffset() + " after " + before.getEndOffset());
        }
        if (after.getEndOffset()
                > endsAfterLoss.getOrDefault(id, region.invariants().ledger(id).stableEnd())) {
            throw region.invariants()
                    .violated("UploadsOnlyStableRecords", id + " has uploaded up to " + after.getEndOffset());
        }
        requireContiguous(id);
    }

    /** The objects that the manifest needs, all of which must exist. */
    private Set<String> named(TopicIdPartition id) {
        Set<String> names = new TreeSet<>();
        collect(id, manifest(id).getExtentsList(), names);
        return names;
    }

    private void collect(TopicIdPartition id, List<Extent> extents, Set<String> names) {
        for (Extent extent : extents) {
            if (extent.getEndOffset() > manifest(id).getStartOffset()) {
                String key = folder(id) + PartitionObjects.DATA + extent.getObject();
                ByteBuffer content = object(key, id);
                names.add(key);
                if (extent.getLevel() > 0) {
                    collect(id, parse(Page.parser(), content).getExtentsList(), names);
                }
            }
        }
    }

    /** Each block continues the one before it, in offsets and in bytes, and each page is one level above its extents. */
    void requireContiguous(TopicIdPartition id) {
        List<Extent> blocks = manifest(id).getExtentsList().stream()
                .flatMap(extent -> blocks(id, extent))
                .toList();
        for (int index = 1; index < blocks.size(); index++) {
            Extent before = blocks.get(index - 1);
            Extent block = blocks.get(index);
            if (block.getStartOffset() != before.getEndOffset()
                    || block.getEndPosition() - block.getBatchBytes() != before.getEndPosition()) {
                throw region.invariants().violated("NamedObjectsExist", id + " has " + block + " after " + before);
            }
        }
    }

    private Stream<Extent> blocks(TopicIdPartition id, Extent extent) {
        if (extent.getEndOffset() <= manifest(id).getStartOffset()) {
            return Stream.empty();
        }
        if (extent.getLevel() == 0) {
            return Stream.of(extent);
        }
        List<Extent> children = parse(
                        Page.parser(), object(folder(id) + PartitionObjects.DATA + extent.getObject(), id))
                .getExtentsList();
        if (children.stream().anyMatch(child -> child.getLevel() != extent.getLevel() - 1)) {
            throw region.invariants().violated("NamedObjectsExist", id + " has wrong levels below " + extent);
        }
        return children.stream().flatMap(child -> blocks(id, child));
    }

    private ByteBuffer object(String key, TopicIdPartition id) {
        ObjectStore.Versioned found = store.below(key).get(key);
        if (found == null) {
            throw region.invariants().violated("NamedObjectsExist", id + " needs " + key);
        }
        return found.content().duplicate();
    }

    private static <T> T parse(Parser<T> parser, ByteBuffer content) {
        try {
            return parser.parseFrom(content);
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalStateException(malformed);
        }
    }

    boolean hasOrphans() {
        return partitions.stream()
                .anyMatch(id -> !named(id)
                        .equals(store.below(folder(id) + PartitionObjects.DATA).keySet()));
    }

    /** After each event. {@code retains} says that the topic has no retention. */
    void check(boolean retains) {
        SimScheduler scheduler = region.cluster().scheduler();
        for (SimulatedNode node : region.cluster().nodes()) {
            if (node.node().equals(scheduler.lastOwner())) {
                node.forEachPartitionOf(scheduler.lastLoop(), replica -> {
                    if (partitions.contains(replica.id())) {
                        check(replica, retains);
                    }
                });
            }
        }
    }

    private void check(Partition replica, boolean retains) {
        ReplicaLog log = replica.log();
        if (log.hasEvicted()
                && log.localLogStartOffset() > manifest(replica.id()).getEndOffset()) {
            throw region.invariants()
                    .violated(
                            "EvictsOnlyWhatIsUploaded",
                            "a replica of " + replica.id() + " begins at " + log.localLogStartOffset()
                                    + ", and its manifest ends at "
                                    + manifest(replica.id()).getEndOffset());
        }
        if (retains && replica.role() == ReplicaState.LEADING && log.logStartOffset() > 0) {
            throw region.invariants()
                    .violated(
                            "EvictionDeletesNothing",
                            "the leader of " + replica.id() + " starts at " + log.logStartOffset());
        }
    }
}
