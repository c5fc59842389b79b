package io.lograft.torture.scenario.harness;

import io.lograft.base.Clock;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeKind;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.torture.cluster.ClusterView;
import io.lograft.torture.load.ClusterClient;
import io.lograft.torture.replica.ReplicaFormat;

/** The broker that is broken. All that scenarios do to another one than Lograft, and ask of it, goes through this. */
public interface BrokerUnderTest {
    /**
     * Its nodes.
     *
     * @param lograft what starts them, if they are Lograft's
     */
    NodeKind nodes(NodeCommand lograft);

    ClusterView view(Clock clock, ClientAccess admin);

    /** Its own client library. */
    ClusterClient connect(ClientAccess access);

    /** Whether {@link #connect} returns Kafka's Java client. */
    boolean usesKafkaClient();

    /** How its nodes keep a log. */
    ReplicaFormat replicas();
}
