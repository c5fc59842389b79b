package io.lograft.cli.reassign;

import io.lograft.base.TopicPartition;
import io.lograft.cli.common.PartitionName;
import io.lograft.client.Admin;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** What {@code lograft topic reassign} shall do; exactly one. */
final class ReassignmentAction {
    @Option(
            names = "--replicas",
            paramLabel = "ID,...",
            split = ",",
            description = "Target replicas, preferred leader first. For a whole topic, the list is rotated per "
                    + "partition to spread the leaders.")
    private List<Integer> replicas;

    @Option(
            names = {"--brokers", "--broker-list"},
            paramLabel = "ID,...",
            split = ",",
            description =
                    "Spread the topic over these brokers, moving as few replicas as possible. --generate prints the plan.")
    private List<Integer> brokers;

    @Option(
            names = "--plan",
            paramLabel = "FILE",
            description = "The partitions and their replicas as JSON, in the format of kafka-reassign-partitions.")
    private Path plan;

    @Option(
            names = "--cancel",
            description = "Cancel the reassignment of the topic or partition, or all reassignments if none is named.")
    private boolean cancel;

    @Option(names = "--list", description = "List reassignments in progress, for all topics or the named one.")
    private boolean list;

    boolean isCancel() {
        return cancel;
    }

    boolean isList() {
        return list;
    }

    boolean hasPlan() {
        return plan != null;
    }

    boolean hasReplicas() {
        return replicas != null;
    }

    boolean hasBrokers() {
        return brokers != null;
    }

    /**
     * The partitions with the replicas that they shall have.
     *
     * @param name what {@code --replicas} is about; null with another action
     * @param topics what {@code --brokers} is about
     */
    Map<TopicPartition, List<Integer>> plan(Admin admin, PartitionName name, Collection<String> topics)
            throws Exception {
        if (plan != null) {
            return ReassignmentPlan.read(plan);
        }
        if (replicas != null) {
            return name.spread(admin, replicas);
        }
        Map<TopicPartition, List<Integer>> made = new LinkedHashMap<>();
        admin.planReassignment(topics, brokers).join().forEach(each -> made.put(each.partition(), each.target()));
        return made;
    }
}
