package io.lograft.bench.kafka;

import io.lograft.cli.load.LoadProducer;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Kafka's own producer. */
public final class KafkaLoadProducer implements LoadProducer {
    private final Producer<byte[], byte[]> producer;
    private final String topic;
    private final int partitions;
    private final Supplier<byte[]> keys;
    private int next;

    /**
     * It chooses the partitions.
     *
     * @param options of Kafka's producer, bootstrap servers among them
     */
    public KafkaLoadProducer(Map<String, Object> options, String topic) {
        this(options, topic, 0);
    }

    /** Each record goes to the next of so many partitions; with 0 the producer chooses them. */
    public KafkaLoadProducer(Map<String, Object> options, String topic, int partitions) {
        this(options, topic, partitions, () -> null);
    }

    /** The keys choose the partitions; a key may be null. */
    public KafkaLoadProducer(Map<String, Object> options, String topic, Supplier<byte[]> keys) {
        this(options, topic, 0, keys);
    }

    private KafkaLoadProducer(Map<String, Object> options, String topic, int partitions, Supplier<byte[]> keys) {
        this.keys = keys;
        this.producer = new KafkaProducer<>(options, new ByteArraySerializer(), new ByteArraySerializer());
        this.topic = topic;
        this.partitions = partitions;
    }

    @Override
    public void send(byte[] value, Callback callback) {
        Integer partition = partitions == 0 ? null : next++ % partitions;
        producer.send(new ProducerRecord<>(topic, partition, keys.get(), value), (metadata, failure) -> {
            if (failure == null) {
                callback.acknowledged(metadata.partition());
            } else {
                callback.failed(failure);
            }
        });
    }

    @Override
    public void flush() {
        producer.flush();
    }

    @Override
    public void close() {
        producer.close();
    }
}
