package io.lograft.connect.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.junit.jupiter.api.Test;

final class FlushingProducerTest {
    @Test
    void aFlushPrecedesEachEndOfATransaction() {
        List<String> calls = new ArrayList<>();
        Producer<?, ?> producer = FlushingProducer.of(new MockProducer<String, String>() {
            @Override
            public void beginTransaction() {
                calls.add("begin");
            }

            @Override
            public synchronized void flush() {
                calls.add("flush");
            }

            @Override
            public void commitTransaction() {
                calls.add("commit");
            }

            @Override
            public void abortTransaction() {
                calls.add("abort");
            }
        });

        producer.beginTransaction();
        producer.commitTransaction();
        producer.beginTransaction();
        producer.abortTransaction();

        assertEquals(List.of("begin", "flush", "commit", "begin", "flush", "abort"), calls);
    }

    @Test
    void theProducersExceptionsKeepTheirType() {
        MockProducer<String, String> fenced = new MockProducer<>();
        fenced.initTransactions();
        fenced.fenceProducer();

        assertThrows(ProducerFencedException.class, FlushingProducer.of(fenced)::commitTransaction);
    }
}
