package io.lograft.torture.cluster;

import io.lograft.testkit.cluster.NodeProcess;
import java.io.IOException;
import java.util.Map;

/** Asks the nodes of a cluster what they know, and creates topics. Thread-safe. */
public interface ClusterView extends AutoCloseable {
    /** The cluster and all its topics, as this node describes them. */
    ClusterState describe(NodeProcess node) throws IOException;

    /** Creates a topic through this node; one that exists is left alone. Records need two replicas in sync. */
    void createTopic(NodeProcess node, String name, int partitions, int replicationFactor, Map<String, String> configs)
            throws IOException;

    @Override
    void close();
}
