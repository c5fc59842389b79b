package io.lograft.sql.statement;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.service.access.Right;
import io.lograft.sql.access.Access;
import io.lograft.sql.engine.Results;
import io.lograft.sql.engine.TransientQueries;
import io.lograft.sql.grammar.DialectParser.ExpressionContext;
import io.lograft.sql.grammar.DialectParser.InsertValuesContext;
import io.lograft.sql.schema.Column.Role;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import io.lograft.sql.translate.Context;
import io.lograft.sql.translate.Literals;
import io.lograft.sql.translate.QueryTranslator;
import io.lograft.sql.translate.Translation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.apache.flink.table.types.logical.RowType;
import org.jspecify.annotations.Nullable;

/** INSERT INTO ... VALUES, through the server's own producer. No row is sent unless all are valid. */
final class InsertValues {
    private final Call call;
    private final InsertValuesContext insert;
    private final Context context;
    private final Map<ExpressionContext, JsonNode> values = new HashMap<>();

    InsertValues(Call call, InsertValuesContext insert) {
        this.call = call;
        this.insert = insert;
        context = call.context();
    }

    static void requireWritable(Relation relation, Access access) {
        access.use(Right.Operation.WRITE.on(relation.topic()));
        if (relation.readOnly() || relation.topic().startsWith("_lograft-sql-")) {
            throw new SqlError(
                    relation.name() + " is read-only: it is a SOURCE, internal, or in one of Debezium's formats");
        }
        if (relation.indexes(Role.HEADER, Role.HEADERS).length > 0) {
            throw new SqlError(
                    relation.name() + " has header columns, which cannot be written; declare a stream without them");
        }
    }

    void execute() throws IOException {
        Optional<Relation> found = call.relations().find(Words.text(insert.objectName()));
        if (found.isEmpty()) {
            Sql sql = Sql.of(
                    insert,
                    new InsertQuery(call).target(insert.objectName(), insert.columnList()),
                    "VALUES",
                    insert.valueRow().stream()
                            .map(row -> QueryTranslator.standalone(row, context))
                            .toList());
            new InsertQuery(call).execute(sql, Translation.verbatim(sql, OptionalLong.empty(), false), true);
            return;
        }
        Relation relation = found.get();
        requireWritable(relation, call.access());
        ValueRows encoder = new ValueRows(
                relation, insert.columnList(), call.services().topics().registry());
        evaluate();
        call.services()
                .topics()
                .send(insert.valueRow().stream()
                        .map(row -> encoder.record(row, values))
                        .toList());
        call.services().copies().noteWrite();
        int rows = insert.valueRow().size();
        call.out().message("inserted " + rows + (rows == 1 ? " row" : " rows"));
    }

    /** Expressions other than literals are evaluated by one job. */
    private void evaluate() throws IOException {
        List<ExpressionContext> computed = new ArrayList<>();
        insert.valueRow().stream()
                .flatMap(row -> row.expression().stream())
                .forEach(value -> Literals.json(value)
                        .ifPresentOrElse(json -> values.put(value, json), () -> computed.add(value)));
        if (computed.isEmpty()) {
            return;
        }
        Sql sql = Sql.of(
                insert,
                "SELECT",
                IntStream.range(0, computed.size())
                        .mapToObj(i -> Sql.of(
                                computed.get(i), QueryTranslator.standalone(computed.get(i), context), "AS c" + i))
                        .toList());
        try (TransientQueries.Query admitted = call.admit(false)) {
            call.services()
                    .runner()
                    .run(
                            call.request(Translation.verbatim(sql, OptionalLong.empty(), false), admitted),
                            new Computed(computed));
        }
    }

    /** Takes the job's only row. */
    private final class Computed implements Results {
        private final List<ExpressionContext> expressions;

        Computed(List<ExpressionContext> expressions) {
            this.expressions = expressions;
        }

        @Override
        public void row(byte[] json, boolean deleted) throws IOException {
            JsonNode row = Json.MAPPER
                    .reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .readTree(json);
            IntStream.range(0, expressions.size()).forEach(i -> values.put(expressions.get(i), row.get("c" + i)));
        }

        @Override
        public void columns(@Nullable String query, boolean push, RowType type) {}

        @Override
        public void message(String text) throws IOException {
            call.out().message(text);
        }

        @Override
        public void warning(String text) throws IOException {
            call.out().warning(text);
        }

        @Override
        public void flush() throws IOException {
            call.out().flush();
        }
    }
}
