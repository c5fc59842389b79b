package io.lograft.dataplane.log;

import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.ActiveProducer;
import java.util.List;

/** Sequence state of the idempotent producers that wrote to a log; owned by the partition's loop. */
public interface ProducerStates {
    /** Number of producers that are remembered. */
    int size();

    /** Epoch of a producer's newest batch, -1 if the producer is not remembered. */
    int epochOf(long producerId);

    /** Null if the batch is the producer's next (or has no producer); otherwise what to answer instead of appending. */
    AppendResult check(RecordBatch batch);

    /** Whether {@link #check} needs evicted state for this batch; see {@link ReplicaLog#restoreProducer}. */
    default boolean needsRestore(RecordBatch batch) {
        return false;
    }

    /** Null if the producer is not remembered. */
    ActiveProducer stateOf(long producerId);

    /** Up to this many producers: those with an open transaction first, oldest first. */
    List<ActiveProducer> describe(int countMax);

    int openTransactions();

    /** The first offset from this one on that may have a message ID of that second or a later one; {@link Long#MAX_VALUE} if none. */
    default long nextMessageId(long offset, long firstLiveSecond) {
        return Long.MAX_VALUE;
    }
}
