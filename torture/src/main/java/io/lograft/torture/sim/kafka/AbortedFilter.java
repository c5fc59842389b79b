package io.lograft.torture.sim.kafka;

import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/** Finds the batches of one partition's response that a {@code read_committed} consumer drops, by its list of aborted transactions. */
final class AbortedFilter {
    private final List<AbortedTransaction> listed;
    private final Set<Long> abortedProducers = new HashSet<>();

    AbortedFilter(PartitionData data) {
        this.listed = new ArrayList<>(Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
    }

    /** Takes the batches in order. */
    boolean drops(RecordBatch batch) {
        Predicate<AbortedTransaction> begun = transaction -> transaction.firstOffset() <= batch.lastOffset();
        listed.stream().filter(begun).forEach(transaction -> abortedProducers.add(transaction.producerId()));
        listed.removeIf(begun);
        if (TransactionMarker.is(batch) && !TransactionMarker.isCommit(batch)) {
            abortedProducers.remove(batch.producerId());
        }
        return batch.isTransactional() && !batch.isControl() && abortedProducers.contains(batch.producerId());
    }
}
