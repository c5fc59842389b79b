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
            description = "The brokers that shall hold a copy, the preferred leader first. For a whole topic each next"
                    + " partition begins with the next of them, so that leaderships spread.")
    private List<Integer> replicas;

    @Option(
            names = {"--brokers", "--broker-list"},
            paramLabel = "ID,...",
            split = ",",
            description = "Spread the topic over these brokers, with as few copies as that takes: the cluster makes the"
                    + " plan. --generate prints it.")
    private List<Integer> brokers;

    @Option(
            names = "--plan",
            paramLabel = "FILE",
            description = "The partitions and their replicas as JSON, in the format of kafka-reassign-partitions.")
    private Path plan;

    @Option(
            names = "--cancel",
            description =
                    "Go back to the replicas before: of the topic or the partition, else of all that is under way.")
    private boolean cancel;

    @Option(names = "--list", description = "Show what is under way, of all topics or the one that is named.")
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
