package io.lograft.console.api;

import io.lograft.base.TopicPartition;
import io.lograft.client.Admin;
import io.lograft.client.BrokerDescription;
import io.lograft.client.ClusterDescription;
import io.lograft.client.Maintenance;
import io.lograft.client.PartitionDescription;
import io.lograft.client.QuorumDescription;
import io.lograft.client.TopicDescription;
import io.lograft.diagnostics.health.Health;
import io.lograft.diagnostics.lag.LogRanges;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The responses about the cluster and its topics. The component names are the fields of the JSON. */
final class ClusterViews {
    /** Short, so that the overview keeps up with a failover. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(1);

    private ClusterViews() {}

    /** {@code health} and {@code quorum} need Describe on the cluster. */
    record Overview(
            String clusterId,
            int controller,
            @Nullable Verdict health,
            @Nullable Quorum quorum,
            List<Broker> brokers,
            List<Topic> topics) {}

    record Verdict(String verdict, boolean safeToRestart, List<Reason> findings) {}

    record Reason(String severity, String kind, String what, String next, boolean blocksRestart) {}

    record Quorum(int leader, long term, List<Voter> voters) {}

    record Voter(int id, long lag, long silentMs) {}

    record Broker(int id, String address, String rack, String state) {}

    record Topic(String name, List<Placement> partitions) {}

    record Placement(int leader, List<Integer> replicas, List<Integer> isr) {}

    record Partition(
            int partition,
            int leader,
            List<Integer> replicas,
            List<Integer> isr,
            @Nullable Long startOffset,
            @Nullable Long endOffset) {}

    record TopicDetail(String name, List<Partition> partitions) {}

    static CompletableFuture<Overview> overview(Admin admin, boolean withHealth, long wallMs) {
        CompletableFuture<ClusterDescription> cluster = admin.describeCluster();
        return admin.describeTopics().thenCompose(topics -> {
            if (!withHealth) {
                return cluster.thenApply(described -> overview(described, topics, null));
            }
            return cluster.thenCompose(described -> Health.check(admin, described, topics, wallMs, CHECK_TIMEOUT)
                    .thenApply(health -> overview(described, topics, verdict(health))));
        });
    }

    private static Overview overview(
            ClusterDescription cluster, List<TopicDescription> topics, @Nullable Verdict verdict) {
        return new Overview(
                cluster.clusterId(),
                cluster.controllerId(),
                verdict,
                cluster.quorum().map(ClusterViews::quorum).orElse(null),
                cluster.brokers().stream()
                        .map(broker -> broker(
                                broker, verdict == null || cluster.quorum().isPresent()))
                        .toList(),
                topics.stream().map(ClusterViews::topic).toList());
    }

    static CompletableFuture<TopicDetail> detail(Admin admin, String name) {
        return admin.describeTopic(name)
                .thenCompose(topic -> LogRanges.of(admin, List.of(topic), all -> true)
                        .thenApply(ranges -> new TopicDetail(
                                name,
                                topic.partitions().stream()
                                        .map(each -> partition(name, each, ranges))
                                        .toList())));
    }

    private static Partition partition(String topic, PartitionDescription partition, LogRanges ranges) {
        TopicPartition id = new TopicPartition(topic, partition.partition());
        return new Partition(
                id.partition(),
                partition.leader(),
                partition.replicas(),
                partition.isr(),
                ranges.starts().get(id),
                ranges.ends().get(id));
    }

    private static Verdict verdict(Health health) {
        return new Verdict(
                health.verdict(),
                health.isSafeToRestart(),
                health.findings().stream()
                        .map(finding -> new Reason(
                                word(finding.severity()),
                                finding.kind(),
                                finding.what(),
                                finding.next(),
                                finding.blocksRestart()))
                        .toList());
    }

    private static Quorum quorum(QuorumDescription quorum) {
        return new Quorum(
                quorum.leader(),
                quorum.term(),
                quorum.voters().stream()
                        .map(voter -> new Voter(
                                voter.id(), Math.max(0, quorum.commitIndex() - voter.commitIndex()), voter.silentMs()))
                        .toList());
    }

    /** Without a controller, the metadata no longer follows which brokers are in service. */
    private static Broker broker(BrokerDescription broker, boolean isCurrent) {
        if (!isCurrent) {
            return new Broker(broker.id(), broker.address().toString(), broker.rack(), "unknown");
        }
        String serving = broker.shuttingDown() ? "shutting down" : "in service";
        String running = broker.maintenance() == Maintenance.NONE ? serving : word(broker.maintenance());
        return new Broker(
                broker.id(), broker.address().toString(), broker.rack(), broker.fenced() ? "out of service" : running);
    }

    private static Topic topic(TopicDescription topic) {
        return new Topic(
                topic.name(),
                topic.partitions().stream()
                        .map(each -> new Placement(each.leader(), each.replicas(), each.isr()))
                        .toList());
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
