package io.lograft.server.tier;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.FatalHandler;
import io.lograft.base.LograftException;
import io.lograft.base.ObjectStore;
import io.lograft.base.Rng;
import io.lograft.base.real.DirectoryStore;
import io.lograft.base.real.ThreadWorkerPool;
import io.lograft.base.text.Values;
import io.lograft.broker.tier.TierResources;
import io.lograft.broker.tier.Tiers;
import io.lograft.dataplane.tier.PartitionStatus;
import io.lograft.dataplane.tier.RemoteRequests;
import io.lograft.dataplane.tier.RemoteSettings;
import io.lograft.dataplane.tier.RemoteStorage;
import io.lograft.proto.v1.RemoteStorageStatus;
import io.lograft.server.metrics.Metric;
import io.lograft.server.metrics.NodeMetrics;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.StoreUrl;
import io.lograft.server.options.TierOptions;
import java.net.URI;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Opens a broker's object stores, and starts its tiered storage. Thread-safe. */
public final class NodeTier {
    static final int UPLOADERS = 8;
    static final int READERS = 16;

    private final NodeOptions options;
    private final ThreadWorkerPool uploaders;
    private final ThreadWorkerPool readers;
    private final RemoteStorage storage;
    private @Nullable S3Clients s3;

    /** Starts no thread, and does no I/O. */
    public NodeTier(NodeOptions options, Rng rng, FatalHandler fatal) {
        this.options = options;
        this.uploaders = new ThreadWorkerPool("remote-upload", UPLOADERS, fatal);
        this.readers = new ThreadWorkerPool("remote-read", READERS, fatal);
        RemoteSettings settings = RemoteSettings.of(
                options.get(TierOptions.UPLOAD_INTERVAL),
                options.get(TierOptions.BYTES_MAX),
                options.get(TierOptions.SCRUB_INTERVAL));
        this.storage = new RemoteStorage(
                options.find(TierOptions.URL).map(this::open).orElse(null), settings, uploaders, readers, rng);
    }

    public RemoteStorage storage() {
        return storage;
    }

    private synchronized ObjectStore open(StoreUrl url) {
        if (url.isDirectory()) {
            return new DirectoryStore(Path.of(url.path()));
        }
        try {
            Class.forName(
                    "software.amazon.awssdk.services.s3.S3Client",
                    false,
                    getClass().getClassLoader());
        } catch (ClassNotFoundException absent) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG,
                    url
                            + " needs the AWS SDK; add software.amazon.awssdk:s3 and url-connection-client to the class path",
                    absent);
        }
        if (s3 == null) {
            Optional<URI> endpoint = options.find(TierOptions.ENDPOINT);
            s3 = new S3Clients(
                    endpoint,
                    options.find(TierOptions.REGION)
                            .or(() -> endpoint.map(any -> System.getenv().getOrDefault("AWS_REGION", "us-east-1"))));
        }
        return s3.store(url.bucket(), url.path());
    }

    private ObjectStore openToRestore(String url) {
        try {
            return open(StoreUrl.parse(url));
        } catch (IllegalArgumentException malformed) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG,
                    Values.shown(url) + " " + malformed.getMessage() + "; give the lost cluster's remote.storage.url",
                    malformed);
        }
    }

    /** On the loop of the links, once they have started. */
    public void start(Tiers tiers, EventLoop loop, NodeMetrics metrics) {
        String url = options.find(TierOptions.URL).map(StoreUrl::toString).orElse("");
        tiers.start(new TierResources(options.nodeId().value(), loop, storage, url, this::openToRestore));
        metrics.bind(
                Metric.REMOTE_BYTES,
                () -> storage.partitions().stream()
                        .mapToLong(PartitionStatus::remoteBytes)
                        .sum());
        metrics.bindAll(Metric.REMOTE_OVERDUE, into -> {
            long dueMs = loop.clock().wallMs() - storage.settings().uploadIntervalMs();
            into.value(storage.partitions().stream()
                            .mapToLong(partition -> partition.lagMs(dueMs))
                            .max()
                            .orElse(0)
                    / 1e3);
        });
        metrics.bind(Metric.REMOTE_PROBLEMS, () -> {
            RemoteStorageStatus status = tiers.status();
            return (status.getProblem().isEmpty() ? 0 : 1)
                    + status.getPartitionsList().stream()
                            .filter(partition -> !partition.getProblem().isEmpty())
                            .count();
        });
        metrics.bind(
                Metric.REMOTE_LOST,
                () -> storage.partitions().stream()
                        .mapToLong(PartitionStatus::lostObjects)
                        .sum());
        metrics.bind(Metric.REMOTE_REPAIRED, storage::repairedObjects);
        metrics.bindAll(
                Metric.REMOTE_REQUESTS,
                into -> Stream.of(RemoteRequests.Kind.values())
                        .forEach(kind -> into.value(
                                (double) storage.requests().count(kind),
                                kind.name().toLowerCase(Locale.ROOT))));
        metrics.bind(Metric.REMOTE_FAILURES, storage.requests()::failures);
    }

    /** Running requests are abandoned, as in a crash. */
    public void close() {
        uploaders.closeWithin(0);
        readers.closeWithin(0);
    }
}
