package io.lograft.torture.overload;

import io.lograft.testkit.tls.ClientAccess;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Producers of Kafka's Java client that each send one record, all at once. */
final class KafkaProducers {
    private KafkaProducers() {}

    static void sendOnceEach(ClientAccess access, String topic, int producers, byte[] value) {
        Map<KafkaProducer<byte[], byte[]>, Future<RecordMetadata>> sends = new LinkedHashMap<>();
        try {
            for (int i = 0; i < producers; i++) {
                var producer = new KafkaProducer<>(
                        access.kafka(Map.of("max.request.size", 8 << 20, "delivery.timeout.ms", 600_000)),
                        new ByteArraySerializer(),
                        new ByteArraySerializer());
                sends.put(producer, producer.send(new ProducerRecord<>(topic, value)));
            }
            for (Future<RecordMetadata> sent : sends.values()) {
                sent.get();
            }
        } catch (ExecutionException failed) {
            throw new IllegalStateException("a record for " + topic + " failed", failed);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", stop);
        } finally {
            sends.keySet().forEach(producer -> producer.close(Duration.ZERO));
        }
    }
}
