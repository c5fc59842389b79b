package io.lograft.connect.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.reflect.Reflection;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.OffsetBackingStore;
import org.junit.jupiter.api.Test;

final class FlushingTest {
    @Test
    void aFlushPrecedesEachEndOfATransaction() {
        List<String> calls = new ArrayList<>();
        Producer<?, ?> producer = Flushing.producer(new MockProducer<String, String>() {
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

        assertThrows(ProducerFencedException.class, Flushing.producer(fenced)::commitTransaction);
    }

    @Test
    void aFailedWriteOfNullOffsetsPreventsTheCommit() {
        RuntimeException refused = new RuntimeException("refused");
        OffsetBackingStore store = Flushing.offsets(Reflection.newProxy(
                OffsetBackingStore.class, (proxy, method, arguments) -> CompletableFuture.failedFuture(refused)));
        Map<ByteBuffer, ByteBuffer> deletion = Collections.singletonMap(ByteBuffer.allocate(1), null);

        ConnectException failure = assertThrows(ConnectException.class, () -> store.set(deletion, (error, none) -> {}));

        assertEquals(refused, ExceptionUtils.getRootCause(failure));
    }
}
