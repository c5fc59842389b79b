package io.lograft.dataplane.api;

import io.lograft.proto.v1.AppendChecks;
import io.lograft.proto.v1.AppendVerdict;
import org.jspecify.annotations.NullMarked;

/** What a produce with message IDs and conditions adds to its {@link ProduceReply}. Called on the partition's loop. */
@NullMarked
public interface CheckedProduce {
    /** They must fit the batch. */
    AppendChecks checks();

    /** The topic's partition count in this node's newest metadata. */
    int partitionCount();

    /** Precedes the outcome, and holds only if that is {@link ProduceReply#onAppended}. */
    void onVerdict(AppendVerdict verdict);
}
