package io.lograft.bench.compare;

import io.lograft.bench.kafka.KafkaLoadConsumer;
import io.lograft.bench.kafka.KafkaLoadProducer;
import io.lograft.cli.load.LoadConsumer;
import io.lograft.cli.load.LoadProducer;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.jspecify.annotations.NullMarked;

/** A cluster that is loaded through Kafka's Java client. */
@NullMarked
abstract class KafkaClientContestant implements Contestant {
    private final String bootstrapServers;

    KafkaClientContestant(String bootstrapServers) {
        this.bootstrapServers = bootstrapServers;
    }

    final Map<String, Object> bootstrap() {
        return Map.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
    }

    @Override
    public LoadProducer producer(String topic, int lingerMs) {
        return new KafkaLoadProducer(options(lingerMs, DELIVERY_TIMEOUT_MS), topic);
    }

    @Override
    public LoadProducer producerInTurn(String topic, int partitions) {
        return new KafkaLoadProducer(options(0, PATIENT_MS), topic, partitions);
    }

    private Map<String, Object> options(int lingerMs, int deliveryMs) {
        Map<String, Object> options = new HashMap<>(bootstrap());
        options.put(ProducerConfig.ACKS_CONFIG, "all");
        options.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        options.put(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES);
        options.put(ProducerConfig.BUFFER_MEMORY_CONFIG, BUFFER_BYTES);
        options.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, IN_FLIGHT);
        options.put(ProducerConfig.LINGER_MS_CONFIG, lingerMs);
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
}
