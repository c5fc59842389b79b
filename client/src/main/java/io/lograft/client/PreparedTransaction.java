package io.lograft.client;

import io.lograft.client.core.ProducerTransactions;
import io.lograft.proto.v1.TransactionalProducer;
import java.io.Serializable;
import org.jspecify.annotations.NullMarked;

/**
 * A flushed transaction that any process can commit or abort with {@link Producer#resumeTransaction}, until it times out.
 * Store it serialized, or store its components.
 *
 * @param empty whether it has neither records nor offsets
 */
@NullMarked
public record PreparedTransaction(String transactionalId, long producerId, int producerEpoch, boolean empty)
        implements Serializable {
    static PreparedTransaction of(ProducerTransactions.Prepared prepared) {
        TransactionalProducer producer = prepared.producer();
        return new PreparedTransaction(
                producer.getTransactionalId(), producer.getProducerId(), producer.getProducerEpoch(), prepared.empty());
    }

    ProducerTransactions.Prepared toCore() {
        return new ProducerTransactions.Prepared(
                TransactionalProducer.newBuilder()
                        .setTransactionalId(transactionalId)
                        .setProducerId(producerId)
                        .setProducerEpoch(producerEpoch)
                        .build(),
                empty);
    }
}
