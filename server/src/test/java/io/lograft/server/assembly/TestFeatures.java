package io.lograft.server.assembly;

import io.lograft.base.real.SystemRng;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.BrokerCore;
import io.lograft.features.api.monitoring.HealthCheck;
import io.lograft.features.api.monitoring.MetricSink;
import io.lograft.features.api.monitoring.Monitoring;
import io.lograft.features.api.monitoring.ShareGroupSample;
import io.lograft.proto.v1.DescribeStorageResponse;
import io.lograft.server.bridge.DeferredServices;
import io.lograft.server.feature.Features;
import io.lograft.server.feature.RealEnvironment;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.OptionsException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Installs the real features on a broker whose other parts are fakes. */
public final class TestFeatures implements Monitoring {
    private TestFeatures() {}

    public static BrokerApi install(BrokerCore core) {
        try {
            NodeOptions options = NodeOptions.read(null, Map.of(), List.of(), Path.of("/"));
            RealEnvironment node = new RealEnvironment(options, 1 << 30, 1, new SystemRng(), (what, why) -> {
                throw new AssertionError(what, why);
            });
            return new Installation(1, core, null, new DeferredServices(), new TestFeatures())
                    .install(Features.create(node));
        } catch (OptionsException refused) {
            throw new AssertionError(refused);
        }
    }

    @Override
    public MetricSink metrics() {
        return BrokerPlatform.Observers.NONE.metrics();
    }

    @Override
    public void watch(HealthCheck check) {}

    @Override
    public void watchShareGroups(Consumer<List<ShareGroupSample>> watcher) {}

    @Override
    public void describeStorage(Consumer<DescribeStorageResponse.Builder> part) {}
}
