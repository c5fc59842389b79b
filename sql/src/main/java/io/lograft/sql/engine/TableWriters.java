package io.lograft.sql.engine;

import static io.lograft.sql.connector.Clients.await;

import io.lograft.sql.catalog.Metastore;
import io.lograft.sql.catalog.StoredQuery;
import io.lograft.sql.catalog.Topics;
import io.lograft.sql.schema.Relation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * The persistent queries that a stream-table join waits for before it starts. A join with a backlog would otherwise overtake the query
 * that fills its table, and match old rows or none. Used by one thread at a time.
 */
final class TableWriters {
    private final Metastore metastore;
    private final Topics topics;
    private final Function<StoredQuery, String> groups;

    /** Each one comes after those that write its sources. */
    private final Deque<StoredQuery> pending = new ArrayDeque<>();

    /** Where the sources of the first one ended when its turn came. */
    private final Map<TopicPartition, Long> targets = new HashMap<>();

    /**
     * @param sources what the joining query reads
     * @param self its ID; it cannot wait for a query that depends on its own results
     */
    TableWriters(
            Metastore metastore,
            Topics topics,
            Function<StoredQuery, String> groups,
            List<Input> sources,
            String self) {
        this.metastore = metastore;
        this.topics = topics;
        this.groups = groups;
        if (hasStream(sources)) {
            upstream(sources.stream().filter(Input::table).toList()).stream()
                    .filter(writer -> !writer.id().equals(self))
                    .filter(writer -> upstream(sources(metastore, writer)).stream()
                            .noneMatch(other -> other.id().equals(self)))
                    .forEach(pending::add);
        }
    }

    /** A stream or a table that a query reads. */
    record Input(String topic, boolean table) {
        static Input of(Relation relation) {
            return new Input(relation.topic(), relation.table());
        }

        /** A name that nobody has declared is a topic, which is read as a stream. */
        static Input named(Metastore metastore, String name) {
            return metastore.relations.find(name).map(Input::of).orElseGet(() -> new Input(name, false));
        }
    }

    static List<Input> sources(Metastore metastore, StoredQuery query) {
        return query.sources().stream()
                .map(name -> Input.named(metastore, name))
                .toList();
    }

    private static boolean hasStream(List<Input> relations) {
        return relations.stream().anyMatch(relation -> !relation.table());
    }

    private List<StoredQuery> upstream(List<Input> relations) {
        List<StoredQuery> found = new ArrayList<>();
        collect(relations, new HashSet<>(), found);
        return found;
    }

    private void collect(List<Input> relations, Set<String> seen, List<StoredQuery> found) {
        for (StoredQuery query : metastore.queries.all()) {
            String topic = Input.named(metastore, query.sink()).topic();
            boolean writes = relations.stream().map(Input::topic).anyMatch(topic::equals);
            if (writes && query.active() && seen.add(query.id())) {
                collect(sources(metastore, query), seen, found);
                found.add(query);
            }
        }
    }

    /** Says which query has not caught up yet; empty once all have. */
    Optional<String> behind() {
        for (StoredQuery writer = pending.peek(); writer != null; writer = pending.peek()) {
            long left = metastore
                            .queries
                            .find(writer.id())
                            .filter(StoredQuery::active)
                            .isPresent()
                    ? left(writer)
                    : 0;
            if (left > 0) {
                return Optional.of(
                        "the query " + writer.id() + ", on which the joined table depends, has " + left
                                + " offsets left to process; if it is paused or has failed, RESUME or repair it, or TERMINATE it to join the table as it is");
            }
            pending.remove();
            targets.clear();
        }
        return Optional.empty();
    }

    private long left(StoredQuery writer) {
        List<Input> sources = sources(metastore, writer);
        Map<TopicPartition, Long> ends = new HashMap<>();
        sources.stream()
                // A query commits no offsets in the tables that it looks up.
                .filter(source -> !source.table() || !hasStream(sources))
                .filter(source -> topics.describe(source.topic()).isPresent())
                .forEach(source -> ends.putAll(topics.ends(source.topic())));
        // A recreated topic ends earlier.
        ends.replaceAll((partition, end) -> targets.merge(partition, end, Math::min));
        Map<TopicPartition, OffsetAndMetadata> committed = await(
                topics.admin().listConsumerGroupOffsets(groups.apply(writer)).partitionsToOffsetAndMetadata());
        long left = 0;
        for (Map.Entry<TopicPartition, Long> end : ends.entrySet()) {
            OffsetAndMetadata offset = committed.get(end.getKey());
            left += Math.max(0, end.getValue() - (offset == null ? 0 : offset.offset()));
        }
        return left;
    }
}
