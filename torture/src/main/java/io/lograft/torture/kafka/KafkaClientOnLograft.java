package io.lograft.torture.kafka;

import io.lograft.base.Clock;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeKind;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.torture.cluster.ClusterView;
import io.lograft.torture.load.ClusterClient;
import io.lograft.torture.load.kafka.KafkaClusterClient;
import io.lograft.torture.replica.ReplicaFormat;
import io.lograft.torture.scenario.harness.BrokerUnderTest;
import io.lograft.torture.scenario.harness.LograftUnderTest;
import org.jspecify.annotations.NullMarked;

/** Lograft's nodes, loaded through Kafka's Java client. */
@NullMarked
public record KafkaClientOnLograft(LograftUnderTest lograft) implements BrokerUnderTest {
    @Override
    public NodeKind nodes(NodeCommand command) {
        return lograft.nodes(command);
    }

    @Override
    public ClusterView view(Clock clock, ClientAccess admin) {
        return lograft.view(clock, admin);
    }

    @Override
    public ClusterClient connect(ClientAccess access) {
        return new KafkaClusterClient(access);
    }

    @Override
    public boolean usesKafkaClient() {
        return true;
    }

    @Override
    public ReplicaFormat replicas() {
        return lograft.replicas();
    }
}
