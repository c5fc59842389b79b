package io.lograft.kafka.training;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;

/**
 * Uses a temporary cluster with each of Kafka's clients, so that the class archive gets the classes that serve them. A node would otherwise read
 * these from the jars on a data loop, which pauses the loop's partitions.
 */
public final class KafkaTraining {
    private static final String TOPIC = "kafka-training";
    private static final int PARTITIONS = 6;
    private static final int RECORDS = 600;

    /** Consecutive names have consecutive coordinator partitions, so each of three nodes coordinates one of every kind. */
    private static final int NAMES = 3;

    private static final Duration POLL = Duration.ofMillis(100);
    private static final int POLLS_MAX = 900;

    private final Map<String, Object> settings;

    private KafkaTraining(Map<String, Object> settings) {
        this.settings = settings;
    }

    /** The argument is a properties file for Kafka's clients. */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        KafkaTraining training = new KafkaTraining(Utils.propsToMap(Utils.loadProps(arguments[0])));
        training.prepare();
        training.read();
    }

    private void prepare() throws InterruptedException, ExecutionException {
        try (Admin admin = Admin.create(settings);
                KafkaProducer<String, String> producer = producer(Map.of())) {
            admin.createTopics(List.of(new NewTopic(TOPIC, Optional.of(PARTITIONS), Optional.empty())))
                    .all()
                    .get();
            for (int key = 0; key < RECORDS; key++) {
                var unused = producer.send(new ProducerRecord<>(TOPIC, Integer.toString(key), TOPIC));
            }
            var earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            for (int name = 0; name < NAMES; name++) {
                var group = new ConfigResource(ConfigResource.Type.GROUP, "share-" + name);
                admin.incrementalAlterConfigs(Map.of(group, List.of(earliest)))
                        .all()
                        .get();
                admin.describeConfigs(List.of(group)).all().get();
            }
            admin.describeCluster().nodes().get();
            admin.describeTopics(List.of(TOPIC)).allTopicNames().get();
        }
    }

    /** Each reader polls once per call, and closes when it has had records. */
    private void read() {
        List<BooleanSupplier> readers = new ArrayList<>();
        for (int name = 0; name < NAMES; name++) {
            readers.add(consumer("classic", name));
            readers.add(consumer("consumer", name));
            readers.add(shareConsumer("share-" + name));
        }
        for (int polls = 0; polls < POLLS_MAX && !readers.isEmpty(); polls += readers.size()) {
            readers.removeIf(BooleanSupplier::getAsBoolean);
        }
        if (!readers.isEmpty()) {
            throw new IllegalStateException(readers.size() + " consumers got no records in " + POLLS_MAX + " polls");
        }
    }

    private BooleanSupplier consumer(String protocol, int name) {
        String group = protocol + "-" + name;
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                with(Map.of("group.id", group, "group.protocol", protocol, "auto.offset.reset", "earliest")),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(TOPIC));
        return () -> {
            ConsumerRecords<String, String> records = consumer.poll(POLL);
            if (records.isEmpty()) {
                return false;
            }
            KafkaProducer<String, String> producer = producer(Map.of("transactional.id", group));
            try (consumer) {
                producer.initTransactions();
                producer.beginTransaction();
                var unused = producer.send(new ProducerRecord<>(TOPIC, group, TOPIC));
                producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
                producer.commitTransaction();
                consumer.commitSync();
            } finally {
                // Without a timeout it would wait forever for the end of a failed transaction.
                producer.close(POLL);
            }
            return true;
        };
    }

    private BooleanSupplier shareConsumer(String group) {
        KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                with(Map.of("group.id", group)), new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(TOPIC));
        return () -> {
            if (consumer.poll(POLL).isEmpty()) {
                return false;
            }
            try (consumer) {
                consumer.commitSync();
            }
            return true;
        };
    }

    private KafkaProducer<String, String> producer(Map<String, String> more) {
        return new KafkaProducer<>(with(more), new StringSerializer(), new StringSerializer());
    }

    private Map<String, Object> with(Map<String, String> more) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(more);
        return all;
    }
}
