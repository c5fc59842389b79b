package io.lograft.sql.translate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.sql.Fixtures;
import io.lograft.sql.catalog.TopicCatalog;
import io.lograft.sql.connector.RelationFactory;
import io.lograft.sql.engine.FlinkErrors;
import io.lograft.sql.engine.PlannerRules;
import io.lograft.sql.function.KsqlModule;
import io.lograft.sql.grammar.DialectParser.SelectStatementContext;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Relation.Kind;
import io.lograft.sql.syntax.Script;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.TableDescriptor;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans joins of the streams s and r with the tables t and u. No query is run. */
final class StreamTableJoinsTest {
    private static final List<Relation> RELATIONS = List.of(
            Fixtures.json("s", Kind.STREAM, "k STRING", "v INT"),
            Fixtures.json("r", Kind.STREAM, "k STRING", "v INT"),
            Fixtures.json("t", Kind.TABLE, "*id STRING", "n INT"),
            Fixtures.json("u", Kind.TABLE, "*uid INT", "m INT"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT v FROM s JOIN t ON k LIKE id",
                "SELECT v FROM s JOIN u ON v BETWEEN uid AND uid + 9",
                "SELECT v FROM s JOIN t ON v = n",
                "SELECT v FROM s LEFT JOIN t ON v < n",
                "SELECT v FROM s JOIN t ON k = id OR v = n",
                "SELECT v FROM s JOIN t ON k = t.ROWKEY",
                "SELECT v FROM s CROSS JOIN t",
                "SELECT v FROM t, s WHERE v > n EMIT CHANGES",
                "SELECT v FROM s WHERE v IN (SELECT n FROM t)",
                "SELECT v FROM s WHERE EXISTS (SELECT 1 FROM t)",
                "SELECT v FROM s WHERE v > (SELECT MAX(n) FROM t)",
                "SELECT v, (SELECT COUNT(*) FROM t) FROM s EMIT CHANGES",
                "SELECT v FROM s JOIN (SELECT n, COUNT(*) AS c FROM t GROUP BY n) g ON v = c",
                "SELECT v FROM (SELECT DISTINCT k, v FROM s) x JOIN t ON k = id",
                "SELECT v FROM t JOIN (SELECT k, v FROM s GROUP BY k, v) x ON k = id EMIT CHANGES",
                "SELECT k FROM (SELECT DISTINCT k FROM s) x WHERE k IN (SELECT id FROM t)",
                "SELECT v FROM s JOIN (SELECT k, LATEST_BY_OFFSET(v) AS w FROM r GROUP BY k) x ON s.k = x.k",
                "SELECT v, w FROM (SELECT k, SUM(v) AS w FROM r GROUP BY k) x JOIN s ON s.k = x.k EMIT CHANGES",
                "SELECT v FROM s WHERE k IN (SELECT k FROM r GROUP BY k HAVING COUNT(*) > 1)",
                "SELECT v FROM s WHERE EXISTS (SELECT 1 FROM (SELECT k, MAX(v) AS w FROM r GROUP BY k) x WHERE w = s.v)",
                "SELECT v, (SELECT MAX(v) FROM r WHERE r.k = s.k) FROM s",
                "SELECT v FROM s WHERE v > (SELECT AVG(v) FROM s) EMIT CHANGES",
                "SELECT v, (SELECT v FROM r ORDER BY ROWTIME DESC LIMIT 1) FROM s",
                "SELECT w FROM s JOIN (SELECT k, v AS w, ROW_NUMBER() OVER (PARTITION BY k ORDER BY ROWTIME DESC) AS i FROM r) x ON s.k = x.k AND i = 1",
                "SELECT w FROM s JOIN (SELECT k, v AS w, ROW_NUMBER() OVER (PARTITION BY k ORDER BY ROWTIME DESC) AS i FROM r) x ON s.k = x.k AND i = 1 EMIT CHANGES",
                "SELECT v FROM s INTERSECT SELECT n FROM t",
                "SELECT v FROM s EXCEPT SELECT n FROM t",
                "SELECT v FROM s JOIN t ON k = id JOIN u ON v = m",
                "SELECT v FROM (SELECT *, PROCTIME() AS p FROM s) x JOIN t FOR SYSTEM_TIME AS OF x.p ON k = id"
            })
    void aJoinThatWouldTakeLaterRowsNeedsTheSetting(String query) {
        assertRefused(query, "that are later than they are", "SET 'sql.join.rows' = 'current'");
        assertEquals(Set.of(), plan(query, true));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "k = id AND (t.LOGRAFT_AS_OF = x.time0 OR v > 0)",
                "k = id AND t.LOGRAFT_AS_OF = x.later",
                "k = id AND t.LOGRAFT_AS_OF = x.ROWOFFSET"
            })
    void aLookupMustBeForTheTimeOfTheRecord(String condition) {
        assertRefused(
                "SELECT v FROM (SELECT k, v, ROWOFFSET, LOGRAFT_AS_OF AS time0, LOGRAFT_AS_OF + 1 AS later, PROCTIME() AS p FROM s) x"
                        + " JOIN t FOR SYSTEM_TIME AS OF x.p ON " + condition,
                "rows of t that are later");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        SELECT v, n FROM s JOIN t ON k = id                                              | [t]
        SELECT v, n FROM s LEFT JOIN t ON id = UCASE(k) AND n > v EMIT CHANGES           | [t]
        SELECT v, n FROM s JOIN t ON k = id WHERE k = 'a' AND n = 1 AND s.ROWTIME = 5    | [t]
        SELECT v, n FROM s JOIN t ON k = id AND id = t.ROWKEY                            | [t]
        SELECT v, m FROM s JOIN t ON k = id LEFT JOIN u ON n = uid EMIT CHANGES          | [t, u]
        SELECT n FROM s JOIN t ON s.k = id JOIN r WITHIN 1 HOUR ON s.k = r.k             | [t]
        SELECT n FROM s JOIN r WITHIN 1 HOUR ON s.k = r.k JOIN t ON r.k = id EMIT CHANGES | [t]
        SELECT v FROM r WHERE v IN (SELECT n FROM s JOIN t ON k = id)                    | [t]
        SELECT n FROM s FULL JOIN r WITHIN 1 HOUR ON s.k = r.k LEFT JOIN t ON r.k = id    | [t]
        SELECT DISTINCT v, n FROM s JOIN t ON k = id                                     | [t]
        SELECT v FROM s LEFT JOIN t ON k = id WHERE id IS NULL EMIT CHANGES              | [t]
        SELECT v FROM s WHERE k NOT IN (SELECT DISTINCT k FROM r)                        | []
        SELECT n FROM t WHERE n = 1 OR id IN (SELECT k FROM s)                           | []
        SELECT n FROM t WHERE n = 1 OR EXISTS (SELECT 1 FROM s WHERE k = id)             | []
        SELECT v FROM s WHERE v = 1 OR k IN (SELECT k FROM r)                            | []
        SELECT v FROM s WHERE EXISTS (SELECT 1 FROM r WHERE r.k = s.k)                   | []
        SELECT n FROM t WHERE n > (SELECT MAX(v) FROM s)                                 | []
        SELECT n, m FROM t JOIN u ON n < m                                               | []
        SELECT n FROM t WHERE id IN (SELECT k FROM s)                                    | []
        SELECT id FROM t EXCEPT SELECT k FROM s                                          | []
        SELECT k FROM s UNION ALL SELECT id FROM t                                       | []
        SELECT c, n FROM (SELECT k, COUNT(*) AS c FROM s GROUP BY k) g JOIN t ON k = id  | []
        """)
    void lookupsAsOfATimeAndJoinsOfTablesAreAccepted(String query, String lookedUp) {
        assertEquals(lookedUp, plan(query, false).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        t FOR SYSTEM_TIME AS OF PROCTIME() ON k = id                  | without that clause
        t FOR SYSTEM_TIME AS OF s.ROWTIMESTAMP ON k = id EMIT CHANGES | cannot read a table's earlier rows
        t ON k = id AND k = t.ROWKEY                                  | such as ROWKEY, compare that column with the key instead
        """)
    void aRefusalSaysWhatToWriteInstead(String join, String advice) {
        assertRefused("SELECT v FROM s JOIN " + join, advice);
    }

    @Test
    void aLookupIsRefusedIfASubqueryHidesATimeOfTheJoinedRecord() {
        assertRefused(
                "SELECT n FROM s JOIN (SELECT k, v FROM r) x ON s.v = x.v JOIN t ON x.k = id",
                "rows of t that are later");
    }

    private static void assertRefused(String query, String... parts) {
        String message = assertThrows(SqlError.class, () -> plan(query, false)).getMessage();
        for (String part : parts) {
            assertTrue(message.contains(part), message);
        }
    }

    /** Returns the tables that the query looks up as of a record's time. */
    private static Set<String> plan(String text, boolean currentRows) {
        var query = ((SelectStatementContext) new Script(text).next().parse()).topQuery();
        Set<String> lookedUp = new TreeSet<>();
        TableEnvironment flink = TableEnvironment.create(
                query.emit == null ? EnvironmentSettings.inBatchMode() : EnvironmentSettings.inStreamingMode());
        flink.getConfig()
                .set(RelationFactory.CLIENT, Map.of("bootstrap.servers", "never-called.invalid:9092"))
                .set(PlannerRules.JOINS_CURRENT_ROWS, currentRows)
                .set(RelationFactory.GRACE.key(), "1 min");
        PlannerRules.install(flink, true, table -> lookedUp.add(table.name()));
        flink.loadModule("ksql", new KsqlModule(true));
        for (Relation relation : RELATIONS) {
            TableDescriptor.Builder table = TableDescriptor.forConnector(RelationFactory.IDENTIFIER)
                    .schema(TopicCatalog.sourceSchema(relation))
                    .option(RelationFactory.RELATION, Json.write(relation));
            if (query.emit == null) {
                table.option(RelationFactory.END.key(), "0:1");
            }
            flink.createTemporaryTable(relation.name(), table.build());
        }
        Context context = new Context(
                        StreamTableJoinsTest::find, Dialect.STANDARD, () -> (TableEnvironmentInternal) flink)
                .joiningCurrentRows(currentRows);
        Sql sql = QueryTranslator.translate(query, QueryTranslator.Target.CLIENT, context)
                .sql();
        var unused = FlinkErrors.translating(sql, () -> flink.explainSql(sql.toString()));
        return lookedUp;
    }

    private static Optional<Relation> find(String name) {
        return RELATIONS.stream()
                .filter(relation -> relation.name().equals(name))
                .findFirst();
    }
}
