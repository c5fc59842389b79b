package io.lograft.broker.transaction;

import io.lograft.base.EventLoop;
import io.lograft.dataplane.api.transaction.TransactionPeers;
import io.lograft.proto.v1.InitProducerResponse;
import java.util.function.Consumer;

/** Peers for a test that only sends steps. */
@FunctionalInterface
public interface StepsOnly extends TransactionPeers {
    @Override
    default void allocateProducerId(EventLoop loop, Consumer<InitProducerResponse> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    default boolean reportStarts() {
        return true;
    }
}
