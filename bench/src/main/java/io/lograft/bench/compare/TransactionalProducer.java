package io.lograft.bench.compare;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** An initialized transactional producer with its own connections. Used by one thread at a time. */
@NullMarked
interface TransactionalProducer extends AutoCloseable {
    /** Writes the values round-robin to the partitions in one transaction, and waits for its commit. */
    void commit(String topic, int partitions, List<byte[]> values);

    @Override
    void close();
}
