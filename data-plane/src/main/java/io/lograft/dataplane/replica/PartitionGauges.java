package io.lograft.dataplane.replica;

import java.util.concurrent.atomic.LongAdder;

/** One partition's share in the figures of its node and its topic. Owned by the partition's loop. */
final class PartitionGauges {
    private final Counters counters;
    private final String topic;
    private final TopicCounters ofTopic;
    private boolean leader;
    private boolean underReplicated;
    private boolean underMinIsr;
    private boolean offline;

    PartitionGauges(Counters counters, String topic) {
        this.counters = counters;
        this.topic = topic;
        this.ofTopic = counters.join(topic);
        counters.replicas.increment();
    }

    /** A batch was appended as leader. */
    void produced(long bytes, long records) {
        counters.producedBatches.increment();
        counters.producedBytes.add(bytes);
        counters.producedRecords.add(records);
        ofTopic.producedBytes.add(bytes);
        ofTopic.producedRecords.add(records);
    }

    /** Batches were handed to a reader, which advanced by so many records. */
    void fetched(long bytes, long records) {
        counters.fetchedBytes.add(bytes);
        counters.fetchedRecords.add(records);
        ofTopic.fetchedBytes.add(bytes);
        ofTopic.fetchedRecords.add(records);
    }

    void fetchedBelowStart() {
        ofTopic.fetchesBelowStart.increment();
    }

    void leading(int isr, int replicas, int minInsyncReplicas) {
        set(true, isr < replicas, isr < minInsyncReplicas, offline);
    }

    void notLeading() {
        set(false, false, false, offline);
    }

    void offline() {
        set(false, false, false, true);
    }

    /** The replica is gone. */
    void remove() {
        set(false, false, false, false);
        counters.replicas.decrement();
        counters.leave(topic);
    }

    private void set(boolean newLeader, boolean newUnderReplicated, boolean newUnderMinIsr, boolean newOffline) {
        move(counters.leaders, leader, newLeader);
        move(counters.underReplicated, underReplicated, newUnderReplicated);
        move(counters.underMinIsr, underMinIsr, newUnderMinIsr);
        move(counters.offline, offline, newOffline);
        leader = newLeader;
        underReplicated = newUnderReplicated;
        underMinIsr = newUnderMinIsr;
        offline = newOffline;
    }

    private static void move(LongAdder gauge, boolean before, boolean after) {
        if (before != after) {
            gauge.add(after ? 1 : -1);
        }
    }
}
