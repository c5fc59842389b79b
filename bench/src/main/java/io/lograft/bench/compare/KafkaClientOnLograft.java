package io.lograft.bench.compare;

import io.lograft.testkit.tls.ClientAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Lograft with Kafka's Java client. */
@NullMarked
final class KafkaClientOnLograft extends KafkaClientContestant {
    private final LograftContestant lograft;

    KafkaClientOnLograft(String name, LograftCluster cluster, Map<String, String> login) {
        super(new ClientAccess(cluster.bootstrapServers(), login));
        this.lograft = new LograftContestant(name, cluster, "ack", login);
    }

    @Override
    public String name() {
        return lograft.name();
    }

    @Override
    public List<ProcessHandle> nodes() {
        return lograft.nodes();
    }

    @Override
    public Path directory() {
        return lograft.directory();
    }

    @Override
    public int controller() {
        return lograft.controller();
    }

    @Override
    public long syncs() throws IOException {
        return lograft.syncs();
    }

    @Override
    public void createTopic(String topic, int partitions, Map<String, String> settings) {
        lograft.createTopic(topic, partitions, settings);
    }

    @Override
    public void deleteTopic(String topic) {
        lograft.deleteTopic(topic);
    }

    @Override
    public void close() {
        lograft.close();
    }
}
