package io.lograft.server.health;

import io.lograft.base.Clock;
import io.lograft.diagnostics.health.Finding;
import io.lograft.diagnostics.health.Severity;
import io.lograft.features.api.monitoring.HealthCheck;
import io.lograft.features.api.monitoring.RecentGrowth;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.InternalTopics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Partitions that were assigned fewer replicas than their data asks for, damaged replicas, and elections that may have lost records. */
public final class ReplicaProblems implements HealthCheck {
    private final int broker;
    private final Supplier<ClusterImage> image;
    private final LongSupplier lossyElections;
    private final LongSupplier damagedReplicas;
    private final RecentGrowth<String> recent;

    public ReplicaProblems(
            int broker,
            Supplier<ClusterImage> image,
            LongSupplier lossyElections,
            LongSupplier damagedReplicas,
            Clock clock) {
        this.broker = broker;
        this.image = image;
        this.lossyElections = lossyElections;
        this.damagedReplicas = damagedReplicas;
        this.recent = new RecentGrowth<>(clock, true);
    }

    /** So many of a topic's partitions have fewer replicas than {@code factor}. */
    public record Shortfall(long partitions, int factor) {}

    /**
     * By topic. A topic's factor is that of its most replicated partition. Offsets and transactions must survive what the topics survive,
     * so an internal topic's is that of the most replicated topic, up to the configured one or the default.
     */
    public static Map<String, Shortfall> belowFactor(ClusterImage image) {
        int highest =
                image.topics().stream().mapToInt(ReplicaProblems::factor).max().orElse(0);
        int internal = Math.min(InternalTopics.wantedReplicas(image), highest);
        Map<String, Shortfall> found = new TreeMap<>();
        for (TopicImage topic : image.topics()) {
            int factor = Math.max(factor(topic), InternalTopics.isInternal(topic.name()) ? internal : 0);
            long below = topic.partitions().stream()
                    .filter(partition -> target(partition) < factor)
                    .count();
            if (below > 0) {
                found.put(topic.name(), new Shortfall(below, factor));
            }
        }
        return found;
    }

    private static int factor(TopicImage topic) {
        return topic.partitions().stream()
                .mapToInt(ReplicaProblems::target)
                .max()
                .orElse(0);
    }

    private static int target(PartitionImage partition) {
        return partition.replicas().size() - partition.reassignment().removing().size();
    }

    @Override
    public Stream<Finding> look() {
        long lossy = recent.note("elections", lossyElections.getAsLong());
        long damaged = recent.note("replicas", damagedReplicas.getAsLong());
        Finding damage = Finding.ofFeature(
                Severity.HINT,
                "replica-damaged",
                "broker " + broker + " has recently found " + damaged
                        + " of its replicas corrupt, empty or older; its log names them",
                "see the runbook LograftReplicaDamaged");
        Finding loss = Finding.ofFeature(
                Severity.HINT,
                "lossy-election",
                "broker " + broker + " was recently elected to lead " + lossy
                        + " partitions although it may lack acknowledged records; its log names them",
                "see the runbook LograftLossyElection");
        return Stream.concat(
                Stream.concat(
                        Stream.of(loss).filter(finding -> lossy > 0),
                        Stream.of(damage).filter(finding -> damaged > 0)),
                belowFactor(image.get()).entrySet().stream()
                        .map(topic -> Finding.ofFeature(
                                Severity.DEGRADED,
                                "below-replication-factor",
                                topic.getValue().partitions() + " partitions of topic '" + topic.getKey()
                                        + "' are assigned fewer than "
                                        + topic.getValue().factor() + " replicas, which "
                                        + (InternalTopics.isInternal(topic.getKey())
                                                ? "other topics have"
                                                : "its other partitions have"),
                                "see the runbook LograftBelowReplicationFactor")));
    }
}
