package io.lograft.kafka.request;

import io.lograft.broker.memory.InFlightBudget;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/**
 * Charges a response that collects many entries to the node's memory until it is sent. It gets at most half of the pool, which other
 * clients' connections need too. Owned by the connection's loop.
 */
public final class ResponseBudget {
    private static final int HEAP_BYTES_PER_WIRE_BYTE = 3;

    private final InFlightBudget pool;
    private final short version;
    private long bytes;
    private boolean first = true;
    private boolean finished;

    ResponseBudget(KafkaRequest request) {
        this.pool = request.broker().memory().connections();
        this.version = request.version();
        request.whenFinished(() -> {
            finished = true;
            pool.release(bytes);
        });
    }

    /** Whether the entry fits. The first always does, so a client that retries the others makes progress. */
    public boolean admits(Message entry) {
        return admits(entry.size(new ObjectSerializationCache(), version));
    }

    boolean admits(int wireBytes) {
        long more = (long) HEAP_BYTES_PER_WIRE_BYTE * wireBytes;
        boolean taken = !finished && bytes + more <= pool.bytesMax() / 2 && pool.tryTake(more);
        boolean admitted = taken || first;
        bytes += taken ? more : 0;
        first = false;
        return admitted;
    }
}
