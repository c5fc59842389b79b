package io.lograft.bench.compare;

import io.lograft.bench.kafka.KafkaLoadConsumer;
import io.lograft.bench.kafka.KafkaLoadProducer;
import io.lograft.cli.load.LoadConsumer;
import io.lograft.cli.load.LoadProducer;
import io.lograft.testkit.tls.ClientAccess;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.NullMarked;

/** A cluster that is loaded through Kafka's Java client. */
@NullMarked
abstract class KafkaClientContestant implements Contestant {
    private final ClientAccess load;

    KafkaClientContestant(ClientAccess load) {
        this.load = load;
    }

    private Map<String, Object> bootstrap() {
        return load.kafka(Map.of());
    }

    @Override
    public LoadProducer producer(String topic, ProducerSettings settings) {
        return new KafkaLoadProducer(options(settings, DELIVERY_TIMEOUT_MS), topic, settings::nextKey);
    }

    @Override
    public LoadProducer producerInTurn(String topic, int partitions) {
        return new KafkaLoadProducer(options(ProducerSettings.IN_TURN, PATIENT_MS), topic, partitions);
    }

    @Override
    public TransactionalProducer transactionalProducer(String transactionalId, ProducerSettings settings) {
        Map<String, Object> options = options(settings, DELIVERY_TIMEOUT_MS);
        options.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId);
        var producer = new KafkaProducer<>(options, new ByteArraySerializer(), new ByteArraySerializer());
        producer.initTransactions();
        return new TransactionalProducer() {
            @Override
            public void commit(String topic, int partitions, List<byte[]> values) {
                producer.beginTransaction();
                for (int i = 0; i < values.size(); i++) {
                    // A failed send fails the commit.
                    var unused = producer.send(new ProducerRecord<>(topic, i % partitions, null, values.get(i)));
                }
                producer.commitTransaction();
            }

            @Override
            public void close() {
                producer.close();
            }
        };
    }

    private Map<String, Object> options(ProducerSettings settings, int deliveryMs) {
        Map<String, Object> options = bootstrap();
        options.put(ProducerConfig.ACKS_CONFIG, "all");
        options.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        options.putAll(settings.kafka());
        options.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, deliveryMs);
        return options;
    }

    @Override
    public LoadConsumer consumerFromBeginning(String topic) {
        return KafkaLoadConsumer.fromBeginning(bootstrap(), topic);
    }

    @Override
    public LoadConsumer consumerFromNow(String topic) {
        return KafkaLoadConsumer.fromNow(bootstrap(), topic);
    }

    @Override
    public QueueWork.Worker queueWorker(String topic) {
        try (Admin admin = Admin.create(bootstrap())) {
            var earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, topic), List.of(earliest)))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
        return (stops, accepted) -> {
            try (var consumer = new KafkaShareConsumer<>(
                    load.kafka(Map.of("group.id", topic)), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                consumer.setAcknowledgementCommitCallback((offsets, failure) -> {
                    if (failure == null) {
                        offsets.values().forEach(confirmed -> accepted.add(confirmed.size()));
                    }
                });
                consumer.subscribe(List.of(topic));
                while (!stops.getAsBoolean()) {
                    consumer.poll(QueueWork.POLL);
                }
            }
        };
    }
}
