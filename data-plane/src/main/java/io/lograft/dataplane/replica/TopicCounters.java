package io.lograft.dataplane.replica;

import io.lograft.dataplane.api.TopicTraffic;
import java.util.concurrent.atomic.LongAdder;

/** What goes through one topic's partitions on this node. Written by all loops, read from any thread. */
final class TopicCounters {
    final LongAdder producedBytes = new LongAdder();
    final LongAdder producedRecords = new LongAdder();
    final LongAdder fetchedBytes = new LongAdder();
    final LongAdder fetchedRecords = new LongAdder();
    final LongAdder fetchesBelowStart = new LongAdder();

    TopicTraffic traffic(String topic) {
        return new TopicTraffic(
                topic,
                producedBytes.sum(),
                producedRecords.sum(),
                fetchedBytes.sum(),
                fetchedRecords.sum(),
                fetchesBelowStart.sum());
    }
}
