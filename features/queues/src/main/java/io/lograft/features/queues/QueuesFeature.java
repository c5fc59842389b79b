package io.lograft.features.queues;

import io.lograft.base.Net;
import io.lograft.base.StreamType;
import io.lograft.broker.BrokerCore;
import io.lograft.broker.request.StreamCall;
import io.lograft.features.api.Feature;
import io.lograft.features.api.FeatureDefinition;
import io.lograft.features.api.FeatureHost;
import io.lograft.features.api.NodeEnvironment;
import io.lograft.features.queues.delivery.Queues;
import io.lograft.features.queues.grpc.LeaseStream;
import io.lograft.features.queues.kafka.ShareConnection;
import io.lograft.features.queues.monitoring.QueueDescriptions;
import io.lograft.proto.Rpc;
import java.util.List;

/** Queues. They need nothing of the machine, so the definition is also the feature of any broker. */
public final class QueuesFeature implements FeatureDefinition, Feature {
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
                        StreamCall.Pacing.RECORDS,
                        (link, caller, loop) -> new LeaseStream(queues, caller, link, loop)));
        host.serveKafka(() -> ShareConnection.routes(queues));
        host.requests().describeShareGroupsWith(new QueueDescriptions(core.view()::image, asNode));
    }
}
