package io.lograft.sql.translate;

import io.lograft.sql.connector.RelationFactory;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;

/** What all parts of one statement's translation share. Not thread-safe. */
public final class Context {
    final Function<String, Optional<Relation>> relations;

    final Dialect dialect;

    final Set<String> notices = new LinkedHashSet<>();
    final Typing typing;

    boolean passesWatermarks = true;
    /** See {@link RelationFactory#EXACT}. */
    boolean exact = true;
    /** Whether a stream-table join takes a key's current row, whatever the record's time. */
    boolean joinsCurrentRows;
    /** Whether the statement limits the retention of its result. */
    boolean resultExpires;
    /** The columns that an INSERT fills by their position in the select list: those that it lists, or else those of its table. */
    List<Column> filled = List.of();

    /** @param flink is asked at most once, and only if a type is needed that is not evident */
    public Context(
            Function<String, Optional<Relation>> relations, Dialect dialect, Supplier<TableEnvironmentInternal> flink) {
        this.relations = relations;
        this.dialect = dialect;
        typing = new Typing(flink);
    }

    /** For the replacement of a stored query, whose state must stay as it is. */
    public void replacing(String plan, Map<String, String> configuration) {
        passesWatermarks = plan.contains(Pseudocolumn.LOGRAFT_WATERMARK.name());
        exact = Configuration.fromMap(configuration).get(RelationFactory.EXACT);
    }

    /** The start of a cast to an integer that must not fail the query. Without the checks, a plain cast never does. */
    String lenientCast() {
        return exact ? "TRY_CAST(" : "CAST(";
    }

    public Context withExpiringResult(boolean expires) {
        resultExpires = expires;
        return this;
    }

    public Context filling(List<Column> columns) {
        filled = columns;
        return this;
    }

    public Context joiningCurrentRows(boolean current) {
        joinsCurrentRows = current;
        return this;
    }
}
