package io.lograft.server.service;

import io.lograft.base.NetServer;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.proto.Rpc;
import io.lograft.server.bridge.ControllerAccess;
import io.lograft.server.bridge.MetadataView;
import java.util.List;
import java.util.function.Supplier;

/** The table of what is served about consumer groups, on the client port and, for gateways, on the node port. */
public final class GroupServices {
    private final GroupCoordinator coordinator;
    private final ControllerAccess controller;
    private final MetadataView view;
    private final Supplier<List<Integer>> expectedBrokers;
    private final RequestListener listener;

    /** @param expectedBrokers ids of brokers that belong to the cluster, also if they have never registered */
    public GroupServices(
            GroupCoordinator coordinator,
            ControllerAccess controller,
            MetadataView view,
            Supplier<List<Integer>> expectedBrokers,
            RequestListener listener) {
        this.coordinator = coordinator;
        this.controller = controller;
        this.view = view;
        this.expectedBrokers = expectedBrokers;
        this.listener = listener;
    }

    /** What members need, and what is asked from outside. */
    public void serveClients(NetServer port) {
        serveMembers(port, BrokerAddresses.OF_CLIENT_PORTS);
        CoordinatorHints hints = new CoordinatorHints(view::image, BrokerAddresses.OF_CLIENT_PORTS);
        new GroupCalls(coordinator, new GroupMessages(view::image), hints, listener).serve(port);
    }

    /** @param addresses of which ports the coordinators are named */
    public void serveMembers(NetServer port, BrokerAddresses addresses) {
        GroupMessages messages = new GroupMessages(view::image);
        CoordinatorHints hints = new CoordinatorHints(view::image, addresses);
        port.serve(
                Rpc.FIND_COORDINATOR,
                new FindCoordinatorService(
                        controller, new Barrier(controller, view), hints, expectedBrokers, listener));
        port.serve(
                Rpc.JOIN_GROUP,
                new JoinGroupService(
                        coordinator, messages, hints, listener, addresses == BrokerAddresses.OF_NODE_PORTS));
    }
}
