package io.lograft.torture.kafka;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.cluster.ClusterView;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.TopicExistsException;

/** Through Kafka's own client for administrators, one for each node. Of leader epochs that says nothing: they are 0. */
final class KafkaView implements ClusterView {
    private static final int REQUEST_MS = 2_000;
    private static final int CALL_MS = 4_000;

    private final Map<Integer, Admin> admins = new ConcurrentHashMap<>();

    private Admin admin(NodeProcess node) {
        return admins.computeIfAbsent(
                node.id(),
                id -> Admin.create(Map.of(
                        AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG,
                        node.addresses().client().toString(),
                        AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG,
                        REQUEST_MS,
                        AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                        CALL_MS)));
    }

    private interface Call<T> {
        T answer() throws ExecutionException, InterruptedException;
    }

    private static <T> T ask(Call<T> call) throws IOException {
        try {
            return call.answer();
        } catch (ExecutionException refused) {
            throw new IOException(refused.getCause().toString(), refused.getCause());
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", stop);
        }
    }

    @Override
    public ClusterState describe(NodeProcess node) throws IOException {
        Admin admin = admin(node);
        DescribeClusterResult cluster = admin.describeCluster();
        QuorumInfo quorum =
                ask(() -> admin.describeMetadataQuorum().quorumInfo().get());
        Set<Integer> live = new TreeSet<>();
        for (Node each : ask(() -> cluster.nodes().get())) {
            live.add(each.id());
        }
        Set<String> names = ask(() -> admin.listTopics().names().get());
        TreeMap<String, ClusterState.Topic> topics = new TreeMap<>();
        for (TopicDescription topic :
                ask(() -> admin.describeTopics(names).allTopicNames().get()).values()) {
            topics.put(topic.name(), topic(topic));
        }
        return new ClusterState(
                ask(() -> cluster.clusterId().get()),
                quorum.leaderId(),
                quorum.leaderEpoch(),
                quorum.highWatermark(),
                live,
                topics);
    }

    private static ClusterState.Topic topic(TopicDescription topic) {
        return new ClusterState.Topic(
                topic.topicId().toString(),
                Map.of(),
                topic.partitions().stream().map(KafkaView::partition).toList());
    }

    private static ClusterState.Partition partition(TopicPartitionInfo partition) {
        Node leader = partition.leader();
        return new ClusterState.Partition(
                partition.partition(),
                leader == null ? -1 : leader.id(),
                0,
                0,
                ids(partition.replicas()),
                new TreeSet<>(ids(partition.isr())));
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }

    @Override
    public void createTopic(
            NodeProcess node, String name, int partitions, int replicationFactor, Map<String, String> configs)
            throws IOException {
        Map<String, String> all = new HashMap<>(configs);
        all.put("min.insync.replicas", "2");
        NewTopic topic = new NewTopic(name, partitions, (short) replicationFactor).configs(all);
        try {
            ask(() -> admin(node).createTopics(List.of(topic)).all().get());
        } catch (IOException refused) {
            if (!(refused.getCause() instanceof TopicExistsException)) {
                throw refused;
            }
        }
    }

    @Override
    public void close() {
        admins.values().forEach(Admin::close);
    }
}
