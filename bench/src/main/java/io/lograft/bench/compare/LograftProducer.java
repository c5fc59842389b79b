package io.lograft.bench.compare;

import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.cli.load.LoadProducer;
import io.lograft.client.LograftClient;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.client.SendCallback;
import org.jspecify.annotations.NullMarked;

/** Lograft's producer, which owns its client and so, like Kafka's, its connections and thread. */
@NullMarked
record LograftProducer(LograftClient client, Producer producer, String topic, ProducerSettings settings)
        implements LoadProducer {
    @Override
    public void send(byte[] value, Callback callback) {
        producer.send(new ProducerRecord(topic, settings.nextKey(), value), new SendCallback() {
            @Override
            public void onAcknowledged(TopicPartition partition, long offset) {
                callback.acknowledged(partition.partition());
            }

            @Override
            public void onFailed(LograftException why) {
                callback.failed(why);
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
        client.close();
    }
}
