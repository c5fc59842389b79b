package io.lograft.diagnostics.health;

import io.lograft.base.TopicPartition;
import io.lograft.client.PartitionDescription;
import io.lograft.client.TopicDescription;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Looks at who leads the partitions, and who is in sync. */
final class PartitionCheck {
    private static final int NAMED_MAX = 5;

    private final List<TopicDescription> topics;
    private final Set<Integer> resting;
    private final List<Finding> findings;
    private final List<TopicPartition> dataLost = new ArrayList<>();
    private final List<TopicPartition> offline = new ArrayList<>();
    private final List<TopicPartition> underMinIsr = new ArrayList<>();
    private final List<TopicPartition> underReplicated = new ArrayList<>();
    private final List<TopicPartition> misled = new ArrayList<>();

    /** @param resting ids of brokers that shall not lead */
    PartitionCheck(List<TopicDescription> topics, Set<Integer> resting, List<Finding> findings) {
        this.topics = topics;
        this.resting = resting;
        this.findings = findings;
    }

    void run() {
        // A finding names only its first partitions, and those of users' topics say more.
        topics.stream()
                .sorted(Comparator.comparing(topic -> topic.name().startsWith("_")))
                .forEach(topic -> topic.partitions().forEach(partition -> sort(topic, partition)));
        if (!dataLost.isEmpty()) {
            findings.add(new Finding(
                    Severity.CRITICAL,
                    "data-lost",
                    named(dataLost) + " without a leader, because no replica has all acknowledged records: restart the"
                            + " nodes with their original disks, or accept the loss",
                    "lograft topic elect-leaders --accept-loss --dry-run"));
        }
        report(
                Severity.CRITICAL,
                "offline-partitions",
                offline,
                "without a leader: they can be neither written nor read until a broker with all of their records is back");
        report(
                Severity.CRITICAL,
                "under-min-isr",
                underMinIsr,
                "with fewer replicas in sync than min.insync.replicas: records are refused where producers wait for all");
        report(
                Severity.DEGRADED,
                "under-replicated",
                underReplicated,
                "with replicas that are missing or behind: they catch up automatically once their brokers are in service, unless a slow disk or network keeps them more than replica.slow.time.ms behind the others");
        if (!misled.isEmpty()) {
            findings.add(new Finding(
                    Severity.HINT,
                    "leader-imbalance",
                    named(misled) + " not led by the preferred replica: the load may be uneven",
                    "lograft topic elect-leaders"));
        }
    }

    /** Each partition counts once, where it is worst. */
    private void sort(TopicDescription topic, PartitionDescription partition) {
        TopicPartition id = new TopicPartition(topic.name(), partition.partition());
        int wanted = partition.replicas().size() - partition.addingReplicas().size();
        if (partition.dataLost()) {
            dataLost.add(id);
        } else if (partition.leader() < 0) {
            offline.add(id);
        } else if (partition.isr().size() < topic.minInsyncReplicas(partition)) {
            underMinIsr.add(id);
        } else if (partition.isr().size() < wanted) {
            underReplicated.add(id);
        } else if (partition.isLedByAnother()
                && !resting.contains(partition.replicas().get(0))) {
            misled.add(id);
        }
    }

    private void report(Severity severity, String kind, List<TopicPartition> partitions, String what) {
        if (!partitions.isEmpty()) {
            findings.add(new Finding(
                    severity,
                    kind,
                    named(partitions) + " " + what,
                    "lograft topic describe " + partitions.get(0).topic()));
        }
    }

    /** For example {@code 7 partitions (a-0, a-1, a-2, b-0, b-1, ...)}. */
    static String named(List<TopicPartition> partitions) {
        String some = partitions.stream()
                .limit(NAMED_MAX)
                .map(TopicPartition::toString)
                .collect(Collectors.joining(", "));
        return partitions.size() + (partitions.size() == 1 ? " partition (" : " partitions (") + some
                + (partitions.size() > NAMED_MAX ? ", ..." : "") + ")";
    }
}
