package io.lograft.broker.tier;

import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.broker.background.Steps;
import io.lograft.broker.link.Links;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.tier.PartitionStatus;
import io.lograft.dataplane.tier.RemoteStorage;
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
import java.util.function.Function;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/** A broker's tiered storage apart from its partitions: checks the store, runs the backups, and serves restores. Thread-safe. */
public final class Tiers {
    private static final Logger LOG = LogManager.getLogger(Tiers.class);

    /** Each holds a cluster's metadata and group offsets. */
    private static final int RESTORES_MAX = 2;

    private final Function<TierResources, TierCluster> local;
    private final Semaphore restores = new Semaphore(RESTORES_MAX);
    private volatile @Nullable TierCluster cluster;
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

    public Tiers(
            MetadataView view, ControllerAccess controller, Barrier barrier, GroupCoordinator groups, Links links) {
        this.local = node -> new TierCluster(node, view, controller, barrier, groups, links);
    }

    /** After the links have started. */
    public void start(TierResources node) {
        TierCluster started = local.apply(node);
        cluster = started;
        node.storage().setLeaderEpochs(started::currentLeaderEpoch);
        node.loop().execute(() -> tick(started, new Jobs(started)));
    }

    private void tick(TierCluster own, Jobs jobs) {
        RemoteStorage storage = own.node().storage();
        ClusterImage image = own.image();
        int broker = own.node().brokerId();
        boolean published = storeId.equals(TierConfigs.storeId(image, broker));
        if (!storage.isConfigured() && published && image.broker(broker) != null) {
            return;
        }
        own.loop().schedule(storage.settings().tickMs(), () -> tick(own, jobs));
        if (!storeId.isEmpty() && storeId.equals(TierConfigs.storeId(image))) {
            storage.setObstacle("");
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
        if (storage.obstacle().isEmpty()) {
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
                        ErrorCode.INVALID_CONFIG, own.node().storage().obstacle());
            }
            if (owner.isPresent()) {
                foundEmpty = false;
                return Steps.done();
            }
            return check.hasMetadata().thenCompose(hasMetadata -> {
                foundEmpty |= !hasMetadata;
                return foundEmpty || storeId.isEmpty() ? Steps.done() : check.markAgain(storeId);
            });
        });
    }

    private CompletableFuture<Void> check(TierCluster own) {
        if (!storeId.isEmpty() || !own.node().storage().isConfigured()) {
            return Steps.done();
        }
        return Steps.of(() -> new StoreCheck(own).run())
                .thenAccept(id -> {
                    storeId = id;
                    LOG.info("Tiered storage is at {}.", own.node().url());
                })
                .exceptionally(failure -> {
                    LograftException why = Steps.cause(failure);
                    if (why.code() == ErrorCode.NO_CONTROLLER) {
                        // This says nothing about the store, so nothing is published until the check is repeated.
                        throw why;
                    }
                    refuse(own, String.valueOf(why.getMessage()));
                    return null;
                });
    }

    private CompletableFuture<Void> publish(TierCluster own) {
        int broker = own.node().brokerId();
        return storeId.equals(TierConfigs.storeId(own.image(), broker))
                ? Steps.done()
                : own.change(TierChange.newBuilder().setStoreId(storeId).setBindStore(broker));
    }

    private static void refuse(TierCluster own, String why) {
        RemoteStorage storage = own.node().storage();
        String obstacle = "remote.storage.url=" + own.node().url() + " cannot be used: " + why;
        if (!isRefused(storage)) {
            LOG.error(
                    "{}. Nothing is uploaded, and evicted records cannot be read here, until that is resolved.",
                    obstacle);
        }
        storage.setObstacle(obstacle);
    }

    private static boolean isRefused(RemoteStorage storage) {
        return storage.obstacle().startsWith("remote.storage.url=");
    }

    public RemoteStorageStatus status() {
        TierCluster own = cluster;
        if (own == null) {
            return RemoteStorageStatus.getDefaultInstance();
        }
        RemoteStorage storage = own.node().storage();
        boolean expected = storage.isConfigured() || TierConfigs.isUsed(own.image());
        RemoteStorageStatus.Builder status = RemoteStorageStatus.newBuilder()
                .setUrl(own.node().url())
                .setChecking(storage.isConfigured()
                        && !isRefused(storage)
                        && !(storage.obstacle().isEmpty()
                                && TierConfigs.hasStore(own.image(), own.node().brokerId())))
                .setUploadIntervalMs(storage.settings().uploadIntervalMs())
                .setProblem(expected && !storage.obstacle().isEmpty() ? storage.obstacle() : backupProblem);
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

    public List<Call<?, ?>> calls() {
        return List.of(new Call<>(
                Rpc.RESTORE,
                RequestKind.RESTORE,
                message -> Resource.cluster(),
                RestoreResponse::getError,
                (message, request, reply) -> restore(message, reply)));
    }

    private void restore(RestoreRequest request, CallReply<RestoreResponse> reply) {
        TierCluster own = cluster;
        if (own == null || !restores.tryAcquire()) {
            reply.fail(
                    ErrorCode.NOT_READY,
                    own == null
                            ? "the node is starting; retry"
                            : "the node is serving " + RESTORES_MAX + " restores; retry");
            return;
        }
        own.loop().execute(() -> {
            var unused = Steps.of(() -> RestoreStep.run(own, request))
                    .exceptionally(failure -> {
                        LograftException why = Steps.cause(failure);
                        return RestoreResponse.newBuilder()
                                .setError(Messages.error(why.code(), String.valueOf(why.getMessage())))
                                .build();
                    })
                    .thenAccept(response -> {
                        restores.release();
                        reply.reply(response);
                    });
        });
    }
}
