package io.lograft.sql.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.TextNode;
import io.lograft.service.access.Right;
import io.lograft.sql.access.Access;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Layout;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.SampledType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.flink.table.types.logical.VarCharType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** What names mean during one statement. Each topic is sampled, and its end fixed, at most once. Not thread-safe. */
public final class Relations {
    private static final String JSON_START = "(?s)[\\s\\[]*\\{\\s*(\".*)?";
    private static final int JSON_START_BYTES = 32;

    private final Metastore metastore;
    private final Topics topics;
    private final TopicTimes times;
    private final Access access;
    private final Predicate<String> hidden;
    private final Map<String, Relation> used = new LinkedHashMap<>();
    private final Map<String, Map<TopicPartition, Long>> ends = new HashMap<>();
    private final Set<String> notices = new LinkedHashSet<>();
    private final Set<String> joined = ConcurrentHashMap.newKeySet();
    private @Nullable Set<String> topicNames;
    private @Nullable String missing;
    private boolean restoring;

    /** @param hidden names that the session has given another meaning */
    public Relations(Metastore metastore, Topics topics, TopicTimes times, Access access, Predicate<String> hidden) {
        this.times = times;
        this.access = access;
        this.metastore = metastore;
        this.topics = topics;
        this.hidden = hidden;
    }

    public Access access() {
        return access;
    }

    /** A declared stream or table, or else a topic. Empty for Flink's own tables and views, and for what the caller may not describe. */
    public Optional<Relation> find(String name) {
        if (restoring || hidden.test(name) || metastore.flinkObjects.find(name).isPresent()) {
            return Optional.empty();
        }
        Optional<Relation> found = metastore
                .relations
                .find(name)
                .or(() -> topic(name).map(topic -> used.containsKey(topic) ? used.get(topic) : inferred(topic)))
                .filter(relation -> access.sees(relation.topic()));
        found.ifPresentOrElse(relation -> used.put(relation.name(), relation), () -> missing = name);
        return found;
    }

    /** Throws {@code SqlError} unless the table's row as of a time is known. */
    public void joinAsOf(Relation table) {
        times.join(table, joined);
    }

    /** The topics of the tables that are joined as of a time. Any thread may read this set while it grows. */
    public Set<String> joined() {
        return joined;
    }

    /** From now on no relation is found. Flink would refuse a stored plan whose columns differ from today's, instead of using its own. */
    public void useStoredPlan() {
        restoring = true;
    }

    /** The name that was last looked up and not found. */
    public Optional<String> missing() {
        return Optional.ofNullable(missing);
    }

    /** Warnings about the topics that were sampled so far. */
    public List<String> notices() {
        return List.copyOf(notices);
    }

    /** The relations that were found so far. */
    public Collection<Relation> used() {
        return List.copyOf(used.values());
    }

    /** The topic with this name, or with one that differs only in case, if the caller may describe it. */
    public Optional<String> topic(String name) {
        return topicNames().contains(name)
                ? Optional.of(name).filter(access::sees)
                : topicNames().stream()
                        .filter(name::equalsIgnoreCase)
                        .filter(access::sees)
                        .findFirst();
    }

    /** Whether a relation with this name would take the place of another topic than its own. */
    public boolean wouldHide(String name, String ownTopic) {
        return topicNames().stream().anyMatch(topic -> topic.equalsIgnoreCase(name) && !topic.equals(ownTopic));
    }

    /** All names that a query can read. */
    List<String> names() {
        List<String> names = new ArrayList<>(topicNames());
        metastore.relations.all().forEach(relation -> names.add(relation.name()));
        metastore.flinkObjects.all().forEach(object -> names.add(object.name()));
        return names.stream().distinct().toList();
    }

    /** Whether nothing has ever been written to it. */
    public boolean isEmpty(String topic) {
        return ends(topic).values().stream().allMatch(end -> end == 0);
    }

    Map<TopicPartition, Long> ends(String topic) {
        return ends.computeIfAbsent(topic, topics::ends);
    }

    private Set<String> topicNames() {
        if (topicNames == null) {
            topicNames = topics.names();
        }
        return topicNames;
    }

    /** The fields of a topic's JSON objects; empty if it is empty or holds anything else. */
    public List<Column> sampledColumns(String topic) {
        access.use(Right.Operation.READ.on(topic));
        SampledType sample = new SampledType();
        boolean nearlyJson = false;
        for (byte[] value : topics.sample(topic)) {
            try {
                sample.add(Json.EXACT.readTree(value));
            } catch (IOException | NumberFormatException notJson) {
                sample.add(TextNode.valueOf(""));
                nearlyJson |= new String(value, 0, Math.min(value.length, JSON_START_BYTES), UTF_8).matches(JSON_START);
            }
        }
        List<Column> columns = sample.columns();
        if (columns.isEmpty() && nearlyJson) {
            notices.add("no columns were inferred for topic " + topic
                    + ", whose records have parts of JSON objects, or several; write each object as one record");
        }
        return columns;
    }

    public TopicSubject subject(String topic, boolean key) {
        return new TopicSubject(topics.registry(), topic, key);
    }

    private Relation inferred(String topic) {
        List<Column> sampled = sampledColumns(topic);
        Encoding value = sampled.isEmpty()
                ? subject(topic, false).latest().orElse(Encoding.of(Format.KAFKA))
                : Encoding.of(Format.JSON).with(Layout.PLAIN.asInferred());
        List<Column> columns = sampled.isEmpty() ? subject(topic, false).columns(value) : sampled;
        return new Relation(
                topic,
                Relation.Kind.TOPIC,
                topic,
                columns.isEmpty() ? List.of(Column.of("value", VarCharType.STRING_TYPE, Column.Role.VALUE)) : columns,
                Encoding.of(Format.KAFKA),
                value,
                null,
                false,
                "",
                null);
    }
}
