package io.lograft.client.core;

import io.lograft.base.Backoff;
import io.lograft.base.Rng;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Chooses where one partition is read: at an in-sync follower in the consumer's rack (KIP-392), else at the leader. Owned by the client's loop. */
@NullMarked
final class ReplicaChoice {
    private static final Backoff AVOIDANCE = new Backoff(500, 300_000);

    private boolean atFollower;
    private int failures;
    private long followerNotBeforeMs = Long.MIN_VALUE;

    /** The partition must have a leader. */
    int choose(String rack, ClusterView view, PartitionView partition, long nowMs) {
        if (rack.isEmpty() || nowMs < followerNotBeforeMs) {
            return partition.leader();
        }
        List<Integer> near = partition.replicas().stream()
                .filter(partition.isr()::contains)
                .filter(replica -> {
                    BrokerView broker = view.brokers().get(replica);
                    return broker != null
                            && !broker.fenced()
                            && !broker.shuttingDown()
                            && broker.rack().equals(rack);
                })
                .toList();
        return near.isEmpty() || near.contains(partition.leader())
                ? partition.leader()
                : near.get(partition.partition() % near.size());
    }

    /** When the choice may change by itself. */
    long followerNotBeforeMs() {
        return followerNotBeforeMs;
    }

    boolean isAtFollower() {
        return atFollower;
    }

    void onSubscribed(boolean toFollower) {
        atFollower = toFollower;
    }

    void onData() {
        if (atFollower) {
            failures = 0;
        }
    }

    /** The subscription was refused, or its connection broke. After a follower's failure the leader is used for a while. */
    void onFailed(long nowMs, Rng rng) {
        if (atFollower) {
            // An idle partition has no data to prove that the follower worked in between.
            failures = nowMs > followerNotBeforeMs + AVOIDANCE.maxMs() ? 1 : failures + 1;
            followerNotBeforeMs = nowMs + AVOIDANCE.delayMs(failures, rng);
        }
    }
}
