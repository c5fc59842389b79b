package io.lograft.sql.connector;

import io.lograft.serde.SchemaRegistry;
import io.lograft.service.schema.ServiceRegistry;
import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.flink.util.function.ThrowingRunnable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Creates Kafka clients for the cluster.
 *
 * @param settings the operator's client properties, with {@code bootstrap.servers}
 */
public record Clients(Map<String, String> settings) implements Serializable {
    private static final Logger LOG = LogManager.getLogger(Clients.class);
    private static final List<Integer> SHORT_ATTEMPTS_MS = List.of(1_000, 2_000, 4_000);

    public Clients {
        settings = Map.copyOf(settings);
    }

    public SchemaRegistry registry() {
        // With the references to config providers resolved.
        return ServiceRegistry.of(new AbstractConfig(new ConfigDef(), settings, false).originalsStrings());
    }

    public Admin admin() {
        return Admin.create(properties(Map.of("default.api.timeout.ms", "30000")));
    }

    public KafkaConsumer<byte[], byte[]> consumer(boolean tailing) {
        return new KafkaConsumer<>(
                consumerProperties(tailing), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    public KafkaProducer<byte[], byte[]> producer() {
        return new KafkaProducer<>(producerProperties(), new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** @param tailing false if the consumer stops at the end, where closing would wait for a parked fetch */
    Properties consumerProperties(boolean tailing) {
        Properties properties = properties(Map.of(
                "fetch.max.wait.ms", tailing ? "500" : "10",
                "fetch.max.bytes", "4194304",
                "max.poll.records", "2000"));
        properties.putAll(Map.of(
                "isolation.level", "read_committed",
                "enable.auto.commit", "false",
                "allow.auto.create.topics", "false",
                "auto.offset.reset", "earliest"));
        return properties;
    }

    public Properties producerProperties() {
        return properties(Map.of(
                "batch.size", "65536",
                "buffer.memory", "8388608",
                "max.request.size", "8388608",
                "compression.type", "lz4"));
    }

    /** A query's results become visible only with its checkpoint, which flushes them, so they can wait for full batches. */
    Properties sinkProperties() {
        Properties properties = producerProperties();
        properties.putIfAbsent("linger.ms", "200");
        return properties;
    }

    private Properties properties(Map<String, String> defaults) {
        Properties properties = new Properties();
        properties.putAll(Map.of("enable.metrics.push", "false", "metric.reporters", ""));
        properties.putAll(defaults);
        properties.putAll(settings);
        return properties;
    }

    public static TopicDescription describe(Admin admin, String topic) {
        try {
            return await(admin.describeTopics(List.of(topic)).allTopicNames())
                    .values()
                    .iterator()
                    .next();
        } catch (UnknownTopicOrPartitionException absent) {
            throw new UnknownTopicOrPartitionException(
                    "the topic " + topic + " does not exist; create it, or drop what reads it");
        }
    }

    public static List<TopicPartition> partitions(TopicDescription topic) {
        return topic.partitions().stream()
                .map(partition -> new TopicPartition(topic.name(), partition.partition()))
                .toList();
    }

    /**
     * The last stable offsets. The admin client remembers each partition's leader, and waits for the whole timeout if that broker has left the
     * cluster. It forgets the leader only then, so the first attempts are short.
     */
    public static Map<TopicPartition, Long> ends(Admin admin, List<TopicPartition> partitions) {
        for (int timeoutMs : SHORT_ATTEMPTS_MS) {
            try {
                return ends(admin, partitions, timeoutMs);
            } catch (TimeoutException lost) {
                LOG.debug("no end offsets of {} within {} ms", partitions, timeoutMs, lost);
            }
        }
        return ends(admin, partitions, null);
    }

    private static Map<TopicPartition, Long> ends(
            Admin admin, List<TopicPartition> partitions, @Nullable Integer timeoutMs) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        await(admin.listOffsets(
                                partitions.stream()
                                        .collect(Collectors.toMap(
                                                partition -> partition, unused -> OffsetSpec.latest())),
                                new ListOffsetsOptions(IsolationLevel.READ_COMMITTED).timeoutMs(timeoutMs))
                        .all())
                .forEach((partition, result) -> ends.put(partition, result.offset()));
        return ends;
    }

    /** Waits although the thread is interrupted, as that of a cancelled task is. */
    static void uninterruptibly(ThrowingRunnable<InterruptedException> wait) {
        boolean interrupted = false;
        while (true) {
            try {
                wait.run();
                break;
            } catch (InterruptedException again) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Throws the future's own exception. */
    public static <T> T await(Future<T> future) {
        try {
            return future.get();
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof KafkaException kafka ? kafka : new KafkaException(failure.getCause());
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        }
    }
}
