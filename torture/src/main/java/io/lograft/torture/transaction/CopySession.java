package io.lograft.torture.transaction;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A group member and a transactional producer of one client library. Offsets are by input partition. Used by one thread. */
interface CopySession extends AutoCloseable {
    /** Initializes the producer and joins the group. */
    void start();

    List<Input> poll(Duration timeout);

    /** Begins a transaction with these records and offsets, without flushing it. */
    void write(List<Output> outputs, Map<Integer, Long> nextOffsets);

    void flush();

    void commit();

    /** Aborts, and seeks back. */
    void abort(Map<Integer, Long> firstOffsets);

    @Override
    void close();
}
