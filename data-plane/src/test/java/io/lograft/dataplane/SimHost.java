package io.lograft.dataplane;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.coordinator.Accounts;
import io.lograft.dataplane.coordinator.Accounts.Entry;
import io.lograft.dataplane.coordinator.Shard;
import io.lograft.dataplane.coordinator.ShardHost;
import io.lograft.dataplane.coordinator.StateMachine;
import io.lograft.dataplane.coordinator.StateRecord;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Accounts on the partitions of one life of a simulated broker. */
final class SimHost implements ShardHost<Map<String, Entry>> {
    /** A shard that this node leads, and where it may be used. */
    record Led(Shard<Map<String, Entry>> shard, EventLoop loop) {}

    private final Accounts accounts = new Accounts();
    private final Consumer<Shard<Map<String, Entry>>> onLead;
    private final Map<Integer, Led> led = new LinkedHashMap<>();
    private int applied;
    private Map<String, Entry> reported = Map.of();

    /**
     * Leads nothing yet.
     *
     * @param onLead told of each shard that this node begins to lead
     */
    SimHost(Consumer<Shard<Map<String, Entry>>> onLead) {
        this.onLead = onLead;
    }

    /** The partition's shard; null unless this node leads it. */
    Led led(int partition) {
        return led.get(partition);
    }

    /** How many records were applied in this life. */
    int applied() {
        return applied;
    }

    @Override
    public StateMachine<Map<String, Entry>> stateMachine() {
        return new StateMachine<>() {
            @Override
            public Map<String, Entry> empty() {
                return accounts.empty();
            }

            @Override
            public Map<String, Entry> apply(Map<String, Entry> image, StateRecord record, long timestampMs) {
                applied++;
                return accounts.apply(image, record, timestampMs);
            }
        };
    }

    /** The image that a replica reported last. */
    Map<String, Entry> reported() {
        return reported;
    }

    @Override
    public void onReplicaImage(int partition, Map<String, Entry> image) {
        reported = image;
    }

    @Override
    public Tenant lead(Shard<Map<String, Entry>> shard, EventLoop loop) {
        Led now = new Led(shard, loop);
        if (led.put(shard.partition(), now) != null) {
            throw new IllegalStateException("partition " + shard.partition() + " is led already");
        }
        onLead.accept(shard);
        return new Tenant() {
            @Override
            public void onCommitted() {
                if (led.get(shard.partition()) != now) {
                    throw new IllegalStateException("a commit after the end");
                }
            }

            @Override
            public void onEnd(ErrorCode error, String message, LeaderHint leader) {
                if (!led.remove(shard.partition(), now)) {
                    throw new IllegalStateException("a leadership ended twice");
                }
            }
        };
    }
}
