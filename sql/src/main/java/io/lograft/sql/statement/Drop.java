package io.lograft.sql.statement;

import io.lograft.base.text.Values;
import io.lograft.service.access.Right;
import io.lograft.sql.catalog.Metastore;
import io.lograft.sql.catalog.StoredQuery;
import io.lograft.sql.engine.TransientQueries;
import io.lograft.sql.grammar.DialectParser;
import io.lograft.sql.grammar.DialectParser.DropContext;
import io.lograft.sql.grammar.DialectParser.TerminateContext;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** DROP and TERMINATE. */
record Drop(Call call) {
    void drop(DropContext drop) throws IOException {
        Metastore metastore = call.services().metastore();
        String name = Words.text(drop.objectName());
        boolean table = drop.kind.getType() == DialectParser.TABLE;
        if (table
                && drop.DELETE() == null
                && metastore.relations.find(name).isEmpty()
                && (metastore.flinkObjects.find(name).isPresent()
                        || !call.session().setup().isEmpty())) {
            new FlinkStatement(call).execute();
            return;
        }
        String kind = drop.kind.getText().toLowerCase(Locale.ROOT);
        String message = name + " does not exist";
        synchronized (metastore) {
            Optional<Relation> found = metastore
                    .relations
                    .find(name)
                    .filter(relation -> call.access().manages(relation.owner())
                            || call.access().sees(relation.topic()));
            if (found.isEmpty() && drop.ifExists() == null) {
                throw new SqlError(
                        drop.objectName(),
                        "no " + kind + " is named " + Values.shown(name) + "; see SHOW "
                                + drop.kind.getText().toUpperCase(Locale.ROOT)
                                + "S, or delete a topic with `lograft topic delete`");
            }
            if (found.isPresent()) {
                if (found.get().table() != table) {
                    throw new SqlError(
                            drop.kind,
                            name + " is not a " + kind + "; use DROP "
                                    + found.get().kind());
                }
                drop(found.get(), drop.DELETE() != null);
                message = "dropped " + kind + " " + name
                        + (drop.DELETE() == null
                                ? ""
                                : " and topic " + found.get().topic());
            }
        }
        call.out().message(message);
    }

    private void drop(Relation relation, boolean deleteTopic) throws IOException {
        Metastore metastore = call.services().metastore();
        String name = relation.name();
        call.access().requireManages(name, relation.owner());
        if (deleteTopic) {
            call.access().require(Right.Operation.DELETE.on(relation.topic()));
        }
        for (StoredQuery query :
                queriesToTerminate(relation, deleteTopic, metastore.queries.all(), metastore.relations.all())) {
            call.services().persistent().terminate(query);
        }
        call.services().copies().forget(relation);
        if (deleteTopic) {
            call.services().times().delete(relation.topic());
        }
        metastore.relations.remove(name);
    }

    /** The queries that end with the relation. Throws {@code SqlError} if it, or the topic to delete, is still needed. */
    static List<StoredQuery> queriesToTerminate(
            Relation relation, boolean deleteTopic, List<StoredQuery> queries, List<Relation> relations) {
        String name = relation.name();
        List<StoredQuery> own = queries.stream()
                .filter(query -> query.writes(name) && query.created() != null)
                .toList();
        List<String> users = queries.stream()
                .filter(query -> !own.contains(query) && query.active())
                .filter(query -> query.reads(name)
                        || query.writes(name)
                        || (deleteTopic && (query.reads(relation.topic()) || query.writes(relation.topic()))))
                .map(StoredQuery::id)
                .toList();
        if (!users.isEmpty()) {
            throw new SqlError(name + " is used by " + String.join(", ", users) + "; TERMINATE them first");
        }
        if (deleteTopic) {
            requireDeletable(relation, relations);
        }
        return own;
    }

    private static void requireDeletable(Relation relation, List<Relation> relations) {
        if (relation.readOnly()) {
            throw new SqlError(relation.name() + " is read-only; drop it without DELETE TOPIC");
        }
        for (Relation other : relations) {
            if (other.topic().equals(relation.topic()) && !other.equals(relation)) {
                throw new SqlError(other.name() + " also uses the topic " + relation.topic() + "; drop it first");
            }
        }
    }

    void terminate(TerminateContext terminate) throws IOException {
        Metastore metastore = call.services().metastore();
        TransientQueries transients = call.services().transients();
        List<String> ids = new ArrayList<>();
        if (terminate.ALL() == null) {
            ids.add(Words.upper(terminate.identifier()));
        } else {
            metastore.queries.all().stream()
                    .filter(query -> call.access().manages(query.ownerPrincipal()))
                    .forEach(query -> ids.add(query.id()));
            transients.all().stream()
                    .filter(query -> call.access().manages(query.owner()))
                    .forEach(query -> ids.add(query.id()));
        }
        for (String id : ids) {
            Optional<StoredQuery> stored = metastore.queries.find(id);
            Optional<TransientQueries.Query> running = transients.find(id);
            if (stored.isPresent()) {
                call.access().requireManages(id, stored.get().ownerPrincipal());
                call.services().persistent().terminate(stored.get());
            } else if (running.isPresent()) {
                call.access().requireManages(id, running.get().owner());
                running.get().terminate();
            } else if (terminate.ALL() == null) {
                throw new SqlError(
                        terminate.identifier(), "no query has the ID " + Values.shown(id) + "; see SHOW QUERIES");
            }
            call.out().message("terminated " + id);
        }
    }
}
