package io.lograft.torture.sim.kafka;

import org.apache.kafka.common.protocol.Errors;

/** Told once what became of a batch. */
public interface Delivery {
    void onAcknowledged(long baseOffset);

    /** {@code REQUEST_TIMED_OUT} stands for the delivery timeout, after which the batch may still be written. */
    void onFailed(Errors error);
}
