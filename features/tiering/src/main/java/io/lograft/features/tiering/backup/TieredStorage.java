package io.lograft.features.tiering.backup;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.replica.ReplicaExtension;
import io.lograft.features.api.Feature;
import io.lograft.features.api.FeatureHost;
import io.lograft.features.tiering.partition.PartitionStatus;
import io.lograft.features.tiering.partition.RemoteStorage;
import io.lograft.features.tiering.partition.ReplicaTier;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.op.TierConfigs;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.TierChange;
import io.lograft.proto.v1.RemoteStorageStatus;
import io.lograft.proto.v1.RestoreRequest;
import io.lograft.proto.v1.RestoreResponse;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** A broker's tiered storage: extends its replicas, checks the store, runs the backups, and serves restores. Thread-safe. */
public final class TieredStorage implements Feature {
    private static final Logger LOG = LogManager.getLogger(TieredStorage.class);

    /** Each holds a cluster's metadata and group offsets. */
    private static final int RESTORES_MAX = 2;

    private final TierResources node;
    private final Semaphore restores = new Semaphore(RESTORES_MAX);

    private volatile String backupProblem = "";

    // Owned by the cluster's loop.
    private String storeId = "";

    /** Whether the store has lacked both its marker and its metadata. It may then be another one, such as an empty mount point. */
    private boolean foundEmpty;

    private record Jobs(
            Backups backups,
            OffsetBackups offsets,
            RepeatedWork checking,
            RepeatedWork savingMetadata,
            RepeatedWork savingOffsets) {
        Jobs(TierCluster own) {
            this(
                    new Backups(own),
                    new OffsetBackups(own),
                    new RepeatedWork(own),
                    new RepeatedWork(own),
                    new RepeatedWork(own));
        }

        String problem() {
            if (!savingMetadata.problem().isEmpty()) {
                return "the last backup of the metadata failed: " + savingMetadata.problem();
            }
            return savingOffsets.problem().isEmpty()
                    ? backups.deletionProblem()
                    : "the last backup of group offsets failed: " + savingOffsets.problem();
        }
    }

    public TieredStorage(TierResources node) {
        this.node = node;
    }

    @Override
    public List<ReplicaExtension.Factory> replicaExtensions() {
        return List.of(replica -> ReplicaTier.of(node.storage(), replica));
    }

    @Override
    public void install(FeatureHost host) {
        TierCluster own = new TierCluster(host.brokerId(), node, host.core().background());
        host.requests()
                .serve(List.of(Call.async(
                        Rpc.RESTORE,
                        RequestKind.RESTORE,
                        message -> Resource.cluster(),
                        RestoreResponse.getDefaultInstance(),
                        (message, request) -> restore(own, message))));
        TierMetrics.bind(
                host.monitoring().metrics(),
                node.storage(),
                () -> status(own),
                own.loop().clock());
        host.monitoring().watch(() -> TierProblems.of(own.brokerId(), status(own)));
        host.monitoring().describeStorage(response -> response.setRemote(status(own)));
        start(own);
    }

    void start(TierCluster own) {
        node.storage().setLeaderEpochs(own::currentLeaderEpoch);
        own.loop().execute(() -> tick(own, new Jobs(own)));
    }

    @Override
    public void close() {
        node.close().run();
    }

    private void tick(TierCluster own, Jobs jobs) {
        RemoteStorage storage = own.node().storage();
        ClusterImage image = own.image();
        int broker = own.brokerId();
        boolean published = storeId.equals(TierConfigs.storeId(image, broker));
        if (!storage.isConfigured() && published && image.broker(broker) != null) {
            return;
        }
        own.loop().schedule(storage.settings().tickMs(), () -> tick(own, jobs));
        if (!storeId.isEmpty() && storeId.equals(TierConfigs.storeId(image))) {
            storage.setBlocker("");
        } else if (!storeId.isEmpty() && published) {
            refuse(
                    own,
                    "the other brokers use another store; give all the same URL, which for a directory needs a shared mount");
        }
        backupProblem = TierConfigs.isRestoring(image)
                ? "a restore has not ended, so no deleted topic's objects are deleted; if none is running, run `lograft restore` again"
                : jobs.problem();
        if (image.broker(broker) == null) {
            return;
        }
        if (image.level().number() < FeatureLevel.TIERED_STORAGE) {
            refuse(
                    own,
                    "it needs feature level " + FeatureLevel.TIERED_STORAGE
                            + "; once all nodes are upgraded, run: lograft feature upgrade");
            return;
        }
        if (storeId.isEmpty() || !published) {
            jobs.checking().runIfDue(() -> true, () -> check(own).thenCompose(checked -> publish(own)));
        }
        if (storage.blocker().isEmpty()) {
            jobs.savingMetadata()
                    .runIfDue(
                            jobs.backups()::isStale,
                            () -> requireOwned(own)
                                    .thenCompose(owned -> jobs.backups().run()));
            jobs.savingOffsets()
                    .runIfDue(
                            () -> false,
                            () -> requireOwned(own)
                                    .thenCompose(owned -> jobs.offsets().run()));
        }
    }

    /** In another cluster's prefix, a backup would overwrite that cluster's, and delete its topics. */
    private CompletableFuture<Void> requireOwned(TierCluster own) {
        StoreCheck check = new StoreCheck(own);
        return check.owner().thenCompose(owner -> {
            if (owner.isPresent() && !owner.get().equals(own.image().clusterId())) {
                storeId = "";
                refuse(own, "another cluster has taken it; give each cluster its own prefix");
                throw new LograftException(
                        ErrorCode.INVALID_CONFIG, own.node().storage().blocker());
            }
            if (owner.isPresent()) {
                foundEmpty = false;
                return LoopFutures.done();
            }
            return check.hasMetadata().thenCompose(hasMetadata -> {
                foundEmpty |= !hasMetadata;
                return foundEmpty || storeId.isEmpty() ? LoopFutures.done() : check.markAgain(storeId);
            });
        });
    }

    private CompletableFuture<Void> check(TierCluster own) {
        if (!storeId.isEmpty() || !own.node().storage().isConfigured()) {
            return LoopFutures.done();
        }
        return LoopFutures.attempt(() -> new StoreCheck(own).run())
                .thenAccept(id -> {
                    storeId = id;
                    LOG.info("Tiered storage is at {}.", own.node().url());
                })
                .exceptionally(failure -> {
                    LograftException why = LoopFutures.expected(failure);
                    if (why.code() == ErrorCode.NO_CONTROLLER) {
                        // This says nothing about the store, so nothing is published until the check is repeated.
                        throw why;
                    }
                    refuse(own, String.valueOf(why.getMessage()));
                    return null;
                });
    }

    private CompletableFuture<Void> publish(TierCluster own) {
        int broker = own.brokerId();
        return storeId.equals(TierConfigs.storeId(own.image(), broker))
                ? LoopFutures.done()
                : own.change(TierChange.newBuilder().setStoreId(storeId).setBindStore(broker));
    }

    private static void refuse(TierCluster own, String why) {
        RemoteStorage storage = own.node().storage();
        String blocker = "remote.storage.url=" + own.node().url() + " cannot be used: " + why;
        if (!isRefused(storage)) {
            LOG.error(
                    "{}. Nothing is uploaded, and evicted records cannot be read here, until that is resolved.",
                    blocker);
        }
        storage.setBlocker(blocker);
    }

    private static boolean isRefused(RemoteStorage storage) {
        return storage.blocker().startsWith("remote.storage.url=");
    }

    RemoteStorageStatus status(TierCluster own) {
        RemoteStorage storage = own.node().storage();
        boolean expected = storage.isConfigured() || TierConfigs.isUsed(own.image());
        RemoteStorageStatus.Builder status = RemoteStorageStatus.newBuilder()
                .setUrl(own.node().url())
                .setChecking(storage.isConfigured()
                        && !isRefused(storage)
                        && !(storage.blocker().isEmpty() && TierConfigs.hasStore(own.image(), own.brokerId())))
                .setUploadIntervalMs(storage.settings().uploadIntervalMs())
                .setProblem(expected && !storage.blocker().isEmpty() ? storage.blocker() : backupProblem);
        long nowMs = own.loop().clock().wallMs();
        storage.partitions().stream()
                .sorted(Comparator.comparing(PartitionStatus::partition))
                .forEach(partition -> status.addPartitionsBuilder()
                        .setTopic(partition.partition().topic())
                        .setPartition(partition.partition().partition())
                        .setRemoteBytes(partition.remoteBytes())
                        .setLagMs(partition.lagMs(nowMs))
                        .setLostObjects(partition.lostObjects())
                        .setProblem(partition.problem()));
        return status.build();
    }

    private CompletableFuture<RestoreResponse> restore(TierCluster own, RestoreRequest request) {
        if (!restores.tryAcquire()) {
            throw new LograftException(ErrorCode.NOT_READY, "the node is serving " + RESTORES_MAX + " restores; retry");
        }
        return LoopFutures.on(own.loop(), () -> RestoreStep.run(own, request))
                .whenComplete((response, failure) -> restores.release());
    }
}
