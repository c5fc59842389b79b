package io.lograft.sql.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The definitions of one SQL service, in a compacted topic of one partition. Keys are {@code SECTION/name} in lower case, and values
 * are JSON. Memory changes only by reading the topic. Lock the instance to make a change that depends on what was read.
 *
 * <p>A starting server writes the key {@code owner}. A server that reads another's must stop, because both would run the queries.
 */
public final class Metastore implements AutoCloseable {
    private static final String OWNER = "owner";
    private static final long BYTES_MAX = 32L << 20;
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration READ_LIMIT = Duration.ofSeconds(60);

    public final Section<Relation> relations = new Section<>("relation/", Relation.class);
    public final Section<FlinkObject> flinkObjects = new Section<>("flink/", FlinkObject.class);
    public final Section<CustomType> types = new Section<>("type/", CustomType.class);
    public final Section<StoredQuery> queries = new Section<>("query/", StoredQuery.class);
    final Section<TopicTimes.Written> written = new Section<>("topic/", TopicTimes.Written.class);
    private final List<Section<?>> sections = List.of(relations, flinkObjects, types, queries, written);

    private final Topics topics;
    private final TopicPartition partition;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final String identity;
    private final String self = UUID.randomUUID().toString();
    private volatile String owner = "";

    private record Entry<T>(T value, int bytes) {}

    /** Values of one kind by name, ignoring case. Reading takes no lock. */
    public final class Section<T> {
        private final String prefix;
        private final Class<T> type;
        private final Map<String, Entry<T>> entries = new ConcurrentSkipListMap<>();

        private Section(String prefix, Class<T> type) {
            this.prefix = prefix;
            this.type = type;
        }

        public Optional<T> find(String name) {
            return Optional.ofNullable(entries.get(key(name))).map(Entry::value);
        }

        public List<T> all() {
            return entries.values().stream().map(Entry::value).toList();
        }

        public void put(String name, T value) {
            write(key(name), Json.write(value));
        }

        public void remove(String name) {
            write(key(name), null);
        }

        private String key(String name) {
            return prefix + name.toLowerCase(Locale.ROOT);
        }

        private long bytes() {
            return entries.values().stream().mapToLong(Entry::bytes).sum();
        }

        private void apply(String key, @Nullable String json) {
            if (key.startsWith(prefix)) {
                entries.compute(
                        key, (unused, old) -> json == null ? null : new Entry<>(Json.read(json, type), json.length()));
            }
        }
    }

    /** Creates the topic if necessary, and reads it. */
    public Metastore(Topics topics, String topic) {
        this.topics = topics;
        partition = new TopicPartition(topic, 0);
        if (topics.describe(topic).isEmpty()) {
            topics.create(new NewTopic(topic, Optional.of(1), Optional.empty())
                    .configs(Map.of("cleanup.policy", "compact", "max.message.bytes", "8388608")));
        }
        identity = topic + "-" + topics.existing(topic).topicId();
        consumer = topics.clients().consumer(false);
        consumer.assign(List.of(partition));
        refresh();
    }

    public String topic() {
        return partition.topic();
    }

    /** Also names the query's checkpoints. Differs between clusters, which may share a checkpoint directory or a Flink cluster. */
    public String jobName(String query) {
        return identity + "-" + query;
    }

    /** Makes this the service's server. */
    public synchronized void takeOver() {
        append(OWNER, self);
    }

    public boolean isOwner() {
        return owner.equals(self);
    }

    /** A number that no earlier change has had. */
    public synchronized long version() {
        return consumer.position(partition);
    }

    private synchronized void write(String key, @Nullable String json) {
        refresh();
        if (!isOwner()) {
            throw new SqlError("another SQL server has taken over " + topic() + "; connect to that one");
        }
        if (json != null && sections.stream().mapToLong(Section::bytes).sum() + json.length() > BYTES_MAX) {
            throw new SqlError("the catalog is at its limit of " + (BYTES_MAX >> 20) + " MiB; drop what is unused");
        }
        append(key, json);
    }

    private void append(String key, @Nullable String value) {
        topics.send(List.of(new ProducerRecord<>(
                topic(), partition.partition(), key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8))));
        refresh();
    }

    /** Reads to the end. This also resolves a write whose outcome was unknown. */
    public synchronized void refresh() {
        long end = topics.ends(topic()).getOrDefault(partition, 0L);
        long startedNs = System.nanoTime();
        while (consumer.position(partition) < end) {
            if (System.nanoTime() - startedNs > READ_LIMIT.toNanos()) {
                throw new TimeoutException("cannot read " + topic() + " to offset " + end);
            }
            consumer.poll(POLL).forEach(this::apply);
        }
    }

    private void apply(ConsumerRecord<byte[], byte[]> record) {
        String key = new String(record.key(), UTF_8);
        String value = record.value() == null ? null : new String(record.value(), UTF_8);
        if (key.equals(OWNER)) {
            owner = String.valueOf(value);
        }
        sections.forEach(section -> section.apply(key, value));
    }

    @Override
    public synchronized void close() {
        consumer.close();
    }
}
