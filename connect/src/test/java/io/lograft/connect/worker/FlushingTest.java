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
import java.util.concurrent.ForkJoinPool;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.OffsetBackingStore;
import org.apache.kafka.connect.util.Callback;
import org.junit.jupiter.api.Test;

final class FlushingTest {
    private static final Map<ByteBuffer, ByteBuffer> DELETION = Collections.singletonMap(ByteBuffer.allocate(1), null);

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
        List<Throwable> reported = new ArrayList<>();

        ConnectException failure = assertThrows(
                ConnectException.class, () -> store(refused).set(DELETION, (error, none) -> reported.add(error)));

        assertEquals(refused, failure.getCause());
        assertEquals(List.of(refused), reported);
    }

    @Test
    void aFailedTransactionEndsTheWaitForNullOffsets() {
        RuntimeException closed = new IllegalStateException("the producer is closed");

        ConnectException failure = assertThrows(
                ConnectException.class,
                () -> store(null).set(DELETION, (error, none) -> {
                    throw closed;
                }));

        assertEquals(closed, failure.getCause());
    }

    /** Calls back on another thread, and never completes its future. */
    private static OffsetBackingStore store(Throwable error) {
        return Flushing.offsets(Reflection.newProxy(OffsetBackingStore.class, (proxy, method, arguments) -> {
            ForkJoinPool.commonPool().execute(() -> ((Callback<?>) arguments[1]).onCompletion(error, null));
            return new CompletableFuture<Void>();
        }));
    }
}
