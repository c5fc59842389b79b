package io.lograft.server.bridge;

import static io.lograft.metadata.op.ThrottleSettings.FOLLOWER;
import static io.lograft.metadata.op.ThrottleSettings.LEADER;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.CatchUpLimits;
import io.lograft.dataplane.api.CatchUpLimits.Limit;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.ThrottleSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;

/** Derives from the throttle settings how fast one broker may send to replicas that are not in sync. */
@NullMarked
record CatchUpRules(ClusterImage image, int self) {
    private interface Visitor {
        void onListed(TopicIdPartition id, PartitionImage partition, int broker);
    }

    static boolean mayChangeWith(ImageDelta delta) {
        return !delta.from().clusterConfigs().equals(delta.to().clusterConfigs())
                || delta.to().brokers().stream()
                        .anyMatch(broker -> !delta.from()
                                .brokerConfigs(broker.id())
                                .equals(delta.to().brokerConfigs(broker.id())))
                || !delta.changedBrokers().isEmpty()
                || !delta.removedTopics().isEmpty()
                || delta.changedTopics().stream()
                        .anyMatch(id ->
                                delta.configsChanged(id) || hasList(delta.to().topic(id)));
    }

    private static boolean hasList(TopicImage topic) {
        return LEADER.hasList(topic) || FOLLOWER.hasList(topic);
    }

    CatchUpLimits limits() {
        return new CatchUpLimits(leaderLimit(), followerLimits());
    }

    /** Lograft's commands set a rate without lists, and it then applies to all replicas. */
    private Limit leaderLimit() {
        OptionalLong rate = LEADER.rate(image, self);
        if (rate.isEmpty()) {
            return Limit.NONE;
        }
        if (LEADER.hasClusterRate(image) || image.topics().stream().noneMatch(CatchUpRules::hasList)) {
            return Limit.ofAll(rate.getAsLong());
        }
        Set<TopicIdPartition> listed = new HashSet<>();
        forEachListed(LEADER, (id, partition, broker) -> {
            if (broker == self) {
                listed.add(id);
            }
        });
        return Limit.of(rate.getAsLong(), listed);
    }

    /** Leaders push, so those that a follower is catching up with divide its rate among them. */
    private Map<Integer, Limit> followerLimits() {
        if (image.brokers().stream()
                .allMatch(broker -> FOLLOWER.rate(image, broker.id()).isEmpty())) {
            return Map.of();
        }
        Map<Integer, Set<Integer>> senders = new HashMap<>();
        Map<Integer, Set<TopicIdPartition>> listed = new HashMap<>();
        forEachListed(FOLLOWER, (id, partition, broker) -> {
            if (partition.hasLeader() && !partition.isr().contains(broker)) {
                senders.computeIfAbsent(broker, first -> new HashSet<>()).add(partition.leader());
                if (partition.leader() == self) {
                    listed.computeIfAbsent(broker, first -> new HashSet<>()).add(id);
                }
            }
        });
        Map<Integer, Limit> limits = new HashMap<>();
        listed.forEach((follower, partitions) -> FOLLOWER.rate(image, follower).ifPresent(rate -> {
            long share = rate / Objects.requireNonNull(senders.get(follower)).size();
            limits.put(follower, Limit.of(Math.max(1, share), partitions));
        }));
        return limits;
    }

    private void forEachListed(ThrottleSettings side, Visitor visitor) {
        for (TopicImage topic : image.topics()) {
            if (!side.hasList(topic)) {
                continue;
            }
            BiPredicate<Integer, Integer> listed = side.listed(topic);
            for (int index = 0; index < topic.partitions().size(); index++) {
                PartitionImage partition = topic.partition(index);
                for (int broker : partition.replicas()) {
                    if (listed.test(index, broker)) {
                        visitor.onListed(new TopicIdPartition(topic.id(), index), partition, broker);
                    }
                }
            }
        }
    }
}
