package io.lograft.metadata.op;

import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** What an operator has asked of a broker: the value of its setting {@code maintenance}. */
public enum Maintenance {
    /** Nothing: it is in full service. */
    NONE,
    /** It gets partitions only to complete their replication factor, and leads only what nobody else can lead; its replicas go on following. */
    DRAINED,
    /** As {@link #DRAINED}; besides, its replicas move to other brokers until it has none. */
    DECOMMISSIONED;

    /** Of a broker, registered or not. */
    public static Maintenance of(ClusterImage image, int broker) {
        String set = image.brokerConfigs(broker).get(ClusterConfigs.MAINTENANCE);
        return set == null ? NONE : named(set);
    }

    /** Whether the broker gets partitions: it is in service, stays, and no setting keeps them off. */
    public static boolean takesPartitions(ClusterImage image, BrokerImage broker) {
        return broker.active() && !ClusterConfigs.cordoned(image, broker.id());
    }

    /** As the setting has it. */
    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    static List<String> texts() {
        return Arrays.stream(values()).map(Maintenance::text).toList();
    }

    /** A word that a newer version wrote means at least that the broker is not in full service. */
    private static Maintenance named(String text) {
        return Arrays.stream(values())
                .filter(value -> value.text().equals(text))
                .findFirst()
                .orElse(DRAINED);
    }
}
