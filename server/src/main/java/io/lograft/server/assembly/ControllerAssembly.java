package io.lograft.server.assembly;

import io.lograft.base.EventLoop;
import io.lograft.base.Net;
import io.lograft.base.Rng;
import io.lograft.metadata.balance.Balancer;
import io.lograft.metadata.balance.DiskSurvey;
import io.lograft.metadata.controller.Controller;
import io.lograft.metadata.controller.ControllerSettings;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.log.MetadataLog;
import io.lograft.metadata.session.ControllerEndpoint;
import io.lograft.server.options.NodeOptions;
import java.util.List;

/** Builds a voter's controller. Its endpoint exists first, because the node port opens before the metadata log does. */
public final class ControllerAssembly {
    private final int nodeId;
    private final EventLoop loop;
    private final Rng rng;
    private final ControllerEndpoint endpoint;

    /**
     * Starts nothing.
     *
     * @param loop owns the controller
     * @param feed encodes metadata for brokers
     */
    public ControllerAssembly(NodeOptions options, EventLoop loop, EventLoop feed, Net net, Rng rng) {
        this.nodeId = options.nodeId().value();
        this.loop = loop;
        this.rng = rng;
        this.endpoint =
                new ControllerEndpoint(nodeId, loop, feed, loop.clock(), rng, net, BrokerSettings.sessions(options));
    }

    public ControllerEndpoint endpoint() {
        return endpoint;
    }

    /** A controller on this log, which the endpoint serves from now on. The caller starts it. */
    public Controller open(MetadataLog log, EventLoop planner, DiskSurvey disks) {
        Balancer balancer = new Balancer(loop, planner, disks);
        Controller controller =
                new Controller(nodeId, loop, log, rng, ControllerSettings.DEFAULTS, List.of(endpoint, balancer));
        endpoint.onImageLoaded(ClusterImage.EMPTY);
        endpoint.attach(controller);
        balancer.attach(controller);
        return controller;
    }
}
