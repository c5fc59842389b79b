package io.lograft.gateway;

import io.lograft.base.NetServer;
import io.lograft.base.TopicId;
import io.lograft.base.sim.SimLoop;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.BrokerCore;
import io.lograft.broker.BrokerExtensions;
import io.lograft.broker.ClusterAccess;
import io.lograft.broker.audit.ChangeLog;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Authorizer;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Quotas;
import io.lograft.broker.request.RequestChain;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.metadata.image.TestImages;
import io.lograft.proto.Rpc;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.server.FakeController;
import io.lograft.server.FakeCoordinator;
import io.lograft.server.bridge.DeferredServices;
import io.lograft.server.service.FakeDataPlane;
import io.lograft.server.service.GrpcFrontEnd;
import java.util.List;

/** The server's gRPC front end on a fake coordinator: node 1 coordinates all groups. */
final class FrontEndGroups implements GatewayBench.Groups {
    final FakeCoordinator coordinator = new FakeCoordinator();
    private final TestImages history = new TestImages();
    private SimLoop loop;
    private MetadataView metadata;

    @Override
    public void onTopic(TopicId id, String name, int partitions) {
        publish(TestImages.topic(id, name), TestImages.partitions(id, partitions, 1));
    }

    @Override
    public void serve(NetServer nodePort, FakeNode first) {
        if (metadata == null) {
            loop = first.loop;
            metadata = new MetadataView(loop);
            startCoordinator();
        }
        RequestChain chain = new RequestChain(
                Authorizer.ALLOW_ALL,
                Quotas.UNLIMITED,
                new NodeMemory(1 << 20, 1 << 20, 1 << 20, 1 << 20),
                new ChangeLog(metadata),
                first);
        ClusterAccess cluster = new ClusterAccess(metadata, new FakeController(), null, null, List::of, List::of);
        DeferredServices groupsOnly = new DeferredServices();
        groupsOnly.defer(nodePort, Rpc.FIND_COORDINATOR);
        groupsOnly.defer(nodePort, Rpc.JOIN_GROUP);
        new GrpcFrontEnd(
                        new BrokerApi(
                                BrokerCore.of(
                                        chain,
                                        new FakeDataPlane(coordinator),
                                        cluster,
                                        first.loop,
                                        first.loop,
                                        first.loop),
                                new BrokerExtensions()),
                        Listener.NODE)
                .serveGateways(groupsOnly);
    }

    private void publish(MetadataRecord... records) {
        loop.execute(() -> metadata.publish(history.step(records)));
    }

    private void startCoordinator() {
        MetadataRecord.Builder first = TestImages.broker(1, "a").toBuilder();
        first.getBrokerRegistrationBuilder().getNodeEndpointBuilder().setHost("node-1");
        TopicId groups = new TopicId(1, 1);
        publish(
                TestImages.cluster(),
                first.build(),
                TestImages.topic(groups, GroupCoordinator.TOPIC),
                TestImages.partitions(groups, 1, 1));
    }
}
