package io.lograft.server.assembly;

import io.lograft.base.EventLoop;
import io.lograft.base.NetServer;
import io.lograft.broker.BrokerCore;
import io.lograft.features.api.monitoring.HealthCheck;
import io.lograft.features.api.monitoring.MetricSink;
import io.lograft.features.api.monitoring.Monitoring;
import io.lograft.features.api.monitoring.ShareGroupSample;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.DescribeProblemsResponse;
import io.lograft.proto.v1.DescribeStorageResponse;
import io.lograft.server.bridge.LossWatch;
import io.lograft.server.health.GroupProblems;
import io.lograft.server.health.NodeProblems;
import io.lograft.server.health.ReplicaProblems;
import io.lograft.server.lag.GroupFigures;
import io.lograft.server.lag.GroupLag;
import io.lograft.server.lag.LagSettings;
import io.lograft.server.options.GroupOptions;
import io.lograft.server.options.LiveOptions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** A broker's health checks and its samples of group lag, and what features add to them. */
public final class BrokerMonitoring implements Monitoring {
    private final MetricSink metrics;
    private final EventLoop loop;
    private final NodeProblems problems;
    private final List<Consumer<DescribeStorageResponse.Builder>> storage = new CopyOnWriteArrayList<>();
    private final List<Consumer<List<ShareGroupSample>>> shareGroups = new CopyOnWriteArrayList<>();
    private volatile GroupFigures groups = GroupFigures.NONE;

    BrokerMonitoring(int brokerId, BrokerCore core, BrokerPlatform platform, LossWatch losses, LiveOptions live) {
        this.metrics = platform.observers().metrics();
        this.loop = platform.loops().monitoring();
        this.problems = new NodeProblems(brokerId, loop);
        problems.watch(new ReplicaProblems(
                brokerId, core.view()::image, losses::elections, losses::damagedReplicas, loop.clock()));
        problems.watch(new GroupProblems(brokerId, () -> groups));
        new GroupLag(
                        core.dataPlane().groups(),
                        core.view()::image,
                        core.cluster().asNode(),
                        loop,
                        () -> new LagSettings(
                                live.get(GroupOptions.LAG_OF_PARTITIONS), live.get(GroupOptions.LAGS_MAX)),
                        sampled -> {
                            groups = sampled;
                            shareGroups.forEach(watcher -> watcher.accept(sampled.shareGroups()));
                            platform.observers().groups().accept(sampled);
                        })
                .start();
    }

    void serve(NetServer nodePort) {
        nodePort.serve(
                Rpc.DESCRIBE_PROBLEMS,
                (request, peer, callerLoop, reply) -> loop.execute(() -> {
                    DescribeProblemsResponse described = problems.describe();
                    callerLoop.execute(() -> reply.reply(described));
                }));
    }

    @Override
    public MetricSink metrics() {
        return metrics;
    }

    @Override
    public void watch(HealthCheck check) {
        problems.watch(check);
    }

    /** Adds a check that remembers nothing, and so runs only when somebody asks. */
    public void add(HealthCheck check) {
        problems.add(check);
    }

    @Override
    public void watchShareGroups(Consumer<List<ShareGroupSample>> watcher) {
        shareGroups.add(watcher);
    }

    @Override
    public void describeStorage(Consumer<DescribeStorageResponse.Builder> part) {
        storage.add(part);
    }

    /** Adds what the features report about their storage. */
    public void addStorageOfFeatures(DescribeStorageResponse.Builder response) {
        storage.forEach(part -> part.accept(response));
    }
}
