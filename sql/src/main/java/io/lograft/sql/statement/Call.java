package io.lograft.sql.statement;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.base.text.Values;
import io.lograft.sql.access.Access;
import io.lograft.sql.catalog.Relations;
import io.lograft.sql.catalog.TopicCatalog;
import io.lograft.sql.engine.QueryRunner;
import io.lograft.sql.engine.Results;
import io.lograft.sql.engine.Session;
import io.lograft.sql.engine.TransientQueries;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Statement;
import io.lograft.sql.translate.Context;
import io.lograft.sql.translate.Translation;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.VarCharType;
import org.jspecify.annotations.Nullable;

/** One statement while it executes. */
record Call(Services services, Statement statement, Session session, Relations relations, Results out) {
    Access access() {
        return relations.access();
    }

    /** The declared stream or table, if the caller may describe its topic. */
    Optional<Relation> declared(String name) {
        return services.metastore().relations.find(name).filter(relation -> access().sees(relation.topic()));
    }

    TransientQueries.Query admit(boolean push) throws IOException {
        return services.transients().admit(statement.text(), push, relations, out);
    }

    QueryRunner.Request request(Translation translation, TransientQueries.Query query) {
        return new QueryRunner.Request(translation, session, relations, query);
    }

    /** For one translation. */
    Context context() {
        // The translation converts between timestamps and epoch milliseconds as if both were in UTC.
        session.localZone(services.planner().defaults()).ifPresent(zone -> {
            throw new SqlError(
                    Session.TIME_ZONE + " is " + Values.shown(zone)
                            + ", but only Flink SQL follows it; SET it to 'UTC' and give the zone to CONVERT_TZ or FORMAT_TIMESTAMP, or write a SELECT or INSERT in Flink's dialect");
        });
        return new Context(
                        relations::find,
                        session.dialect(),
                        () -> services.planner().open(session.setup(), relations, TopicCatalog.Range.ALL, Map.of()))
                .joiningCurrentRows(session.joinsCurrentRows());
    }

    void notices(Translation translation) throws IOException {
        for (String notice : translation.notices()) {
            out.warning(notice);
        }
        for (String notice : relations.notices()) {
            out.warning(notice);
        }
    }

    static List<@Nullable Object> row(@Nullable Object... cells) {
        return Arrays.asList(cells);
    }

    /** A small result. A column is BIGINT if it holds a number, and STRING otherwise. */
    void table(List<String> columns, List<List<@Nullable Object>> rows) throws IOException {
        LogicalType[] types = IntStream.range(0, columns.size())
                .mapToObj(i -> rows.stream().anyMatch(row -> row.get(i) instanceof Number)
                        ? new BigIntType()
                        : VarCharType.STRING_TYPE)
                .toArray(LogicalType[]::new);
        out.columns(null, false, RowType.of(types, columns.toArray(String[]::new)));
        for (List<@Nullable Object> row : rows) {
            send(columns, row);
        }
    }

    void send(List<String> columns, List<@Nullable Object> row) throws IOException {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        IntStream.range(0, columns.size()).forEach(i -> object.put(columns.get(i), row.get(i)));
        out.row(Json.write(object).getBytes(UTF_8), false);
    }
}
