package io.lograft.dataplane.api.transaction;

import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.internal.v1.TransactionStep;
import io.lograft.proto.v1.ListTransactionsRequest;
import io.lograft.proto.v1.ListTransactionsResponse;
import java.util.List;
import java.util.function.Consumer;

/** The transactional ids on the partitions of the internal topic that this node leads. Thread-safe. */
public interface TransactionCoordinator {
    String TOPIC = "__transaction_state";

    /** Nothing is coordinated before this is called. */
    void start(TransactionPeers peers, TransactionLimits limits);

    int brokerId();

    /** Runs a validated step for an id on this partition of the internal topic. Answers on any loop, once it is committed. */
    void run(int partition, String transactionalId, TransactionStep step, Consumer<TransactionResponse> reply);

    /** Scans the ids on these partitions. Not for a data loop. */
    ListTransactionsResponse list(List<Integer> partitions, ListTransactionsRequest request, long nowMs);

    /** Estimated heap use, on leader and follower replicas. */
    long stateBytes();

    /** Transactions that are open, or whose markers are being written. */
    long active();

    /** Transactions that this node has completed with this outcome. */
    long completed(boolean commit);
}
