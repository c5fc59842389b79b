package io.lograft.server.store;

import io.lograft.base.CallAcceptor;
import io.lograft.base.CallReply;
import io.lograft.base.EventLoop;
import io.lograft.base.Peer;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.ReplicaFigures;
import io.lograft.dataplane.log.DiskSpace;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.store.DiskLogs;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.v1.DataDirectory;
import io.lograft.proto.v1.DescribeStorageRequest;
import io.lograft.proto.v1.DescribeStorageResponse;
import io.lograft.proto.v1.TopicStorage;
import io.lograft.server.dir.UnusableDirectory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Tells what this node's replicas take, and what its disks can take. Thread-safe. */
public final class StorageService implements CallAcceptor<DescribeStorageRequest, DescribeStorageResponse> {
    private final DataPlane dataPlane;
    private final LogStore logs;
    private final List<DiskLogs> disks;
    private final Supplier<List<UnusableDirectory>> unusable;
    private final MetadataView view;
    private final Consumer<DescribeStorageResponse.Builder> features;
    private final Map<UUID, Integer> places = new HashMap<>();

    /**
     * @param logs all disks as one
     * @param disks those that could be opened
     * @param unusable directories that could not
     */
    public StorageService(
            DataPlane dataPlane,
            LogStore logs,
            List<DiskLogs> disks,
            Supplier<List<UnusableDirectory>> unusable,
            MetadataView view,
            Consumer<DescribeStorageResponse.Builder> features) {
        this.features = features;
        this.dataPlane = dataPlane;
        this.logs = logs;
        this.disks = List.copyOf(disks);
        this.unusable = unusable;
        this.view = view;
        for (DiskLogs disk : disks) {
            places.put(disk.directoryId(), places.size());
        }
    }

    @Override
    public void accept(
            DescribeStorageRequest request, Peer peer, EventLoop loop, CallReply<DescribeStorageResponse> reply) {
        dataPlane.lookAtReplicas(found -> loop.execute(() -> {
            DescribeStorageResponse.Builder response =
                    DescribeStorageResponse.newBuilder().addAllTopics(topics(found));
            features.accept(response);
            look(0, response, loop, reply);
        }));
    }

    /** One disk after the other; whoever asked gives up if one hangs. */
    private void look(
            int next,
            DescribeStorageResponse.Builder response,
            EventLoop loop,
            CallReply<DescribeStorageResponse> reply) {
        if (next == disks.size()) {
            unusable.get()
                    .forEach(directory -> response.addDirectories(DataDirectory.newBuilder()
                            .setPath(directory.path().toString())
                            .setFreeBytes(-1)
                            .setTotalBytes(-1)
                            .setFailure(directory.reason())));
            reply.reply(response.build());
            return;
        }
        DiskLogs disk = disks.get(next);
        if (disk.failure() != null) {
            response.addDirectories(directory(disk, new DiskSpace(-1, -1, 0)).setFailure(disk.failure()));
            look(next + 1, response, loop, reply);
            return;
        }
        disk.lookAtSpace(space -> loop.execute(() -> {
            response.addDirectories(directory(disk, space));
            look(next + 1, response, loop, reply);
        }));
    }

    private static DataDirectory.Builder directory(DiskLogs disk, DiskSpace space) {
        return DataDirectory.newBuilder()
                .setPath(disk.directory().toString())
                .setFreeBytes(space.freeBytes())
                .setTotalBytes(space.totalBytes())
                .setReserveBytes(space.reserveBytes())
                .setFull(disk.isFull());
    }

    private List<TopicStorage> topics(List<ReplicaFigures> found) {
        TreeMap<String, TopicStorage.Builder> topics = new TreeMap<>();
        for (ReplicaFigures replica : found) {
            String name = replica.partition().topic();
            TopicImage topic = view.image().topic(name);
            if (topic != null) {
                UUID directory = logs.directoryId(
                        new TopicIdPartition(topic.id(), replica.partition().partition()));
                topics.computeIfAbsent(name, fresh -> TopicStorage.newBuilder().setTopic(name))
                        .addPartitions(replica.partition().partition())
                        .addBytes(replica.size().bytes())
                        .addDirectories(places.getOrDefault(directory, 0));
            }
        }
        return topics.values().stream().map(TopicStorage.Builder::build).toList();
    }
}
