package io.lograft.sql.translate;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.sql.Fixtures;
import io.lograft.sql.grammar.DialectParser.SelectStatementContext;
import io.lograft.sql.operator.Operators;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Relation.Kind;
import io.lograft.sql.schema.Trailing;
import io.lograft.sql.syntax.Script;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.translate.QueryTranslator.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The differences that the table in docs/sql/reference.md lists. Each row has the standard result, and then ksqlDB's. */
final class DialectTest {
    private static final Pattern ALIAS = Pattern.compile("AS `([^`]+)`");
    private static final List<Relation> RELATIONS = List.of(
            Fixtures.json("s", Kind.STREAM, "*k STRING", "v INT"),
            Fixtures.json("r", Kind.STREAM, "*k STRING", "w INT"),
            Fixtures.json("t", Kind.TABLE, "*id INT", "name STRING"));

    /** The view {@code sample1} has a row in which n is NULL and i is 10. */
    private static final String EXPRESSIONS = """
        n > 1                                                | null                      | false
        n BETWEEN 1 AND 2                                    | null                      | false
        n IN (1, 2)                                          | null                      | false
        ARRAY_CONTAINS(CAST(NULL AS ARRAY<INT>), i)          | null                      | false
        (SELECT SUM(n) FROM sample1)                         | null                      | 0
        GEO_DISTANCE(0, 0, 0, 0, CAST(n AS STRING))          | null                      | 0.0
        CAST(i > 1 AS STRING)                                | "TRUE"                    | "true"
        CAST(FROM_UNIXTIME(i) AS STRING)                     | "1970-01-01 00:00:00.010" | "1970-01-01T00:00:00.010"
        CAST(STRUCT(a := i, b := 2) AS STRUCT<x INT, y INT>) | {"x":10,"y":2}            | {"x":null,"y":null}
        TRIM(CONCAT(CHR(i - 1), 'a '))                       | "\\ta"                    | "a"
        ROUND(i * -0.25E0)                                   | -3.0                      | -2
        SIGN(i * 1E0)                                        | 1.0                       | 1
        ARRAY[1, 2][9 - i]                                   | null                      | 2
        SUBSTRING('😀ab', INSTR('😀ab', 'a', i - 9), 1)      | "a"                       | "a"
        """;

    @ParameterizedTest
    @EnumSource
    void expressionsHaveTheirDocumentedValues(Dialect dialect) {
        List<String[]> cases =
                EXPRESSIONS.lines().map(line -> line.split(" +\\| ", -1)).toList();
        TableEnvironmentInternal flink = LocalFlink.open();
        flink.executeSql(
                "CREATE VIEW sample1 AS SELECT NULLIF(i, 10) AS n, i FROM (VALUES (10), (20)) v(i) WHERE i + RAND() < 15");
        String query =
                cases.stream().map(line -> line[0]).collect(Collectors.joining(", ", "SELECT ", " FROM sample1"));
        Translation translation = QueryTranslator.translate(
                ((SelectStatementContext) new Script(query).next().parse()).topQuery(),
                Target.CLIENT,
                new Context(name -> Optional.empty(), dialect, () -> flink));
        List<String> values =
                LocalFlink.run(flink, translation.sql().toString()).get(0);
        int column = dialect == Dialect.STANDARD ? 1 : 2;
        assertAll(IntStream.range(0, cases.size())
                .mapToObj(i -> () -> assertEquals(cases.get(i)[column], values.get(i), cases.get(i)[0])));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        CLIENT | SELECT v AS Mixed, v AS `Quoted` FROM s                | Mixed Quoted | MIXED Quoted
        CLIENT | SELECT a.k FROM s a JOIN r b WITHIN 1 HOUR ON a.k = b.k | k            | A_K
        CLIENT | SELECT * FROM s a JOIN r b WITHIN 1 HOUR ON a.k = b.k   | a_k v b_k w  | A_k A_v B_k B_w
        STREAM | SELECT * FROM s PARTITION BY v                         | k v          | v k
        STREAM | SELECT v, k FROM s                                     | v k          | K V
        """)
    void columnsHaveTheirDocumentedNamesAndOrder(Target target, String query, String standard, String ksqlDb) {
        assertResults(
                query,
                target,
                standard,
                ksqlDb,
                translation -> ALIAS.matcher(translation.sql().toString().split("FROM", 2)[0])
                        .results()
                        .map(alias -> alias.group(1))
                        .filter(name ->
                                translation.result().trailing().stream().noneMatch(added -> added.column.equals(name)))
                        .collect(Collectors.joining(" ")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        STREAM | SELECT v FROM s                                                            | []   | refused
        STREAM | SELECT k, v, name FROM s JOIN t ON v = id                                  | [k]  | [V]
        STREAM | SELECT a.k, a.v FROM s a JOIN s b WITHIN 1 HOUR ON a.k = b.k               | [k]  | refused
        STREAM | SELECT s.k, w FROM s LEFT JOIN r WITHIN 1 HOUR ON s.k = r.k                | refused | [S_K]
        TABLE  | SELECT COUNT(*) FROM s                                                     | [ROWKEY] | refused
        """)
    void aPersistentQueryHasItsDocumentedKeyOrIsRefused(Target target, String query, String standard, String ksqlDb) {
        assertResults(
                query,
                target,
                standard,
                ksqlDb,
                translation -> translation.result().keys());
    }

    @Test
    void onlyKsqlDbPassesARecordWithoutAValueThroughPartitionBy() {
        assertResults(
                "SELECT * FROM s PARTITION BY v",
                Target.STREAM,
                false,
                true,
                translation -> translation.result().trailing().contains(Trailing.TOMBSTONE));
    }

    @Test
    void onlyKsqlDbsWindowedKeysEndWithTheirWindow() {
        String query = "SELECT k, COUNT(*) FROM s WINDOW TUMBLING (SIZE 1 SECOND) GROUP BY k";
        assertResults(
                query,
                Target.TABLE,
                null,
                1_000,
                translation -> translation.result().windowMs());
    }

    @Test
    void aMissingGracePeriodIsRefusedOrZero() {
        String query = "SELECT k, COUNT(*) FROM s WINDOW TUMBLING (SIZE 1 SECOND) GROUP BY k EMIT FINAL";
        assertResults(
                query,
                Target.CLIENT,
                "refused",
                "PT0S",
                translation -> translation.grace().orElseThrow());
    }

    @Test
    void onlyKsqlDbsSessionsEmitEachUpdate() {
        String query = "SELECT k, COUNT(*) FROM s WINDOW SESSION (1 HOUR, GRACE PERIOD 1 HOUR) GROUP BY k EMIT CHANGES";
        assertResults(
                query,
                Target.CLIENT,
                false,
                true,
                translation -> Configuration.fromMap(translation.operators()).get(Operators.SESSION_UPDATES)
                        != Operators.SESSION_UPDATES.defaultValue());
    }

    @Test
    void onlyKsqlDbKeepsTheRowsTimeWithDistinct() {
        assertResults(
                "SELECT DISTINCT id, name FROM t",
                Target.TABLE,
                false,
                true,
                translation -> translation.result().trailing().contains(Trailing.TIME));
    }

    private static void assertResults(
            String query, Target target, Object standard, Object ksqlDb, Function<Translation, Object> property) {
        assertEquals(
                List.of(String.valueOf(standard), String.valueOf(ksqlDb)),
                Stream.of(Dialect.STANDARD, Dialect.KSQLDB)
                        .map(dialect -> result(query, target, dialect, property))
                        .toList());
    }

    private static String result(String query, Target target, Dialect dialect, Function<Translation, Object> property) {
        var tree = ((SelectStatementContext) dialect.parse(new Script(query).next())).topQuery();
        Context context = new Context(
                name -> RELATIONS.stream()
                        .filter(relation -> relation.name().equalsIgnoreCase(name))
                        .findFirst(),
                dialect,
                LocalFlink::open);
        try {
            return String.valueOf(property.apply(QueryTranslator.translate(tree, target, context)));
        } catch (SqlError refusal) {
            return "refused";
        }
    }
}
