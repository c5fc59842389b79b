package io.lograft.kafka.request;

import io.lograft.broker.memory.InFlightBudget;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/** Charges a response that collects many entries to the node's memory until it is sent. Owned by the connection's loop. */
public final class ResponseBudget {
    private static final int HEAP_BYTES_PER_WIRE_BYTE = 3;

    private final InFlightBudget pool;
    private final short version;
    private long bytes;
    private boolean first = true;
    private boolean finished;

    public ResponseBudget(KafkaRequest request) {
        this.pool = request.broker().memory().connections();
        this.version = request.version();
        request.whenFinished(() -> {
            finished = true;
            pool.release(bytes);
        });
    }

    /** Whether the entry fits. The first always does, so a client that retries the others makes progress. */
    public boolean admits(Message entry) {
        long more = (long) HEAP_BYTES_PER_WIRE_BYTE * entry.size(new ObjectSerializationCache(), version);
        boolean taken = !finished && pool.tryTake(more);
        boolean admitted = taken || first;
        bytes += taken ? more : 0;
        first = false;
        return admitted;
    }
}
