package io.lograft.sql.statement;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.sql.catalog.Metastore;
import io.lograft.sql.catalog.StoredQuery;
import io.lograft.sql.connector.RelationFactory;
import io.lograft.sql.engine.PlanUpgrade;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** CREATE OR REPLACE ... AS SELECT of an existing stream or table. Its query keeps its ID, offsets, state and transactions. */
record Replace(Call call) {
    private static final Set<String> CHANGEABLE = Set.of("name", "columns", "statement", "owner");

    /** Returns the message for the client. Hold the metastore's lock. */
    String execute(Relation next, PersistentPlan plan, String compiled, List<String> warnings) throws IOException {
        Metastore metastore = call.services().metastore();
        Relation old = metastore.relations.find(next.name()).orElseThrow();
        StoredQuery query;
        try {
            StoredQuery running = metastore.queries.all().stream()
                    .filter(stored -> stored.writes(old.name()) && stored.created() != null && stored.active())
                    .findFirst()
                    .orElseThrow(() -> new SqlError("it has no query that could continue"));
            call.access().requireManages(running.id(), running.ownerPrincipal());
            requireSameRecords(old, next);
            query = plan.stored(running.id(), next.name(), next, compiled).withPaused(running.paused());
            if (!timing(running).equals(timing(query))) {
                throw new SqlError("its grace period, EMIT or semantics would change");
            }
            query = query.withPlan(PlanUpgrade.of(running.plan(), compiled));
        } catch (SqlError reason) {
            throw new SqlError("cannot replace " + old.name() + ": " + reason.getMessage()
                    + "; drop it first, or see docs/sql/reference.md for what may change");
        }
        plan.register();
        plan.noteTimes();
        call.services()
                .persistent()
                .replace(query)
                .ifPresent(error -> warnings.add("the query cannot start yet: " + error));
        call.services().copies().forget(old);
        return "replaced " + next.name() + " and query " + query.id();
    }

    /** The topic keeps its old records, and other queries read it by the old definition. */
    private static void requireSameRecords(Relation old, Relation next) {
        JsonNode before = Json.MAPPER.valueToTree(old);
        JsonNode after = Json.MAPPER.valueToTree(next);
        for (JsonNode definition : List.of(before, after)) {
            definition.fieldNames().forEachRemaining(part -> {
                if (!CHANGEABLE.contains(part) && !before.path(part).equals(after.path(part))) {
                    throw new SqlError(
                            "its " + part + (before.path(part).isObject() ? " format" : "") + " would change");
                }
            });
        }
        List<Column> columns = next.columns();
        int kept = old.columns().size();
        for (int i = 0; i < kept; i++) {
            Column column = old.columns().get(i);
            if (i >= columns.size() || !column.equals(columns.get(i))) {
                throw new SqlError("the column " + column.name() + " would no longer be column " + (i + 1) + ", a "
                        + column.role() + " of type " + Types.shown(column.logicalType()));
            }
        }
        if (next.keys().size() != old.keys().size()) {
            throw new SqlError("its key would change");
        }
        Format format = next.value().format();
        if (columns.size() > kept && format != Format.JSON && !format.usesRegistry()) {
            throw new SqlError("its " + format + " records could not be read with more columns");
        }
    }

    /** The options that shape the operators' state, beside the plan. */
    private static Map<String, String> timing(StoredQuery query) {
        Map<String, String> options = new TreeMap<>(query.configuration());
        options.putIfAbsent(RelationFactory.EXACT.key(), "false");
        options.keySet()
                .removeIf(name -> !name.startsWith("lograft.") && !name.matches("table\\.exec\\.(emit|uid)\\..*"));
        return options;
    }
}
