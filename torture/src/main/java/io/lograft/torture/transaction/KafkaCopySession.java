package io.lograft.torture.transaction;

import io.lograft.testkit.tls.ClientAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A session of Kafka's Java client, in a classic group. */
final class KafkaCopySession implements CopySession {
    private final String topic;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final KafkaProducer<byte[], byte[]> producer;

    KafkaCopySession(
            ClientAccess access,
            String topic,
            Map<String, String> consumerOptions,
            Map<String, String> producerOptions) {
        this.topic = topic;
        this.consumer = new KafkaConsumer<>(
                access.kafka(consumerOptions), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        this.producer = new KafkaProducer<>(
                access.kafka(producerOptions), new ByteArraySerializer(), new ByteArraySerializer());
    }

    @Override
    public void start() {
        producer.initTransactions();
        consumer.subscribe(List.of(topic));
    }

    @Override
    public List<Input> poll(Duration timeout) {
        List<Input> inputs = new ArrayList<>();
        consumer.poll(timeout).forEach(record -> inputs.add(new Input(record.partition(), record.offset())));
        return inputs;
    }

    @Override
    public void write(List<Output> outputs, Map<Integer, Long> nextOffsets) {
        producer.beginTransaction();
        for (Output output : outputs) {
            // A failed send must fail the commit.
            var unused = producer.send(new ProducerRecord<>(Output.TOPIC, output.partition(), null, output.encode()));
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        nextOffsets.forEach((partition, offset) ->
                offsets.put(new TopicPartition(topic, partition), new OffsetAndMetadata(offset)));
        producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
    }

    @Override
    public void flush() {
        producer.flush();
    }

    @Override
    public void commit() {
        producer.commitTransaction();
    }

    @Override
    public void abort(Map<Integer, Long> firstOffsets) {
        producer.abortTransaction();
        firstOffsets.forEach((partition, offset) -> consumer.seek(new TopicPartition(topic, partition), offset));
    }

    @Override
    public void close() {
        try (consumer) {
            producer.close(Duration.ZERO);
        }
    }
}
