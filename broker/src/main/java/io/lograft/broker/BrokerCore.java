package io.lograft.broker;

import io.lograft.base.EventLoop;
import io.lograft.broker.background.Background;
import io.lograft.broker.coordinator.Coordinators;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ControllerChanges;
import io.lograft.broker.metadata.InternalTopicCreation;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.RequestChain;
import io.lograft.dataplane.DataPlane;

/**
 * The parts on which a broker's own calls and those of its features are built. Thread-safe.
 *
 * @param intake owns the block of producer IDs
 * @param planner computes reassignment plans and long lists, which can take seconds
 */
public record BrokerCore(
        RequestChain chain,
        DataPlane dataPlane,
        ClusterAccess cluster,
        EventLoop intake,
        EventLoop planner,
        Background background,
        Coordinators coordinators) {
    public static BrokerCore of(
            RequestChain chain,
            DataPlane dataPlane,
            ClusterAccess cluster,
            EventLoop intake,
            EventLoop planner,
            EventLoop background) {
        ControllerChanges changes =
                new ControllerChanges(cluster.controller(), new Barrier(cluster.controller(), cluster.view()));
        InternalTopicCreation topics = new InternalTopicCreation(changes, cluster.expectedBrokers());
        return new BrokerCore(
                chain,
                dataPlane,
                cluster,
                intake,
                planner,
                new Background(background, cluster.view(), topics, cluster.net(), dataPlane.groups()),
                new Coordinators(dataPlane, cluster.view(), cluster.net(), topics));
    }

    public MetadataView view() {
        return cluster.view();
    }

    public ControllerChanges changes() {
        return background.internalTopics().changes();
    }

    public NodeMemory memory() {
        return chain.memory();
    }
}
