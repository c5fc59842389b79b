package io.lograft.sql.connector;

import java.io.Serializable;
import java.util.Arrays;

/** The next offset that one subtask will emit from each partition of a topic. Used by the task's thread. */
final class ReadPositions implements Serializable {
    private static final long serialVersionUID = 1L;

    final String topic;
    private long[] offsets = new long[0];
    private long changes;

    ReadPositions(String topic) {
        this.topic = topic;
    }

    /** @param offset negative for the partition's start */
    void set(int partition, long offset) {
        if (partition >= offsets.length) {
            offsets = Arrays.copyOf(offsets, partition + 1);
        }
        offsets[partition] = offset;
        changes++;
    }

    long changes() {
        return changes;
    }

    long get(int partition) {
        return offsets[partition];
    }
}
