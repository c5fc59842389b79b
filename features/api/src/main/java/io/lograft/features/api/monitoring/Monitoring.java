package io.lograft.features.api.monitoring;

import io.lograft.proto.v1.DescribeStorageResponse;
import java.util.List;
import java.util.function.Consumer;

/** Where a feature reports its state. */
public interface Monitoring {
    MetricSink metrics();

    /** The check runs when somebody asks for the cluster's health, and also every few seconds, so that it can remember what it has seen. */
    void watch(HealthCheck check);

    /** The watcher gets each sample of all share groups, about every ten seconds, on the monitoring loop. */
    void watchShareGroups(Consumer<List<ShareGroupSample>> watcher);

    /** Adds to the response that describes this broker's storage. Called on any thread. */
    void describeStorage(Consumer<DescribeStorageResponse.Builder> part);
}
