package io.lograft.torture.scenario.harness;

import io.lograft.base.Clock;
import io.lograft.testkit.cluster.LograftNodes;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeKind;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.torture.cluster.ClusterView;
import io.lograft.torture.cluster.NodeView;
import io.lograft.torture.load.ClusterClient;
import io.lograft.torture.load.LograftClusterClient;
import io.lograft.torture.replica.ReplicaFormat;
import java.util.Map;

/**
 * What all this is about.
 *
 * @param options of every node
 */
public record LograftUnderTest(Map<String, String> options) implements BrokerUnderTest {
    @Override
    public NodeKind nodes(NodeCommand lograft) {
        return new LograftNodes(lograft, options);
    }

    @Override
    public ClusterView view(Clock clock, ClientAccess admin) {
        return new NodeView(clock, admin);
    }

    @Override
    public ClusterClient connect(ClientAccess access) {
        return new LograftClusterClient(access);
    }

    @Override
    public ReplicaFormat replicas() {
        return ReplicaFormat.LOGRAFT;
    }

    @Override
    public boolean usesKafkaClient() {
        return false;
    }
}
