package io.lograft.broker.partition;

import io.lograft.base.TopicIdPartition;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.PartitionImage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/** Matches consumers' racks with the brokers' (KIP-392), and counts what this node sends to each rack. Thread-safe. */
public final class Racks {
    public static final int NO_BROKER = -1;

    private static final String NO_RACK = "(none)";
    private static final String OTHER_RACK = "(other)";
    private static final int COUNTED_RACKS_MAX = 1_000;

    private final Supplier<ClusterImage> image;
    private final IntSupplier self;
    private final Map<String, LongAdder> sentBytes = new ConcurrentHashMap<>(Map.of(NO_RACK, new LongAdder()));

    Racks(Supplier<ClusterImage> image, IntSupplier self) {
        this.image = image;
        this.self = self;
    }

    /** This node's; empty if it has none, or has not registered yet. */
    private String own() {
        BrokerImage broker = image.get().broker(self.getAsInt());
        return broker == null ? "" : broker.rack();
    }

    public boolean isOwn(String rack) {
        return !rack.isEmpty() && rack.equals(own());
    }

    public boolean isThisNode(int broker) {
        return broker == self.getAsInt();
    }

    /** An in-sync follower in the consumer's rack, if this node leads the partition from another one; else {@link #NO_BROKER}. */
    public int followerIn(String rack, TopicIdPartition id) {
        ClusterImage now = image.get();
        if (rack.isEmpty() || isOwn(rack) || now.level().number() < FeatureLevel.FOLLOWER_READS) {
            return NO_BROKER;
        }
        PartitionImage partition = now.partition(id);
        if (partition == null || !isThisNode(partition.leader())) {
            return NO_BROKER;
        }
        List<Integer> near = partition.replicas().stream()
                .filter(partition.isr()::contains)
                .filter(replica -> {
                    BrokerImage broker = now.broker(replica);
                    return broker != null && broker.active() && broker.rack().equals(rack);
                })
                .toList();
        return near.isEmpty() ? NO_BROKER : near.get(id.partition() % near.size());
    }

    /** Clients choose their rack freely, so only those of brokers are counted by name. */
    public void onSent(String rack, long bytes) {
        if (bytes == 0) {
            return;
        }
        LongAdder counter = sentBytes.get(rack.isEmpty() ? NO_RACK : rack);
        if (counter == null) {
            boolean named = sentBytes.size() < COUNTED_RACKS_MAX
                    && image.get().brokers().stream()
                            .anyMatch(broker -> broker.rack().equals(rack));
            counter = sentBytes.computeIfAbsent(named ? rack : OTHER_RACK, absent -> new LongAdder());
        }
        counter.add(bytes);
    }

    public void forEachSent(ObjLongConsumer<String> rackAndBytes) {
        sentBytes.forEach((rack, counter) -> rackAndBytes.accept(rack, counter.sum()));
    }
}
