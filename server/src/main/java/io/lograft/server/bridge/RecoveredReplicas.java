package io.lograft.server.bridge;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.ControllerCalls;
import io.lograft.dataplane.log.EpochEnd;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.store.DiskLogs;
import io.lograft.metadata.session.BrokerStorage;
import io.lograft.proto.internal.v1.DirectoryHistory;
import io.lograft.proto.internal.v1.ReplicaHealth;
import io.lograft.proto.internal.v1.ReplicaState;
import io.lograft.server.dir.DataDirectories;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** The replicas here, for registrations: as recovery found them, then as they reported. Thread-safe. */
public final class RecoveredReplicas {
    private final Map<TopicIdPartition, ReplicaHealth> unhealthy = new ConcurrentHashMap<>();
    private volatile Map<TopicIdPartition, ReplicaHealth> found = Map.of();
    private volatile List<DirectoryHistory> histories = List.of();

    /** Takes what recovery found in the store, which consists of these disks. */
    public void recovered(LogStore store, List<DiskLogs> disks) {
        List<UUID> directories = disks.stream().map(DiskLogs::directoryId).toList();
        Map<TopicIdPartition, ReplicaHealth> asGood = new HashMap<>();
        for (TopicIdPartition id : store.found()) {
            EpochEnd end = store.recoveredEnd(id);
            int directory = directories.indexOf(store.directoryId(id));
            ReplicaHealth replica = ReplicaReports.message(new ControllerCalls.ReplicaHealth(
                            id, kind(store.health(id)), end.epoch(), end.endOffset(), ""))
                    .toBuilder()
                    .setDirectory(directory)
                    .build();
            asGood.put(
                    id,
                    replica.toBuilder()
                            .setState(ReplicaState.REPLICA_STATE_GOOD)
                            .build());
            if (replica.getState() != ReplicaState.REPLICA_STATE_GOOD) {
                unhealthy.put(
                        id,
                        replica.toBuilder()
                                .setCause(disks.get(directory).lossCause(id))
                                .build());
            }
        }
        found = asGood;
        histories = disks.stream().map(DiskLogs::history).toList();
    }

    /** Takes what a replica reports. */
    void note(ControllerCalls.ReplicaHealth replica) {
        if (replica.kind() == ControllerCalls.Kind.GOOD) {
            unhealthy.remove(replica.id());
        } else {
            unhealthy.put(replica.id(), ReplicaReports.message(replica));
        }
    }

    /** All that were found, and whatever else is not good now. */
    public List<ReplicaHealth> all() {
        Map<TopicIdPartition, ReplicaHealth> all = new HashMap<>(unhealthy);
        found.forEach(all::putIfAbsent);
        return List.copyOf(all.values());
    }

    /** Those that are not good now. */
    List<ReplicaHealth> unhealthy() {
        return List.copyOf(unhealthy.values());
    }

    /** Of the disks, in the order in which the replicas refer to them. */
    public List<DirectoryHistory> histories() {
        return histories;
    }

    private static ControllerCalls.Kind kind(LogStore.Health state) {
        return switch (state) {
            case GOOD -> ControllerCalls.Kind.GOOD;
            case CUT -> ControllerCalls.Kind.CUT;
            case LOSSY -> ControllerCalls.Kind.LOSSY;
            case OFFLINE -> ControllerCalls.Kind.OFFLINE;
        };
    }

    /** What a registration says of the disks. */
    public BrokerStorage storage(DataDirectories directories) {
        List<byte[]> ids = directories.all().stream()
                .map(directory -> DirectoryIds.bytes(directory.id()))
                .toList();
        return new BrokerStorage(ids, directories.unusable().size(), all(), histories);
    }
}
