package io.lograft.metadata.op;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.batch.BatchSizes;
import io.lograft.proto.v1.ConfigResource;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Refuses settings for which a broker's heap is too small. Brokers publish what their heaps allow. Pure. */
@NullMarked
public final class HeapLimits {
    /** The largest batch, in bytes. */
    public static final String BATCH_BYTES = "batch.bytes";

    /** The most that the pools that can be resized may take together. Their sizes at the start are published under their own names. */
    public static final String POOLS_BYTES = "pools.bytes";

    /** Precedes these keys among a broker's settings. */
    static final String PREFIX = "heap/";

    private static final List<String> POOLS =
            List.of(NodeConfigs.IN_FLIGHT_BYTES_MAX.name(), NodeConfigs.GROUP_STATE_BYTES_MAX.name());

    private HeapLimits() {}

    /** Checks the batch size among these valid settings of a topic or the cluster. */
    static Outcome checkBatches(ClusterImage image, Map<String, String> set) {
        String key = set.containsKey(TopicConfigs.MAX_MESSAGE_BYTES)
                ? TopicConfigs.MAX_MESSAGE_BYTES
                : DefaultConfigs.MESSAGE_MAX_BYTES;
        long wanted = Long.parseLong(set.getOrDefault(key, "0"));
        for (BrokerImage broker : image.brokers()) {
            long allowed = published(image, broker.id(), BATCH_BYTES, Long.MAX_VALUE);
            if (wanted > allowed) {
                return Outcome.of(
                        ErrorCode.INVALID_CONFIG,
                        BatchSizes.tooLargeForHeap(key, wanted, "broker " + broker.id(), allowed));
            }
        }
        return Outcome.DONE;
    }

    /** Checks the pool sizes in the image that results from setting these keys for this resource. */
    static Outcome checkPools(ClusterImage after, ConfigResource resource, Collection<String> names) {
        for (BrokerImage broker : after.brokers()) {
            if (Collections.disjoint(names, POOLS) || (resource.hasBroker() && resource.getBroker() != broker.id())) {
                continue;
            }
            long wanted = POOLS.stream()
                    .mapToLong(pool -> size(after, broker.id(), pool))
                    .sum();
            long allowed = published(after, broker.id(), POOLS_BYTES, Long.MAX_VALUE);
            if (wanted > allowed) {
                return Outcome.of(
                        ErrorCode.INVALID_CONFIG,
                        String.join(" and ", POOLS) + " would take " + wanted
                                + " bytes together, and the heap of broker " + broker.id() + " allows at most "
                                + allowed
                                + "; use less, or restart it with a larger heap or with the value in its option file");
            }
        }
        return Outcome.DONE;
    }

    private static long size(ClusterImage image, int broker, String pool) {
        String set = image.brokerConfigs(broker)
                .getOrDefault(pool, image.clusterConfigs().get(pool));
        return set == null ? published(image, broker, pool, 0) : Long.parseLong(set);
    }

    private static long published(ClusterImage image, int broker, String key, long unknown) {
        String value = image.brokerConfigs(broker).get(PREFIX + key);
        return value == null ? unknown : Long.parseLong(value);
    }
}
