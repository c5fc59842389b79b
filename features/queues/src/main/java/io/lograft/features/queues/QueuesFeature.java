package io.lograft.features.queues;

import io.lograft.base.Clock;
import io.lograft.base.Net;
import io.lograft.base.StreamType;
import io.lograft.broker.BrokerCore;
import io.lograft.broker.request.StreamCall;
import io.lograft.features.api.Feature;
import io.lograft.features.api.FeatureDefinition;
import io.lograft.features.api.FeatureHost;
import io.lograft.features.api.NodeEnvironment;
import io.lograft.features.api.monitoring.MetricGroup;
import io.lograft.features.api.monitoring.Monitoring;
import io.lograft.features.queues.delivery.Queues;
import io.lograft.features.queues.grpc.LeaseStream;
import io.lograft.features.queues.kafka.ShareConnection;
import io.lograft.features.queues.monitoring.QueueDescriptions;
import io.lograft.features.queues.monitoring.QueueMetrics;
import io.lograft.features.queues.monitoring.QueueProblems;
import io.lograft.features.queues.monitoring.QueueStatus;
import io.lograft.proto.Rpc;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Queues. They need nothing of the machine, so the definition is also the feature of any broker. */
public final class QueuesFeature implements FeatureDefinition, Feature {
    @Override
    public List<MetricGroup> metrics() {
        return List.of(QueueMetrics.GROUP);
    }

    @Override
    public Feature create(NodeEnvironment node) {
        return this;
    }

    @Override
    public List<StreamType<?, ?>> nodePortStreams() {
        return List.of(Rpc.LEASE);
    }

    @Override
    public void install(FeatureHost host) {
        BrokerCore core = host.core();
        Net asNode = core.cluster().asNode();
        Queues queues = new Queues(core.chain(), core.dataPlane(), core.view(), core.coordinators(), asNode);
        host.requests()
                .serve(new StreamCall<>(
                        Rpc.LEASE,
                        StreamCall.Throttling.RECORDS,
                        (link, caller, loop) -> new LeaseStream(queues, caller, link, loop)));
        host.serveKafka(() -> ShareConnection.routes(queues));
        host.requests().describeShareGroupsWith(new QueueDescriptions(core.view()::image, asNode));
        monitor(host.monitoring(), core.intake().clock());
    }

    private static void monitor(Monitoring monitoring, Clock clock) {
        AtomicReference<List<QueueStatus>> newest = new AtomicReference<>(List.of());
        monitoring.watchShareGroups(samples -> newest.set(samples.stream()
                .flatMap(sample -> QueueStatus.of(sample, clock.wallMs()).stream())
                .toList()));
        Supplier<List<QueueStatus>> queues = () -> Objects.requireNonNull(newest.get());
        new QueueMetrics(monitoring.metrics(), queues).bind();
        monitoring.watch(new QueueProblems(queues, clock));
    }
}
