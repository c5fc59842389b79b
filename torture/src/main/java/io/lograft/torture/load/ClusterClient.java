package io.lograft.torture.load;

import java.util.List;
import java.util.function.IntConsumer;

/** What a load needs of a broker's client library. Thread-safe. */
public interface ClusterClient extends AutoCloseable {
    /** A new idempotent producer that waits for all in-sync replicas. */
    RecordSender newSender(String topic);

    /** A new reader of these partitions, from their beginning. */
    RecordReader newReader(String topic, List<Integer> partitions);

    /** As {@link #newReader}, with {@code isolation.level=read_committed}. */
    RecordReader newCommittedReader(String topic, List<Integer> partitions);

    /** A new member of the group; {@code onRevoked} is told how many partitions it loses. */
    CommittingMember newMember(String topic, String group, IntConsumer onRevoked);

    /** The offset after the last record that can be read. */
    long endOffset(String topic, int partition) throws Exception;

    @Override
    void close();
}
