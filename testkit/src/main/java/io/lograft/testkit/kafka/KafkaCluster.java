package io.lograft.testkit.kafka;

import io.lograft.base.real.SystemClock;
import io.lograft.testkit.Await;
import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.tls.ClientAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.jspecify.annotations.NullMarked;

/** Starts Kafka nodes on free loopback ports, in KRaft's combined mode and with Kafka's defaults. */
@NullMarked
public final class KafkaCluster {
    private static final int REQUEST_TIMEOUT_MS = 5_000;

    private KafkaCluster() {}

    /** Returns once all nodes have joined the cluster. The options apply to every node. */
    public static LocalCluster start(Path directory, int size, KafkaJava java, Map<String, String> options)
            throws IOException {
        return start(directory, size, java, options, Map.of());
    }

    /** Does the same for nodes that require these security properties of a client. */
    public static LocalCluster start(
            Path directory, int size, KafkaJava java, Map<String, String> options, Map<String, String> login)
            throws IOException {
        LocalCluster cluster = LocalCluster.onFreePorts(directory, size, new KafkaNodes(java, options));
        cluster.bringUp();
        try (Admin admin = Admin.create(new ClientAccess(cluster.bootstrapServers(), login)
                .kafka(Map.of(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MS)))) {
            new Await(new SystemClock()).until("all of Kafka's nodes have joined", Await.HANG_MS, () -> {
                int joined = admin.describeCluster().nodes().get().size();
                return joined == size ? null : joined + " of " + size + " have; see the node.log files in " + directory;
            });
            return cluster;
        } catch (NotInTimeException late) {
            cluster.close();
            throw new IOException(late.getMessage(), late);
        }
    }
}
