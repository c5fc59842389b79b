package io.lograft.sql.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.sql.connector.RelationFactory;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Trailing;
import io.lograft.sql.syntax.Script;
import io.lograft.sql.syntax.SqlError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.flink.configuration.Configuration;
import org.apache.kafka.clients.admin.TopicDescription;

/**
 * Knows the topics that are <em>untimed</em>: a persistent query has written records to them that may lack the time of their cause, or that
 * it has computed from input that was out of order, so a table's row as of a time is unknown. That outlasts the query and every declaration, and ends only with the topic. No topic is both
 * untimed and joined as of a time, whichever statement comes first. Thread-safe; hold the metastore's lock to note or forget a writer.
 */
public final class TopicTimes {
    private static final String KEEPS_HISTORY =
            "a table keeps its history if INSERT INTO ... SELECT fills it from a stream,"
                    + " without an aggregation or Flink's SQL, and if its retention is unlimited"
                    + " (it gets the stream's deletions only if the query selects the stream's KEY columns as its key, and neither filters, joins nor explodes)";

    private final Metastore metastore;
    private final Topics topics;

    /** Stored as JSON under the topic's ID: add only fields that may be absent. */
    record Written(String topic, boolean timed) {}

    public TopicTimes(Metastore metastore, Topics topics) {
        this.metastore = metastore;
        this.topics = topics;
    }

    /** Adds the table's topic to those that a statement joins as of a time. Throws {@code SqlError} if it is untimed. */
    void join(Relation table, Set<String> joined) {
        synchronized (this) {
            joined.add(table.topic());
        }
        if (isUntimed(topics.existing(table.topic()))) {
            throw new SqlError(
                    "the table " + table.name()
                            + " does not record when each of its rows changed or was deleted, because a query has written to the topic "
                            + table.topic() + " without that history, so this join could match a row of another time; "
                            + KEEPS_HISTORY
                            + "; join a table that is filled in that way or the one that it is made from, or for its current rows, first SET 'sql.join.rows' = 'current'");
        }
    }

    public boolean isUntimed(String topic) {
        return topics.describe(topic).filter(this::isUntimed).isPresent();
    }

    private boolean isUntimed(TopicDescription topic) {
        return written(topic).filter(written -> !written.timed).isPresent();
    }

    /**
     * Throws {@code SqlError} if a join needs the times that this topic would lose.
     *
     * @param transientJoins the topics that each push or bounded query joins as of a time, by its ID
     */
    public void requireUnjoined(String topic, Map<String, Set<String>> transientJoins) {
        for (String affected : affectedBy(topic)) {
            List<String> joins = new ArrayList<>();
            metastore.queries.all().stream()
                    .filter(query -> query.active() && joinsAsOf(query, affected))
                    .forEach(query -> joins.add(query.id()));
            transientJoins.entrySet().stream()
                    .filter(query -> query.getValue().contains(affected))
                    .forEach(query -> joins.add(query.getKey()));
            if (!joins.isEmpty()) {
                throw new SqlError("this query would not record when the rows of " + affected + " change, but "
                        + String.join(", ", joins) + " joins them as of each record's time; " + KEEPS_HISTORY
                        + "; use that form, write to another topic,"
                        + " or TERMINATE that join and start it again after SET 'sql.join.rows' = 'current'");
            }
        }
    }

    /** Call it before the query writes. Hold this object's lock since {@link #requireUnjoined}, so that no join starts in between. */
    public void noteWriter(String topic, boolean timed) {
        note(topics.existing(topic), timed);
    }

    private void note(TopicDescription topic, boolean timed) {
        if (!timed) {
            // The topic itself comes last, so that a repetition completes an attempt that has failed.
            affectedBy(topic.name()).stream()
                    .skip(1)
                    .forEach(other -> topics.describe(other).ifPresent(found -> store(found, false)));
        }
        if (written(topic).filter(written -> timed || !written.timed).isEmpty()) {
            store(topic, timed);
        }
    }

    /** Releases up to 0.2.0 stored nothing here. Of their queries, only those that write a stream kept the times of its records. */
    public void noteEarlierWriters() {
        for (StoredQuery query : metastore.queries.all()) {
            if (!Configuration.fromMap(query.configuration()).get(RelationFactory.EXACT)) {
                boolean table = metastore
                        .relations
                        .find(query.sink())
                        .filter(Relation::table)
                        .isPresent();
                topics.describe(topicOf(query.sink()))
                        .ifPresent(topic -> note(topic, !table && query.plan().contains(Trailing.TIME.column)));
            }
        }
        metastore.relations.all().stream()
                .filter(TopicTimes::isDerived)
                .flatMap(relation -> topics.describe(relation.topic()).stream())
                .filter(topic -> written(topic).isEmpty())
                .forEach(topic -> note(topic, false));
    }

    /** Deletes the topic, and what is known about it. */
    public void delete(String topic) {
        topics.describe(topic).ifPresent(found -> {
            topics.delete(topic);
            written(found)
                    .ifPresent(
                            written -> metastore.written.remove(found.topicId().toString()));
        });
    }

    /** Whether a query passes on a stream's records that have no value. A query that reads a table makes its sink untimed anyway. */
    public static boolean passesDeletions(String plan) {
        return plan.contains(Trailing.TOMBSTONE.column);
    }

    /** The topic and all that its deletions reach, except those that are untimed already. */
    private List<String> affectedBy(String topic) {
        List<String> affected = new ArrayList<>(isUntimed(topic) ? List.of() : List.of(topic));
        for (int i = 0; i < affected.size(); i++) {
            for (StoredQuery query : metastore.queries.all()) {
                String sink = topicOf(query.sink());
                if (query.active()
                        && query.sources().stream().map(this::topicOf).anyMatch(affected.get(i)::equals)
                        && passesDeletions(query.plan())
                        && !affected.contains(sink)
                        && !isUntimed(sink)) {
                    affected.add(sink);
                }
            }
        }
        return affected;
    }

    private static boolean joinsAsOf(StoredQuery query, String topic) {
        return Json.read(query.plan(), JsonNode.class).findValues("lookupTableSource").stream()
                .filter(table ->
                        table.findValues("metadataKeys").toString().contains(Pseudocolumn.LOGRAFT_AS_OF.name()))
                .flatMap(table -> table.findValuesAsText(RelationFactory.RELATION.key()).stream())
                .anyMatch(
                        relation -> Json.read(relation, Relation.class).topic().equals(topic));
    }

    private static boolean isDerived(Relation relation) {
        Script script = new Script(relation.statement());
        return script.hasNext()
                && script.next().tokens().stream()
                        .anyMatch(token -> token.getText().equalsIgnoreCase("SELECT"));
    }

    private String topicOf(String relation) {
        return metastore.relations.find(relation).map(Relation::topic).orElse(relation);
    }

    private Optional<Written> written(TopicDescription topic) {
        return metastore.written.find(topic.topicId().toString());
    }

    private void store(TopicDescription topic, boolean timed) {
        metastore.written.put(topic.topicId().toString(), new Written(topic.name(), timed));
    }
}
