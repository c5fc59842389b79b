package io.lograft.bench.security;

import io.lograft.bench.kafka.KafkaLoadConsumer;
import io.lograft.bench.kafka.KafkaLoadProducer;
import io.lograft.cli.load.LoadConsumer;
import io.lograft.cli.load.LoadProducer;
import io.lograft.cli.load.LograftLoadConsumer;
import io.lograft.cli.load.LograftLoadProducer;
import io.lograft.client.LograftClient;
import io.lograft.client.ProducerConfig;
import io.lograft.testkit.tls.ClientAccess;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes idempotent producers and consumers of either Java client, which the caller closes first. */
final class JavaClient implements AutoCloseable {
    /** The values of {@code --client}. */
    enum Kind {
        lograft,
        kafka
    }

    /** Small, so that a producer is drained soon after its load ends. */
    private static final long BUFFER_BYTES = 2 << 20;

    private static final int LINGER_MS = 5;

    private final ClientAccess access;
    private final @Nullable LograftClient lograft;

    JavaClient(Kind kind, ClientAccess access) {
        this.access = access;
        this.lograft = kind == Kind.lograft ? access.connect() : null;
    }

    /** Sends to each of the partitions in turn. */
    LoadProducer producer(String topic, int partitions, int batchBytes) {
        if (lograft == null) {
            Map<String, ?> settings =
                    Map.of("batch.size", batchBytes, "buffer.memory", BUFFER_BYTES, "linger.ms", LINGER_MS);
            return new KafkaLoadProducer(access.kafka(settings), topic, partitions);
        }
        ProducerConfig config = ProducerConfig.defaults()
                .with(ProducerConfig.BATCH_SIZE, batchBytes)
                .with(ProducerConfig.BUFFER_MEMORY, BUFFER_BYTES)
                .with(ProducerConfig.LINGER_MS, LINGER_MS);
        return new LograftLoadProducer(lograft.producer(config), topic, partitions);
    }

    LoadConsumer consumer(String topic) {
        return lograft == null
                ? KafkaLoadConsumer.fromBeginning(access.kafka(Map.of()), topic)
                : LograftLoadConsumer.fromBeginning(lograft.consumer(), topic);
    }

    @Override
    public void close() {
        if (lograft != null) {
            lograft.close();
        }
    }
}
