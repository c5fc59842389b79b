package io.lograft.torture.load.kafka;

import io.lograft.torture.load.RecordReader;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** A consumer of Kafka's client with assigned partitions, from their beginning. */
final class KafkaReader implements RecordReader {
    private final Consumer<byte[], byte[]> consumer;

    KafkaReader(Consumer<byte[], byte[]> consumer, List<TopicPartition> partitions) {
        this.consumer = consumer;
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
    }

    @Override
    public void poll(long limitMs, Sink sink) {
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(limitMs))) {
            sink.record(record.partition(), record.offset(), record.value());
        }
    }

    @Override
    public void close() {
        consumer.close();
    }
}
