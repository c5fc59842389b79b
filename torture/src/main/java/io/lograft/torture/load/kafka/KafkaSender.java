package io.lograft.torture.load.kafka;

import io.lograft.torture.load.RecordSender;
import java.time.Duration;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;

/** A producer of Kafka's client. */
final class KafkaSender implements RecordSender {
    private final Producer<byte[], byte[]> producer;
    private final String topic;
    private volatile boolean broken;

    KafkaSender(Producer<byte[], byte[]> producer, String topic) {
        this.producer = producer;
        this.topic = topic;
    }

    /** Kafka's client does not tell whether a record that failed may have been stored: nothing is definite. */
    @Override
    public void send(int partition, byte[] payload, Callback callback) {
        try {
            producer.send(new ProducerRecord<>(topic, partition, null, payload), (metadata, failure) -> {
                if (failure == null) {
                    callback.acknowledged(metadata.offset());
                } else {
                    broken |= !(failure instanceof RetriableException);
                    callback.failed(false, failure);
                }
            });
        } catch (KafkaException | IllegalStateException refused) {
            broken = true;
            callback.failed(false, refused);
        }
    }

    @Override
    public boolean isBroken() {
        return broken;
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
