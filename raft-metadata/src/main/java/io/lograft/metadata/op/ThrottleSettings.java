package io.lograft.metadata.op;

import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Kafka's replication throttles: a rate for each broker, and for each topic the replicas that it applies to. Pure. */
@NullMarked
public enum ThrottleSettings {
    LEADER(ClusterConfigs.THROTTLED_RATE, "leader.replication.throttled.replicas"),
    FOLLOWER("follower.replication.throttled.rate", "follower.replication.throttled.replicas");

    /** Without leading zeros. */
    private static final Pattern ENTRY = Pattern.compile("(?:0(?=\\d))*+(\\d++):(?:0(?=\\d))*+(\\d++)");

    final String rateKey;
    final String replicasKey;

    ThrottleSettings(String rateKey, String replicasKey) {
        this.rateKey = rateKey;
        this.replicasKey = replicasKey;
    }

    /** The broker's own rate, else the cluster's; empty for unlimited. */
    public OptionalLong rate(ClusterImage image, int broker) {
        return parse(image.brokerConfigs(broker)
                .getOrDefault(rateKey, image.clusterConfigs().get(rateKey)));
    }

    public boolean hasClusterRate(ClusterImage image) {
        return parse(image.clusterConfigs().get(rateKey)).isPresent();
    }

    private static OptionalLong parse(@Nullable String text) {
        long rate = text == null ? -1 : Long.parseLong(text);
        return rate < 0 || rate == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(Math.max(1, rate));
    }

    public boolean hasList(TopicImage topic) {
        return !list(topic).isBlank();
    }

    /** Whether the topic's list names the replica of a partition on a broker. */
    public BiPredicate<Integer, Integer> listed(TopicImage topic) {
        if (list(topic).strip().equals("*")) {
            return (partition, broker) -> true;
        }
        Set<String> entries = ENTRY.matcher(list(topic))
                .results()
                .map(entry -> entry.group(1) + ":" + entry.group(2))
                .collect(Collectors.toSet());
        return (partition, broker) -> entries.contains(partition + ":" + broker);
    }

    private String list(TopicImage topic) {
        return topic.configs().getOrDefault(replicasKey, "");
    }
}
