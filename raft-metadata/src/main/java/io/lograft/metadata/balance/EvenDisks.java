package io.lograft.metadata.balance;

import io.lograft.base.ByteCount;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Evens out how full the brokers' disks are, where they have about equally many replicas already: a large replica goes to a
 * broker that stores less than its share, and if that has as many replicas as the giver, a small one comes back for it. A
 * broker's share is what its disks hold in proportion to all. Each step brings two brokers nearer to each other, so it ends;
 * what is not worth the copying stays as it is, and so does a difference that retention makes and takes away again. Used
 * once, by one thread.
 */
final class EvenDisks {
    /** Brokers that differ by less are even. */
    private static final long LEAST_DIFFERENCE_BYTES = 256L << 20;
    /** Or by less than this part of what they store on average. */
    private static final int LEAST_DIFFERENCE_PART = 10;

    /** What is copied may be so many times what is gained. */
    private static final int COPIED_FOR_GAINED = 4;

    private static final int PARTNERS_MAX = 256;

    private final Draft draft;
    private final List<Integer> brokers;
    private final Map<Integer, Double> shares = new HashMap<>();
    private final long leastDifference;
    private int copiesLeft;

    EvenDisks(Draft draft) {
        this.draft = draft;
        DraftDisks disks = draft.disks();
        this.brokers = draft.receivers().stream()
                .filter(broker -> disks.knows(broker) && disks.told(broker).allRoomBytes() >= 0)
                .toList();
        long stored = brokers.stream().mapToLong(disks::bytesOf).sum();
        double capacity = brokers.stream().mapToDouble(this::capacity).sum();
        brokers.forEach(broker -> shares.put(broker, stored * capacity(broker) / Math.max(1, capacity)));
        this.leastDifference =
                Math.max(LEAST_DIFFERENCE_BYTES, stored / Math.max(1, brokers.size()) / LEAST_DIFFERENCE_PART);
    }

    private double capacity(int broker) {
        return (double) draft.disks().bytesOf(broker)
                + draft.disks().told(broker).allRoomBytes();
    }

    /** What the broker stores beyond its share; negative if it stores less. */
    private double excess(int broker) {
        return draft.disks().bytesOf(broker) - shares.get(broker);
    }

    /** @param copiesMax replicas that may be copied */
    void spread(int copiesMax) {
        copiesLeft = copiesMax;
        // Pairs of brokers between which nothing fits, as long as neither changes.
        Set<List<Integer>> hopeless = new HashSet<>();
        boolean goesOn = true;
        while (goesOn && copiesLeft > 0) {
            goesOn = step(hopeless);
        }
    }

    private boolean step(Set<List<Integer>> hopeless) {
        List<Integer> rising = new ArrayList<>(brokers);
        rising.sort(Comparator.comparingDouble(this::excess));
        for (int i = rising.size() - 1; i > 0; i--) {
            int from = rising.get(i);
            for (int to : rising) {
                double difference = excess(from) - excess(to);
                if (difference < leastDifference) {
                    break;
                }
                if (!hopeless.contains(List.of(from, to))) {
                    if (relieve(from, to, difference)) {
                        hopeless.removeIf(pair -> pair.contains(from) || pair.contains(to));
                        return true;
                    }
                    hopeless.add(List.of(from, to));
                }
            }
        }
        return false;
    }

    private boolean relieve(int from, int to, double difference) {
        List<DraftPartition> large = movable(from, to);
        large.sort(Comparator.comparingDouble(partition -> Math.abs(partition.bytes() - difference / 2)));
        List<DraftPartition> small = movable(to, from);
        small.sort(Comparator.comparingLong(DraftPartition::bytes));
        String reason =
                "broker " + from + " stores " + ByteCount.text(draft.disks().bytesOf(from)) + ", broker " + to + " "
                        + ByteCount.text(draft.disks().bytesOf(to));
        for (DraftPartition partition : large) {
            if (hasMore(partition, from, to)
                    && draft.replicas().of(from) > draft.replicas().of(to)
                    && copiesLeft >= 1
                    && pays(partition.bytes(), 0, difference)) {
                draft.move(partition, from, to, reason);
                copiesLeft--;
                return true;
            }
            DraftPartition back = partner(partition, small, from, to, difference);
            if (back != null) {
                draft.move(partition, from, to, reason);
                draft.move(back, to, from, "swapped with " + partition + ", which is larger");
                copiesLeft -= 2;
                return true;
            }
        }
        return false;
    }

    private List<DraftPartition> movable(int from, int to) {
        List<DraftPartition> found = new ArrayList<>();
        for (DraftTopic topic : draft.topics()) {
            for (DraftPartition partition : topic.partitions()) {
                if (!partition.now().reassignment().underWay()
                        && draft.mayMove(partition, from, to)
                        && draft.hasRoom(partition, to)) {
                    found.add(partition);
                }
            }
        }
        return found;
    }

    /** A replica that may come back, so that both brokers keep their numbers; null if there is none. */
    private DraftPartition partner(
            DraftPartition partition, List<DraftPartition> small, int from, int to, double difference) {
        if (copiesLeft < 2) {
            return null;
        }
        for (DraftPartition back : small.subList(0, Math.min(PARTNERS_MAX, small.size()))) {
            boolean countsStay =
                    back.topic() == partition.topic() || (hasMore(partition, from, to) && hasMore(back, to, from));
            if (countsStay && pays(partition.bytes(), back.bytes(), difference)) {
                return back;
            }
        }
        return null;
    }

    /** Whether the one broker has more replicas of the partition's topic than the other: then it may have one less. */
    private static boolean hasMore(DraftPartition partition, int one, int other) {
        BrokerCounts replicas = partition.topic().replicas();
        return replicas.of(one) > replicas.of(other);
    }

    private static boolean pays(long given, long taken, double difference) {
        long gained = given - taken;
        return gained > 0 && gained < difference && given + taken <= COPIED_FOR_GAINED * gained;
    }
}
