package io.lograft.features.tiering;

import io.lograft.base.real.ThreadWorkerPool;
import io.lograft.features.api.Feature;
import io.lograft.features.api.FeatureDefinition;
import io.lograft.features.api.NodeEnvironment;
import io.lograft.features.api.monitoring.MetricGroup;
import io.lograft.features.api.option.MemoryShare;
import io.lograft.features.api.option.OptionSection;
import io.lograft.features.api.option.Options;
import io.lograft.features.tiering.backup.TierMetrics;
import io.lograft.features.tiering.backup.TierResources;
import io.lograft.features.tiering.backup.TieredStorage;
import io.lograft.features.tiering.partition.RemoteSettings;
import io.lograft.features.tiering.partition.RemoteStorage;
import io.lograft.features.tiering.store.StoreUrl;
import io.lograft.metadata.op.TierConfigs;
import java.util.List;
import java.util.Optional;

/** Tiered storage in S3 or in a shared directory. */
public final class TieringDefinition implements FeatureDefinition {

    @Override
    public List<OptionSection> options() {
        return List.of(TierOptions.SECTION);
    }

    @Override
    public List<MemoryShare> memoryShares() {
        return List.of(new MemoryShare(TierOptions.BYTES_MAX, 16, 8, 512, 1, 0, TierOptions.URL));
    }

    @Override
    public List<String> checkOptions(Options options) {
        boolean byDefault = Boolean.parseBoolean(options.clusterSettings().get(TierConfigs.DEFAULT_ENABLE));
        return byDefault && options.find(TierOptions.URL).isEmpty()
                ? List.of(TierConfigs.DEFAULT_ENABLE + "=true needs a store; set " + TierOptions.URL.name())
                : List.of();
    }

    @Override
    public List<MetricGroup> metrics() {
        return List.of(TierMetrics.GROUP);
    }

    @Override
    public Feature create(NodeEnvironment node) {
        Options options = node.options();
        Stores stores = new Stores(options);
        Optional<StoreUrl> url = options.find(TierOptions.URL);
        ThreadWorkerPool uploaders = new ThreadWorkerPool("remote-upload", RemoteStorage.UPLOADERS, node.fatal());
        ThreadWorkerPool readers = new ThreadWorkerPool("remote-read", RemoteStorage.READERS, node.fatal());
        RemoteSettings settings = RemoteSettings.of(
                options.get(TierOptions.UPLOAD_INTERVAL),
                options.get(TierOptions.BYTES_MAX),
                options.get(TierOptions.SCRUB_INTERVAL));
        RemoteStorage storage =
                new RemoteStorage(url.map(stores::open).orElse(null), settings, uploaders, readers, node.rng());
        return new TieredStorage(
                new TierResources(storage, url.map(StoreUrl::toString).orElse(""), stores::openToRestore, () -> {
                    // Running requests are abandoned, as in a crash.
                    uploaders.closeWithin(0);
                    readers.closeWithin(0);
                }));
    }
}
