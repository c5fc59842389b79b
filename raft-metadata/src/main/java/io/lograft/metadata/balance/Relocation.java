package io.lograft.metadata.balance;

import io.lograft.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Spreads topics over certain brokers: copies elsewhere get a place there, then each topic is evened out. What is on these
 * brokers already moves only if there is too much of it on one. Pure.
 */
public final class Relocation {
    private Relocation() {}

    /**
     * All partitions of the topics, also those that stay as they are.
     *
     * @param told what brokers store, by id; those that are missing can take anything
     * @param topics names of topics that exist
     * @param brokers ids of registered brokers, at least as many as any of the partitions has copies
     * @return a plan whose changes include partitions that do not change; blocked are those that find no room
     */
    public static Plan of(
            ClusterImage image, Map<Integer, DiskUse> told, Set<String> topics, Collection<Integer> brokers) {
        Draft draft = new Draft(image, told, brokers);
        List<DraftTopic> moved = draft.topics().stream()
                .filter(topic -> topics.contains(topic.name()))
                .toList();
        List<String> blocked = new ArrayList<>();
        for (DraftTopic topic : moved) {
            topic.partitions().forEach(partition -> gather(draft, partition, blocked));
        }
        Balancing.spreadEach(draft, moved);
        List<PlannedChange> partitions = moved.stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(DraftPartition::planned)
                .toList();
        return new Plan(partitions, blocked, draft.plan(false, List.of()).brokers());
    }

    private static void gather(Draft draft, DraftPartition partition, List<String> blocked) {
        List<Integer> target = new ArrayList<>(partition.target());
        for (int replica : partition.target()) {
            if (!draft.receivers().contains(replica)) {
                int place = draft.place(partition, target, replica);
                if (place < 0) {
                    blocked.add(partition + " keeps its replica on broker " + replica + ": none of the brokers "
                            + draft.receivers() + " has enough free space for it, and tiered storage if it needs that");
                } else {
                    target.set(target.indexOf(replica), place);
                }
            }
        }
        if (!target.equals(partition.target())) {
            draft.change(partition, target, "reassigned to the requested brokers");
        }
    }
}
