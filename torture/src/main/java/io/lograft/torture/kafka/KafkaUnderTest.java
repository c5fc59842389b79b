package io.lograft.torture.kafka;

import io.lograft.base.Clock;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeKind;
import io.lograft.testkit.kafka.KafkaJava;
import io.lograft.testkit.kafka.KafkaNodes;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.torture.cluster.ClusterView;
import io.lograft.torture.load.ClusterClient;
import io.lograft.torture.load.kafka.KafkaClusterClient;
import io.lograft.torture.replica.ReplicaFormat;
import io.lograft.torture.scenario.harness.BrokerUnderTest;
import java.nio.file.Path;
import java.util.Map;

/**
 * Apache Kafka as its project ships it: KRaft, every node broker and controller, its own defaults.
 *
 * @param libraries the directory of Kafka's jars
 * @param options of every node, in place of its defaults
 */
public record KafkaUnderTest(Path libraries, Map<String, String> options) implements BrokerUnderTest {
    @Override
    public NodeKind nodes(NodeCommand lograft) {
        return new KafkaNodes(new KafkaJava(libraries, KafkaJava.AS_SHIPPED), options);
    }

    @Override
    public ClusterView view(Clock clock, ClientAccess admin) {
        return new KafkaView();
    }

    @Override
    public ClusterClient connect(ClientAccess access) {
        return new KafkaClusterClient(access);
    }

    @Override
    public ReplicaFormat replicas() {
        return ReplicaFormat.KAFKA;
    }

    @Override
    public boolean usesKafkaClient() {
        return true;
    }
}
