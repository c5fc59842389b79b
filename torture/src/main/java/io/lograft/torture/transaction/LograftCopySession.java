package io.lograft.torture.transaction;

import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.LograftClient;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import io.lograft.testkit.tls.ClientAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A session of Lograft's Java client. */
final class LograftCopySession implements CopySession {
    private final String topic;
    private final LograftClient client;
    private final Consumer consumer;
    private final Producer producer;

    LograftCopySession(
            ClientAccess access,
            String topic,
            Map<String, String> consumerOptions,
            Map<String, String> producerOptions) {
        this.topic = topic;
        this.client = access.connect();
        this.consumer = client.consumer(ConsumerConfig.of(consumerOptions));
        this.producer = client.producer(ProducerConfig.of(producerOptions));
    }

    @Override
    public void start() {
        producer.initTransactions();
        consumer.subscribe(List.of(topic));
    }

    @Override
    public List<Input> poll(Duration timeout) {
        List<Input> inputs = new ArrayList<>();
        consumer.poll(timeout)
                .forEach(record -> inputs.add(new Input(record.partition().partition(), record.offset())));
        return inputs;
    }

    @Override
    public void write(List<Output> outputs, Map<Integer, Long> nextOffsets) {
        producer.beginTransaction();
        for (Output output : outputs) {
            // A failed send must fail the commit.
            var unused =
                    producer.send(new ProducerRecord(Output.TOPIC, output.encode()).withPartition(output.partition()));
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
        try (client;
                consumer) {
            producer.close(Duration.ZERO);
        }
    }
}
