package io.lograft.metadata.balance;

import io.lograft.base.ByteCount;
import io.lograft.base.TopicPartition;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.Maintenance;
import io.lograft.metadata.op.TierConfigs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** All partitions with the replicas that a plan gives them, and the counts that follow from it. Used once, by one thread. */
final class Draft {
    private final ClusterImage image;
    private final List<Integer> receivers = new ArrayList<>();
    private final Map<Integer, String> racks = new HashMap<>();
    private final List<DraftTopic> topics = new ArrayList<>();
    private final BrokerCounts replicas = new BrokerCounts();
    private final BrokerCounts preferred = new BrokerCounts();
    private final DraftDisks disks;

    /**
     * @param told what brokers store, of those that told
     * @param receivers brokers that may get something
     */
    Draft(ClusterImage image, Map<Integer, DiskUse> told, Collection<Integer> receivers) {
        this.image = image;
        this.disks = new DraftDisks(told);
        this.receivers.addAll(receivers);
        for (BrokerImage broker : image.brokers()) {
            racks.put(broker.id(), broker.rack().isEmpty() ? "\0" + broker.id() : broker.rack());
        }
        image.topics().forEach(this::add);
    }

    /**
     * Brokers that take partitions, by id.
     *
     * @param leaving those that shall get nothing, whatever their settings say
     */
    static List<Integer> takers(ClusterImage image, Set<Integer> leaving) {
        return image.brokers().stream()
                .filter(broker -> Maintenance.takesPartitions(image, broker) && !leaving.contains(broker.id()))
                .map(BrokerImage::id)
                .toList();
    }

    private void add(TopicImage image) {
        DraftTopic topic = new DraftTopic(image.name());
        for (int index = 0; index < image.partitions().size(); index++) {
            PartitionImage now = image.partition(index);
            TopicPartition id = new TopicPartition(image.name(), index);
            long bytes = disks.sizeOf(id, now);
            now.replicas().stream()
                    .filter(broker -> now.reassignment().adding().contains(broker) || !disks.lists(broker, id))
                    .forEach(broker -> disks.expect(broker, id, bytes));
            DraftPartition partition = new DraftPartition(topic, index, now, bytes);
            topic.partitions().add(partition);
            count(partition, 1);
        }
        topics.add(topic);
    }

    private void count(DraftPartition partition, int change) {
        for (int replica : partition.target()) {
            replicas.add(replica, change);
            partition.topic().replicas().add(replica, change);
            disks.add(replica, change * partition.bytes());
        }
        preferred.add(partition.preferred(), change);
        partition.topic().preferred().add(partition.preferred(), change);
    }

    /** Brokers that may get something, by id. */
    List<Integer> receivers() {
        return receivers;
    }

    /** By name. */
    List<DraftTopic> topics() {
        return topics;
    }

    BrokerCounts replicas() {
        return replicas;
    }

    BrokerCounts preferred() {
        return preferred;
    }

    DraftDisks disks() {
        return disks;
    }

    /**
     * Whether a copy can take the place of another one, without sharing a rack more than that does; room aside. Without a
     * leader there is nobody to copy from.
     */
    boolean mayMove(DraftPartition partition, int from, int to) {
        List<Integer> target = partition.target();
        return partition.now().hasLeader()
                && target.contains(from)
                && !target.contains(to)
                && sharers(target, from, to) <= sharers(target, from, from);
    }

    /** Whether the broker has the copy already, or room for it. */
    boolean hasRoom(DraftPartition partition, int broker) {
        return partition.now().hasReplicaOn(broker)
                || (disks.hasRoom(broker, partition.bytes()) && !lacksStore(partition, broker));
    }

    /** Such a broker has no room for the records in tiered storage. */
    private boolean lacksStore(DraftPartition partition, int broker) {
        return TierConfigs.isEnabled(image.topic(partition.topic().name()).configs())
                && !TierConfigs.hasStore(image, broker);
    }

    /** A sentence. */
    String lackingRoom(DraftPartition partition, int broker) {
        if (lacksStore(partition, broker)) {
            return "broker " + broker + " gets no replica of " + partition + " until it has usable tiered storage";
        }
        if (!disks.knows(broker)) {
            return "broker " + broker + " gets no replica until it reports the free space of its disks";
        }
        return "broker " + broker + " has too little free space for " + partition + " with "
                + ByteCount.text(partition.bytes())
                + ": the target disk can take "
                + ByteCount.text(disks.roomOf(broker)) + " more before it comes near disk.reserve.bytes";
    }

    /** Puts a copy in the place of another one. */
    void move(DraftPartition partition, int from, int to, String reason) {
        List<Integer> target = new ArrayList<>(partition.target());
        target.set(target.indexOf(from), to);
        change(partition, target, reason);
    }

    /** Gives a partition other replicas. */
    void change(DraftPartition partition, List<Integer> target, String reason) {
        reserve(partition, target);
        count(partition, -1);
        partition.become(target, reason);
        count(partition, 1);
    }

    /** Copies that come need room now; those that go give theirs back only once they have gone. */
    private void reserve(DraftPartition partition, List<Integer> target) {
        for (int former : partition.target()) {
            Integer place = target.contains(former) ? null : partition.places().remove(former);
            if (place != null) {
                disks.release(former, place, partition.bytes());
            }
        }
        for (int broker : target) {
            if (!partition.target().contains(broker) && !partition.now().hasReplicaOn(broker)) {
                partition.places().put(broker, disks.reserve(broker, partition.bytes()));
            }
        }
    }

    /** How many of these replicas, but for one that leaves, would share a rack with a copy on this broker. */
    int sharers(List<Integer> replicas, int leaving, int broker) {
        int sharers = 0;
        for (int replica : replicas) {
            boolean other = replica != leaving && replica != broker;
            sharers += other && racks.get(broker).equals(racks.get(replica)) ? 1 : 0;
        }
        return sharers;
    }

    /**
     * The best place for a copy that must leave its broker: in a rack where the partition has none yet if there is one, then
     * where least of the topic is, then where least is at all. -1 if there is none.
     *
     * @param target the partition's replicas so far
     */
    int place(DraftPartition partition, List<Integer> target, int leaver) {
        boolean leads = target.get(0) == leaver;
        DraftTopic topic = partition.topic();
        return receivers.stream()
                .filter(broker -> !target.contains(broker) && hasRoom(partition, broker))
                .min(Comparator.<Integer>comparingInt(broker -> sharers(target, leaver, broker))
                        .thenComparingInt(topic.replicas()::of)
                        .thenComparingInt(broker -> leads ? topic.preferred().of(broker) : 0)
                        .thenComparingInt(replicas::of)
                        .thenComparingInt(broker -> leads ? preferred.of(broker) : 0))
                .orElse(-1);
    }

    /** The plan as it stands. */
    Plan plan(boolean withLeaders, List<String> blocked) {
        List<PlannedChange> changes = new ArrayList<>();
        Map<Integer, int[]> leaders = new HashMap<>();
        image.brokers().forEach(broker -> leaders.put(broker.id(), new int[2]));
        BrokerCounts before = new BrokerCounts();
        Map<Integer, Long> bytesBefore = new HashMap<>();
        for (DraftTopic topic : topics) {
            for (DraftPartition partition : topic.partitions()) {
                partition.now().targetReplicas().forEach(replica -> {
                    before.add(replica, 1);
                    bytesBefore.merge(replica, partition.bytes(), Long::sum);
                });
                boolean changed = partition.isMoved() || (withLeaders && canBeLedBetter(partition));
                if (changed) {
                    changes.add(partition.planned());
                }
                note(leaders, partition.now().leader(), 0);
                note(leaders, changed ? partition.preferred() : partition.now().leader(), 1);
            }
        }
        return new Plan(changes, blocked, loads(before, leaders, bytesBefore));
    }

    private boolean canBeLedBetter(DraftPartition partition) {
        int wanted = partition.preferred();
        return partition.isLedByAnother()
                && partition.now().isr().contains(wanted)
                && image.broker(wanted).active()
                && Maintenance.of(image, wanted) == Maintenance.NONE;
    }

    private static void note(Map<Integer, int[]> leaders, int leader, int column) {
        int[] counts = leaders.get(leader);
        if (counts != null) {
            counts[column]++;
        }
    }

    private List<BrokerLoad> loads(BrokerCounts before, Map<Integer, int[]> leaders, Map<Integer, Long> bytesBefore) {
        return image.brokers().stream()
                .map(BrokerImage::id)
                .map(id -> new BrokerLoad(
                        id,
                        before.of(id),
                        replicas.of(id),
                        leaders.get(id)[0],
                        leaders.get(id)[1],
                        disks.knows(id)
                                ? Optional.of(new BrokerLoad.DiskLoad(
                                        bytesBefore.getOrDefault(id, 0L),
                                        disks.bytesOf(id),
                                        disks.told(id).allRoomBytes()))
                                : Optional.empty()))
                .toList();
    }
}
