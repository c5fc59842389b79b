package io.lograft.metadata.op;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * How many replicas a new partition gets, and on which brokers they may be. A partition keeps its replication factor, so the
 * factor never depends on which brokers are in service at that moment. Pure.
 */
@NullMarked
final class NewReplicas {
    private NewReplicas() {}

    /** The registered brokers that are not being decommissioned. */
    static List<BrokerImage> members(ClusterImage image) {
        return image.brokers().stream()
                .filter(broker -> Maintenance.of(image, broker.id()) != Maintenance.DECOMMISSIONED)
                .toList();
    }

    /** The brokers in full service. If they are too few, others follow: first those that run, and cordoned ones last. */
    static List<BrokerImage> brokers(ClusterImage image, long factor) {
        List<BrokerImage> chosen = new ArrayList<>(Placement.candidates(image));
        chosen.addAll(members(image).stream()
                .filter(broker -> !Maintenance.takesPartitions(image, broker))
                .sorted(Comparator.comparing((BrokerImage broker) -> isCordoned(image, broker))
                        .thenComparing(broker -> !broker.active()))
                .limit(Math.max(0, factor - chosen.size()))
                .toList());
        return chosen;
    }

    /** Refuses a factor that needs a cordoned or unknown broker, or with which {@code acks=all} could not be written now. */
    static Outcome check(ClusterImage image, String topic, long factor, int minIsr) {
        List<Integer> cordoned = members(image).stream()
                .filter(broker -> isCordoned(image, broker))
                .map(BrokerImage::id)
                .toList();
        int available = members(image).size() - cordoned.size();
        if (factor < 1 || factor > available) {
            return Outcome.of(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "topic '" + topic + "' cannot have replication factor " + factor + ": the cluster has " + available
                            + (available == 1 ? " broker" : " brokers")
                            + (cordoned.isEmpty()
                                    ? "; start more brokers"
                                    : ", not counting the cordoned " + cordoned + "; remove their setting cordoned")
                            + ", or choose a factor of 1.." + Math.max(1, available));
        }
        List<BrokerImage> brokers = brokers(image, factor);
        List<Integer> absent = brokers.stream()
                .filter(broker -> !broker.active())
                .map(BrokerImage::id)
                .toList();
        long needed = Math.min(factor, minIsr);
        if (brokers.size() - absent.size() < needed) {
            return Outcome.of(
                    ErrorCode.NOT_ENOUGH_REPLICAS,
                    "topic '" + topic + "' needs " + needed + " of its " + factor
                            + " replicas in service for min.insync.replicas, and brokers " + absent
                            + " are not; start them");
        }
        return Outcome.DONE;
    }

    /** Unlike a drained broker, which is away only briefly, a cordoned one must get no partitions. */
    private static boolean isCordoned(ClusterImage image, BrokerImage broker) {
        return Boolean.parseBoolean(image.brokerConfigs(broker.id()).get(ClusterConfigs.CORDONED));
    }
}
