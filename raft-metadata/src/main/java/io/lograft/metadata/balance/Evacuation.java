package io.lograft.metadata.balance;

import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.Reassignment;
import io.lograft.metadata.op.Maintenance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds new places for the replicas of brokers that leave: in a rack where the partition has none yet if there is one, then
 * where least of the topic is, then where least is at all. The place in the order of replicas stays, and with it the share
 * of leaderships. A copy that was begun on a broker which has been gone for long gets another place too. Pure.
 */
public final class Evacuation {
    private final ClusterImage image;
    private final Set<Integer> leaving;
    private final Set<Integer> gone;
    private final Draft draft;
    private final List<String> blocked = new ArrayList<>();
    private int underWay;

    private Evacuation(ClusterImage image, Map<Integer, DiskUse> told, Set<Integer> leaving, Set<Integer> gone) {
        this.image = image;
        this.leaving = leaving;
        this.gone = gone;
        this.draft = new Draft(image, told, Draft.takers(image, leaving));
    }

    /** Brokers that are being decommissioned, by id. */
    public static Set<Integer> decommissioned(ClusterImage image) {
        Set<Integer> ids = new TreeSet<>();
        for (BrokerImage broker : image.brokers()) {
            if (Maintenance.of(image, broker.id()) == Maintenance.DECOMMISSIONED) {
                ids.add(broker.id());
            }
        }
        return ids;
    }

    /** Whether any of these brokers still has a replica, or is to get one; cheap, unlike a plan. */
    static boolean isDue(ClusterImage image, Set<Integer> leaving) {
        if (leaving.isEmpty()) {
            return false;
        }
        return image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.replicas().stream().anyMatch(leaving::contains));
    }

    /**
     * The next moves that empty these brokers.
     *
     * @param told what brokers store, by id; those that are missing can take anything
     * @param leaving ids of brokers that shall have no replicas
     * @param gone ids of brokers that nobody waits for any more: copies that were begun there are begun elsewhere, from nothing
     * @param underWayMax how many partitions may be copied off these brokers at once, those that already are included; those
     *     that wait for a broker to come back do not count
     */
    public static Plan of(
            ClusterImage image, Map<Integer, DiskUse> told, Set<Integer> leaving, Set<Integer> gone, int underWayMax) {
        return new Evacuation(image, told, leaving, gone).plan(underWayMax);
    }

    private Plan plan(int underWayMax) {
        List<DraftPartition> waiting = new ArrayList<>();
        for (DraftTopic topic : draft.topics()) {
            for (DraftPartition partition : topic.partitions()) {
                PartitionImage now = partition.now();
                if (now.hasLeader() && !homeless(partition).isEmpty()) {
                    waiting.add(partition);
                } else if (now.hasLeader() && leavesOne(now.reassignment())) {
                    underWay += isCopied(now.reassignment()) ? 1 : 0;
                } else if (now.replicas().stream().anyMatch(leaving::contains)) {
                    blocked.add(partition + " has no leader to replicate from");
                }
            }
        }
        for (DraftPartition partition : waiting) {
            if (underWay >= underWayMax) {
                break;
            }
            if (move(partition)) {
                underWay++;
            }
        }
        return draft.plan(false, blocked);
    }

    private boolean leavesOne(Reassignment reassignment) {
        return reassignment.removing().stream().anyMatch(leaving::contains);
    }

    /** Members of the target that need another place. */
    private List<Integer> homeless(DraftPartition partition) {
        PartitionImage now = partition.now();
        boolean ours = leavesOne(now.reassignment());
        return partition.target().stream()
                .filter(replica -> leaving.contains(replica)
                        || (ours && now.reassignment().adding().contains(replica) && gone.contains(replica)))
                .toList();
    }

    /** Whether all that get a copy are in service. */
    private boolean isCopied(Reassignment reassignment) {
        return reassignment.adding().stream().map(image::broker).allMatch(broker -> broker != null && !broker.fenced());
    }

    private boolean move(DraftPartition partition) {
        List<Integer> homeless = homeless(partition);
        List<Integer> target = new ArrayList<>(partition.target());
        for (int replica : homeless) {
            int place = draft.place(partition, target, replica);
            if (place < 0) {
                blocked.add(partition + " stays on broker " + replica + ": it has " + target.size() + " replicas, and "
                        + why(partition, target));
                return false;
            }
            target.set(target.indexOf(replica), place);
        }
        draft.change(partition, target, "broker " + homeless.get(0) + " leaves");
        return true;
    }

    private String why(DraftPartition partition, List<Integer> target) {
        return draft.receivers().stream()
                .filter(broker -> !target.contains(broker))
                .findFirst()
                .map(broker -> draft.lackingRoom(partition, broker))
                .orElse("each of the eligible brokers " + draft.receivers() + " already has one");
    }
}
