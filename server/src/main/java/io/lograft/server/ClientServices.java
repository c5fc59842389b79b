package io.lograft.server;

import io.grpc.BindableService;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionService;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.lograft.base.EventLoop;
import io.lograft.base.NetServer;
import io.lograft.client.grpc.MethodTable;
import io.lograft.dataplane.DataPlane;
import io.lograft.metadata.balance.BrokerDisks;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterLogLevelsRequest;
import io.lograft.proto.v1.AlterLogLevelsResponse;
import io.lograft.proto.v1.DescribeLogLevelsRequest;
import io.lograft.proto.v1.DescribeLogLevelsResponse;
import io.lograft.proto.v1.DescribeStorageRequest;
import io.lograft.proto.v1.DescribeStorageResponse;
import io.lograft.server.bridge.ControllerAccess;
import io.lograft.server.bridge.MetadataView;
import io.lograft.server.grpc.GrpcServer;
import io.lograft.server.memory.NodeMemory;
import io.lograft.server.service.AdminCalls;
import io.lograft.server.service.Barrier;
import io.lograft.server.service.BrokerAddresses;
import io.lograft.server.service.BrokerCalls;
import io.lograft.server.service.DeleteRecordsService;
import io.lograft.server.service.DescribeClusterService;
import io.lograft.server.service.DescribeConfigService;
import io.lograft.server.service.DescribeTopicsService;
import io.lograft.server.service.FetchService;
import io.lograft.server.service.GroupServices;
import io.lograft.server.service.ImageHints;
import io.lograft.server.service.LeaderHints;
import io.lograft.server.service.ListOffsetsService;
import io.lograft.server.service.ListReassignmentsService;
import io.lograft.server.service.PlanCalls;
import io.lograft.server.service.ProduceService;
import io.lograft.server.service.RequestKind;
import io.lograft.server.service.RequestListener;
import io.lograft.server.service.WatchMetadataService;
import java.util.List;
import java.util.function.Supplier;

/** The table of what is served on the client port, and to the gateways of other nodes on the node port. */
final class ClientServices {
    private final HealthStatusManager health = new HealthStatusManager();
    private final DataPlane dataPlane;
    private final ControllerAccess controller;
    private final MetadataView view;
    private final GroupServices groups;
    private final Supplier<List<Integer>> voters;
    private final GatewayParts gateway;
    private final RequestListener listener;

    ClientServices(
            DataPlane dataPlane,
            ControllerAccess controller,
            MetadataView view,
            GroupServices groups,
            Supplier<List<Integer>> voters,
            GatewayParts gateway,
            RequestListener listener) {
        this.dataPlane = dataPlane;
        this.controller = controller;
        this.view = view;
        this.groups = groups;
        this.voters = voters;
        this.gateway = gateway;
        this.listener = listener;
        setServing(false);
    }

    /**
     * Registers everything with the client port.
     *
     * @param planner works out plans, which may take seconds
     */
    void serve(GrpcServer port, NodeMemory memory, EventLoop planner) {
        Barrier barrier = new Barrier(controller, view);
        serveLog(port, memory, BrokerAddresses.OF_CLIENT_PORTS);
        groups.serveClients(port);
        gateway.gateway().serve(port);
        new AdminCalls(controller, barrier, listener).serve(port);
        serveSettings(port, barrier);
        port.serve(Rpc.LIST_PARTITION_REASSIGNMENTS, new ListReassignmentsService(barrier, view, listener));
        new PlanCalls(barrier, view, new BrokerDisks(gateway.net()), planner, listener).serve(port);
        port.serve(Rpc.DESCRIBE_CLUSTER, new DescribeClusterService(barrier, view, voters, listener));
        port.serve(Rpc.DESCRIBE_TOPICS, new DescribeTopicsService(barrier, view, listener));
        port.serve(health.getHealthService());
        port.serve(ProtoReflectionServiceV1.newInstance());
        port.serve(reflectionForOldTools());
    }

    private void serveSettings(GrpcServer port, Barrier barrier) {
        BrokerCalls brokers = new BrokerCalls(gateway.net(), view, listener);
        port.serve(Rpc.DESCRIBE_CONFIG, new DescribeConfigService(barrier, view, brokers, listener));
        port.serve(
                Rpc.DESCRIBE_LOG_LEVELS,
                brokers.passedOn(
                        RequestKind.DESCRIBE_LOG_LEVELS,
                        Rpc.DESCRIBE_LOG_LEVELS,
                        DescribeLogLevelsRequest::getBroker,
                        error -> DescribeLogLevelsResponse.newBuilder()
                                .setError(error)
                                .build()));
        port.serve(
                Rpc.ALTER_LOG_LEVELS,
                brokers.passedOn(
                        RequestKind.ALTER_LOG_LEVELS,
                        Rpc.ALTER_LOG_LEVELS,
                        AlterLogLevelsRequest::getBroker,
                        error -> AlterLogLevelsResponse.newBuilder()
                                .setError(error)
                                .build()));
        port.serve(
                Rpc.DESCRIBE_STORAGE,
                brokers.passedOn(
                        RequestKind.DESCRIBE_STORAGE,
                        Rpc.DESCRIBE_STORAGE,
                        DescribeStorageRequest::getBroker,
                        error -> DescribeStorageResponse.newBuilder()
                                .setError(error)
                                .build()));
    }

    @SuppressWarnings("deprecation") // Tools of before 2023 know no other version.
    private static BindableService reflectionForOldTools() {
        return ProtoReflectionService.newInstance();
    }

    /** Registers with the node port what gateways use. */
    void serveGateways(NetServer nodePort, NodeMemory memory) {
        serveLog(nodePort, memory, BrokerAddresses.OF_NODE_PORTS);
        groups.serveMembers(nodePort, BrokerAddresses.OF_NODE_PORTS);
    }

    private void serveLog(NetServer port, NodeMemory memory, BrokerAddresses addresses) {
        LeaderHints hints = new ImageHints(view::image, addresses);
        port.serve(Rpc.PRODUCE, new ProduceService(dataPlane, hints, memory.produce(), listener));
        port.serve(Rpc.FETCH, new FetchService(dataPlane, hints, memory, listener));
        port.serve(Rpc.DELETE_RECORDS, new DeleteRecordsService(dataPlane, hints, listener));
        port.serve(Rpc.LIST_OFFSETS, new ListOffsetsService(dataPlane, hints, listener));
        port.serve(Rpc.INIT_PRODUCER, gateway.producerIds());
        port.serve(Rpc.WATCH_METADATA, new WatchMetadataService(view, addresses, memory));
    }

    /** What {@code grpc.health.v1} answers, for the node as a whole and for each of its services. */
    void setServing(boolean serving) {
        ServingStatus status = serving ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
        health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
        MethodTable.publicServices().forEach(service -> health.setStatus(service.getName(), status));
    }
}
