package io.lograft.bench.security;

import io.lograft.bench.BenchCommand;
import io.lograft.bench.compare.LograftCluster;
import io.lograft.client.Admin;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.testkit.tls.ClusterKeys;
import io.lograft.testkit.tls.Grant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Three nodes with TLS and ACLs, and their administrator. */
final class SecureCluster implements AutoCloseable {
    static final int NODES = 3;

    private final ClusterKeys keys;
    private final LograftCluster nodes;
    private final LograftClient client;

    SecureCluster(Path directory) throws IOException {
        this.keys = new ClusterKeys(directory.resolve("tls"));
        this.nodes = new LograftCluster(directory.resolve("lograft"), BenchCommand.distribution(), keys);
        // Does not wait for a connection: a failure here would leave the nodes running.
        this.client = nodes.admin().builder().build();
    }

    LograftCluster nodes() {
        return nodes;
    }

    Admin admin() {
        return client.admin();
    }

    /** Issues a certificate for a user who may only write and read this topic. */
    ClientAccess admit(String user, String topic) throws IOException {
        keys.issueClient(user);
        admin().security()
                .createAcls(List.of(
                        Grant.write(user, topic).forLograft(),
                        Grant.read(user, topic).forLograft()))
                .join();
        return new ClientAccess(nodes.bootstrapServers(), keys.certificateLogin(user));
    }

    /** With {@code flush=async}, so that the disk's speed does not hide what is measured. */
    void createTopic(String topic, int partitions) {
        admin().createTopic(new NewTopic(topic, partitions, NODES, Map.of("flush", "async")))
                .join();
    }

    @Override
    public void close() {
        client.close();
        nodes.close();
    }
}
