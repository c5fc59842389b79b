package io.lograft.bench.compare;

import io.lograft.bench.kafka.KafkaFlushes;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.testkit.tls.ClientAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Kafka with its own Java client. */
final class KafkaContestant extends KafkaClientContestant {
    /** Kafka refuses to create many more with one call. */
    private static final int PARTITIONS_AT_ONCE = 2_500;

    private final String name;
    private final LocalCluster cluster;
    private final Map<String, String> topicConfigs;
    private final Admin admin;
    private final List<KafkaFlushes> flushes = new ArrayList<>();

    /** @param topicConfigs beside {@code min.insync.replicas} */
    KafkaContestant(
            String name,
            LocalCluster cluster,
            Map<String, String> topicConfigs,
            Map<String, String> adminLogin,
            Map<String, String> login)
            throws IOException {
        super(new ClientAccess(cluster.bootstrapServers(), login));
        this.name = name;
        this.cluster = cluster;
        this.topicConfigs = new HashMap<>(topicConfigs);
        this.topicConfigs.put("min.insync.replicas", Integer.toString(MIN_IN_SYNC));
        // Not a minute later, in somebody else's round: a disk that gives space back answers nobody for a while.
        this.topicConfigs.put("file.delete.delay.ms", "0");
        this.admin = Admin.create(new ClientAccess(cluster.bootstrapServers(), adminLogin).kafka(Map.of()));
        for (NodeProcess node : cluster.nodes()) {
            flushes.add(KafkaFlushes.of(node));
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<ProcessHandle> nodes() {
        return cluster.nodes().stream().map(NodeProcess::handle).toList();
    }

    @Override
    public Path directory() {
        return cluster.directory();
    }

    @Override
    public int controller() {
        return answer(() -> admin.describeMetadataQuorum().quorumInfo().get().leaderId()) - 1;
    }

    @Override
    public long syncs() throws IOException {
        long sum = 0;
        for (KafkaFlushes node : flushes) {
            sum += node.count();
        }
        return sum;
    }

    @Override
    public void createTopic(String topic, int partitions, Map<String, String> settings) {
        Map<String, String> configs = new HashMap<>(topicConfigs);
        configs.putAll(settings);
        int begun = Math.min(partitions, PARTITIONS_AT_ONCE);
        NewTopic wanted = new NewTopic(topic, begun, (short) REPLICAS).configs(configs);
        change(admin.createTopics(List.of(wanted)).all(), TopicExistsException.class);
        while (begun < partitions) {
            begun = Math.min(partitions, begun + PARTITIONS_AT_ONCE);
            Map<String, NewPartitions> more = Map.of(topic, NewPartitions.increaseTo(begun));
            change(admin.createPartitions(more).all(), InvalidPartitionsException.class);
        }
    }

    @Override
    public void deleteTopic(String topic) {
        change(admin.deleteTopics(List.of(topic)).all(), UnknownTopicOrPartitionException.class);
    }

    /** The admin client repeats a change when the controller fails over, and then finds it already made. */
    private static void change(Future<Void> result, Class<? extends Exception> alreadyMade) {
        try {
            answer(result::get);
        } catch (IllegalStateException refused) {
            if (!(refused.getCause() instanceof ExecutionException why && alreadyMade.isInstance(why.getCause()))) {
                throw refused;
            }
        }
    }

    private interface Call<T> {
        T answer() throws ExecutionException, InterruptedException;
    }

    private static <T> T answer(Call<T> call) {
        try {
            return call.answer();
        } catch (ExecutionException refused) {
            throw new IllegalStateException("Kafka refused: " + refused.getCause(), refused);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", stop);
        }
    }

    @Override
    public void close() {
        admin.close();
        for (KafkaFlushes node : flushes) {
            try {
                node.close();
            } catch (IOException gone) {
                // The node's end is the end of this connection as well.
            }
        }
    }
}
