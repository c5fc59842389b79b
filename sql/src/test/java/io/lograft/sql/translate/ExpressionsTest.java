package io.lograft.sql.translate;

import static io.lograft.sql.translate.LocalFlink.run;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.sql.Fixtures;
import io.lograft.sql.engine.FlinkErrors;
import io.lograft.sql.grammar.DialectParser.SelectStatementContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Relation.Kind;
import io.lograft.sql.syntax.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs translated expressions on one row. */
@Tag("integration")
final class ExpressionsTest {
    private static final String ROW =
            "SELECT CAST(NULL AS INT) AS n, ARRAY[2, 5] AS a, CAST(ARRAY[2, 5] AS ARRAY<BIGINT>) AS b, CAST(NULL AS ARRAY<INT>) AS nothing,"
                    + " MAP['x', 1] AS m, CAST('1067' AS STRING) AS mixed, CAST('01067' AS STRING) AS zip, CAST(x'616263' AS BYTES) AS raw3, CAST(ROW(1, 2) AS ROW<lo INT, hi INT>) AS range2, TIMESTAMP '1969-12-31 23:59:59.990' AS early, i FROM (VALUES (10), (20)) v(i) WHERE i + RAND() < 15";

    private static final String GAPS =
            "(SELECT t, NULLIF(v, 0) AS x FROM (VALUES (1, 0), (2, 2), (3, 0), (4, 4)) g(t, v))";

    private static final Relation RELATION = withMixed(Fixtures.json(
            "s",
            Kind.STREAM,
            "n INT",
            "a ARRAY<INT>",
            "b ARRAY<BIGINT>",
            "nothing ARRAY<INT>",
            "m MAP<STRING, INT>",
            "raw3 BYTES",
            "range2 ROW<lo INT, hi INT>",
            "early TIMESTAMP(3)",
            "i INT"));

    /** An expression, its JSON, and its JSON with ksqlDB's semantics if that is another. */
    private static final String CASES = """
            n > 1                                              | null | false
            i NOT IN (1, NULL)                                 | null | true
            TRIM(CONCAT(CHR(9), 'hi'))                         | "\\thi" | "hi"
            CAST(i > 1 AS STRING)                              | "TRUE" | "true"
            ROUND(i * -0.15E0)                                 | -2.0 | -1
            CHR(8354 + i)                                      | "€"
            i != 9                                             | true
            MAP_UNION(m, MAP('y' := i)) IN (m, MAP('y' := 10, 'x' := 1)) | true
            FROM_DAYS(i) > FROM_UNIXTIME(i)                    | true
            CAST(FROM_UNIXTIME(-i) AS DATE)                    | "1969-12-31"
            CAST(FROM_UNIXTIME(-i) AS TIME)                    | "23:59:59.99"
            CAST('00:00:00.010' AS TIME)                       | "00:00:00.01"
            PARSE_TIME('00.010', 'ss.SSS') = '00:00:00.010'    | true
            CAST('1:02:03' AS TIME)                            | "01:02:03" | null
            CAST(FROM_UNIXTIME(i) AS TIME) = '00:00:00.010'    | true
            REPLACE(zip, NULL, 'o')                            | null
            GEO_DISTANCE(0, 0, 0, 0, CAST(n AS STRING))        | null | 0.0
            a IN (b)                                           | true
            i IN (10.1, 4294967306)                            | false
            JSON_RECORDS('{"a":"b"}')                          | {"a":"b"}
            i IN ('10', 11)                                    | true
            LEAST(i, '3')                                      | 3
            ARRAY[STRUCT(lo := i, hi := 2), STRUCT(hi := 2, lo := i)] | [{"lo":10,"hi":2},{"lo":10,"hi":2}]
            CAST(range2 AS STRING)                             | "Struct{lo=1,hi=2}"
            CAST(range2 AS STRUCT<hi BIGINT, lo INT>)          | {"hi":2,"lo":1}
            ARRAY[1, 2][i]                                     | null
            ARRAY['p'][5] IS NULL                              | true
            MAP('p' := i)['q']                                 | null
            ARRAY[ARRAY[1]][i][1]                              | null
            TRANSFORM(a, x => ARRAY[7, 8][x])                  | [8,null]
            TRANSFORM(a, x => MAP(2 := 'p')[x])                | ["p",null]
            TRANSFORM(a, x => ARRAY[PARSE_TIME('00.010', 'ss.SSS')][x - 1]) | ["00:00:00.01",null]
            ARRAY_CONCAT(a, nothing)                           | [2,5]
            MAP_UNION(m, MAP('y' := i))['y']                   | 10
            ARRAY_JOIN(ARRAY[i > 1, NULL])                     | "true,null"
            ARRAY_SORT(ARRAY[TRUE, i < 1])                     | [false,true]
            ARRAY_MAX(ARRAY[TRUE, i < 1])                      | true
            SLICE(GENERATE_SERIES(1, i, 3), 2, 3)              | [4,7]
            GENERATE_SERIES(1, i * 100000)                     | null
            ENTRIES(AS_MAP(ARRAY['q', 'p'], a), TRUE)          | [{"K":"p","V":5},{"K":"q","V":2}]
            TRANSFORM(a, x => x * i)                           | [20,50]
            TRANSFORM(a, x => FILTER(b, y => y > x))           | [[5],[]]
            TRANSFORM(a, x => ARRAY[NULL, STRUCT(p := x), STRUCT(q := 'it''s')])[1] | [null,{"p":2,"q":null},{"p":null,"q":"it's"}]
            TRANSFORM(m, (k, v) => UCASE(k), (k, v) => v + i)  | {"X":11}
            REDUCE(a, 0, (sum1, x) => sum1 + x / 2E0)          | 3.5
            REDUCE(nothing, 7, (sum1, x) => sum1 + x)          | 7
            CONCAT_WS('-', 'a', NULL, 'b')                     | "a-b"
            SUBSTRING(zip, 2, NULL)                            | null
            TRANSFORM(ARRAY[a, nothing], x => ARRAY_MAX(x))    | [5,null]
            LEN(raw3)                                          | 3
            FROM_BYTES(LPAD(SUBSTRING(raw3, 2), 3, raw3), 'utf8') | "abc"
            INT_FROM_BYTES(TO_BYTES('01020000', 'hex'), 'LITTLE_ENDIAN') | 513
            ENCODE('6869', 'hex', 'base64')                    | "aGk="
            INSTR('banana', 'an', -1, 2)                       | 2
            MASK_KEEP_RIGHT('Ab 1234', 2)                      | "Xx-nn34"
            FIELD('b', 'a', NULL, 'b')                         | 3
            SPLIT_TO_MAP('a=1&b', '&', '=')                    | {"a":"1"}
            URL_EXTRACT_PARAMETER('https://example.org/?a=x%26y&b=2', 'a') | "x&y"
            URL_EXTRACT_PORT('not a URL')                      | null
            JSON_CONCAT('[1.10]', '{}')                        | "[1.10,{}]"
            TO_JSON_STRING(range2)                             | "{\\"lo\\":1,\\"hi\\":2}"
            PARSE_DATE('2024-03-04 10:00', 'yyyy-MM-dd')       | "2024-03-04"
            PARSE_DATE('2024-02-30', 'yyyy-MM-dd')             | null
            TIMEADD(MILLISECONDS, i, PARSE_TIME('23:59:59.995', 'HH:mm:ss.SSS')) | "00:00:00.005"
            CONVERT_TZ(FROM_UNIXTIME(i), 'UTC', 'Asia/Tokyo')  | "1970-01-01T09:00:00.01"
            TRUNC(i * -1.99, 1)                                | -19.90
            zip                                                | "01067"
            zip + 1                                            | null
            COALESCE(i + 1) * 2                                | 22
            REDUCE(GENERATE_SERIES(1, 40), 'x', (t, x) => t + t) | null
            mixed + 1                                          | 1068
            mixed > 999                                        | true
            zip = '01067'                                      | true
            i IN (10.1)                                        | false
            CAST(early AS DATE)                                | "1969-12-31"
            CAST(early AS TIME)                                | "23:59:59.99"
            CAST(3000000000 AS INT)                            | null
            CAST(i * 300000000.5 AS INT)                       | null
            CAST(i * -1.99 AS INT)                             | -19
            CAST(i * 1E30 AS BIGINT)                           | null
            CAST(ARRAY[i, 3000000000] AS ARRAY<INT>)           | null
            TRANSFORM(b, x => CAST(x * 1000000000 AS INT))     | [2000000000,null]
            (i - 17) / (i - 8)                                 | -3
            2147483637 + i                                     | 2147483647
            REGEXP_EXTRACT(SUBSTRING(zip, 2, 1) + '.', 'a123') | "12"
            """;

    private static final String AGGREGATES = """
            COLLECT_SET(a)                                     | [[2,5]]
            COLLECT_LIST(NULLIF(i, 10))                        | [null,null]
            SUM(n)                                             | null | 0
            HISTOGRAM(zip)                                     | {"01067":2}
            COLLECT_SET(raw3)                                  | ["YWJj"]
            MAX(raw3)                                          | "YWJj"
            SUM(mixed)                                         | 2134
            SUM(i + 1073741813)                                | 2147483646
            AVG(n)                                             | null
            STDDEV_SAMP(ROWOFFSET * 4)                         | 2.8284271247461903
            TOPK(i, raw3, 1)                                   | [{"sort_col":10,"col0":"YWJj"}]
            LATEST_BY_OFFSET(ROWOFFSET, 1)                     | [1]
            EARLIEST_BY_OFFSET(ROWOFFSET, 5)                   | [0,1]
            CORRELATION(ROWOFFSET, 1E9 - ROWOFFSET)            | -1.0
            """;

    private static Relation withMixed(Relation plain) {
        List<Column> columns = new ArrayList<>(plain.columns());
        List.of("mixed", "zip")
                .forEach(name -> columns.add(new Column(name, "STRING", Column.Role.VALUE, null, "BIGINT")));
        return new Relation("s", Kind.STREAM, "s", columns, plain.key(), plain.value(), null, false, "", null);
    }

    @ParameterizedTest
    @EnumSource
    void eachExpressionHasItsValue(Dialect dialect) throws Exception {
        for (String table : List.of(CASES, AGGREGATES)) {
            List<String[]> cases =
                    table.lines().map(line -> line.split(" +\\| ", -1)).toList();
            List<String> values = rows(cases.stream().map(line -> line[0]).collect(Collectors.joining(", ")), dialect)
                    .get(0);
            assertAll(IntStream.range(0, cases.size())
                    .mapToObj(i -> () -> assertEquals(
                            cases.get(i)[dialect == Dialect.KSQLDB ? cases.get(i).length - 1 : 1],
                            values.get(i),
                            cases.get(i)[0])));
        }
    }

    @ParameterizedTest
    @EnumSource
    void anExpressionHasTheSameValueAtAnyDepth(Dialect dialect) throws Exception {
        RandomExpressions random = new RandomExpressions(new Random(dialect == Dialect.KSQLDB ? 1 : 2));
        List<String> expressions = Stream.concat(
                        Stream.of(
                                "i IN (10.1)",
                                "CAST(early AS DATE)",
                                "CAST(early AS TIME)",
                                "(SELECT MAX(i) FROM s) IN (10.1)"),
                        Stream.generate(() -> random.any(2)).limit(Integer.getInteger("lograft.expressions", 12)))
                .toList();
        String select = "SELECT " + String.join(", ", expressions) + " FROM ";
        List<String> direct = query(select + "s", dialect).get(0);
        for (String nested : List.of(
                "WITH w AS (SELECT * FROM s) " + select + "(SELECT * FROM (SELECT * FROM w) x)", select + "viewed")) {
            List<String> values = query(nested, dialect).get(0);
            assertAll(IntStream.range(0, expressions.size())
                    .mapToObj(i -> () -> assertEquals(direct.get(i), values.get(i), expressions.get(i))));
        }
    }

    @Test
    @Tag("long")
    void anUnnestedColumnHasItsType() throws Exception {
        assertEquals(
                List.of("false"),
                query("SELECT u.e IN (2.1, 5.1) FROM s o, UNNEST(o.a) u(e)", Dialect.STANDARD)
                        .get(0));
    }

    @Test
    @Tag("long")
    void aSumOfLargeDistinctValuesThatFitsIsExact() throws Exception {
        assertEquals(
                List.of(List.of("2305843009213693953")),
                rows("SUM(DISTINCT ROWOFFSET + 1152921504606846976)", Dialect.STANDARD));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2147483638 + i",
                "i * 922337203685477581",
                "ABS(-2147483638 - i)",
                "ROUND(2147483637 + i, -1)",
                "REDUCE(a, 2147483641, (t, x) => t + x)",
                "CAST(i AS DECIMAL(38, 36)) * CAST(i * 10000 AS DECIMAL(38, 30)) * 1000000000000000000 * 10000000000",
                "SUM(i + 1073741814)",
                "SUM(i + 4611686018427387904)",
                "SUM(CAST(i * 9 AS DECIMAL(38, 36)))",
                "SUM(i + 1073741814) OVER (ORDER BY ROWOFFSET)",
                "(SELECT SUM(i + 1073741814) FROM viewed)"
            })
    @Tag("long")
    void noNumberWraps(String expression) {
        assertDoesNotFit(() -> rows(expression, Dialect.STANDARD));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CAST(3000000000 AS INT)",
                "CAST(i + 3000000000 AS INT)",
                "SUM(i + 1073741814)",
                "2147483647 + 1",
                "AVG(i + 4611686018427387904)",
                "AVG(CAST(i * 9 AS DECIMAL(38, 36)))",
                "AVG(i + 4611686018427387904) OVER (ORDER BY ROWOFFSET)",
                "VAR_POP(i * 50000 * CAST(ROWOFFSET AS INT))",
                "STDDEV_POP(ROWOFFSET * 10000000000)"
            })
    @Tag("long")
    void noNumberWrapsInFlinksDialect(String expression) {
        assertDoesNotFit(() -> run(open(), "SELECT " + expression + " FROM s"));
    }

    @Test
    @Tag("long")
    void noNumberWrapsInAPattern() {
        String match = "SELECT * FROM (SELECT i, TIMESTAMPADD(SECOND, CAST(ROWOFFSET AS INT), early) AS t FROM s)"
                + " MATCH_RECOGNIZE (ORDER BY t MEASURES %s AS v PATTERN (X{2}) DEFINE X AS %s > 0)";
        assertEquals(List.of(List.of("31")), run(open(), match.formatted("SUM(X.i) + AVG(X.i) + 1", "X.i * 2")));
        assertDoesNotFit(() -> run(open(), match.formatted("SUM(X.i + 1073741814)", "X.i")));
        assertDoesNotFit(() -> run(open(), match.formatted("X.i", "X.i + 2147483638")));
    }

    @Test
    void flinksDialectCutsNoValue() {
        List<String[]> cases = """
                i IN (10.1, 3)                                     | false
                i NOT IN (i + 0.1, i + 4294967296)                 | true
                i IN (1.5, n, i + 0.0)                             | true
                i IN (1.5, n)                                      | null
                (i, 1) IN ((i + 0.5, 1), (i, 2))                   | false
                (i, 1) NOT IN ((i + 0.0, 1))                       | false
                i >= ALL (i + 0.5, 3)                              | false
                CAST(5.9 AS INT)                                   | 5
                CAST(early AS DATE)                                | "1969-12-31"
                CAST(early AS TIME(3))                             | "23:59:59.99"
                CAST(early AS TIME)                                | "23:59:59"
                CAST(CONCAT('00:00:00.', CAST(i AS STRING)) AS TIME(3)) | "00:00:00.1"
                TRY_CAST(CONCAT(zip, 'x') AS TIME(3))              | null
                CAST(TIMESTAMP '1969-12-31 23:59:59' AS DATE)      | "1969-12-31"
                """.lines().map(line -> line.split(" +\\| ", -1)).toList();
        String select = cases.stream().map(line -> line[0]).collect(Collectors.joining(", "));
        assertEquals(
                cases.stream().map(line -> line[1]).toList(),
                run(open(), "SELECT " + select + " FROM s").get(0));
    }

    @Test
    @Tag("long")
    void flinksDialectHasTheStatisticsThatFit() {
        assertEquals(
                List.of(List.of("2147483647", "25", "10.000000")),
                run(
                        open(),
                        "SELECT AVG(i + 2147483637), VAR_POP(i * ROWOFFSET), AVG(DISTINCT CAST(i AS DECIMAL(5, 1))) FROM s GROUP BY zip"));
    }

    @Test
    @Tag("long")
    void aCollectionHasEveryValueOrItsQueryFails() throws Exception {
        String sizes =
                "SELECT ARRAY_LENGTH(COLLECT_SET(e)), ARRAY_LENGTH(COLLECT_LIST(e)), CARDINALITY(HISTOGRAM(CAST(e AS STRING)))"
                        + " FROM (SELECT EXPLODE(GENERATE_SERIES(1, i * %d)) AS e FROM s)";
        assertEquals(List.of(List.of("50000", "100000", "50000")), query(sizes.formatted(5_000), Dialect.STANDARD));
        String cause = FlinkErrors.cause(
                assertThrows(RuntimeException.class, () -> query(sizes.formatted(5_001), Dialect.STANDARD)));
        assertTrue(cause.contains("COLLECT_LIST has 100001 values"), cause);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFirstAndLastValueOfAFrameMayBeNull(boolean translated) throws Exception {
        List<String[]> cases = """
                FIRST_VALUE(x) OVER (ORDER BY t)                                          | null null null null
                LAST_VALUE(x) OVER (ORDER BY t)                                           | null 2 null 4
                FIRST_VALUE(x) RESPECT NULLS OVER (ORDER BY t ROWS 1 PRECEDING)           | null null 2 null
                FIRST_VALUE(x) IGNORE NULLS OVER (ORDER BY t)                             | null 2 2 2
                LAST_VALUE(x) IGNORE NULLS OVER (ORDER BY t)                              | null 2 2 4
                LAST_VALUE(x) OVER (ORDER BY t ROWS BETWEEN 1 FOLLOWING AND 1 FOLLOWING)  | 2 null 4 null
                1 + LAST_VALUE(x + 1) OVER (ORDER BY t)                                   | null 4 null 6
                """.lines().map(line -> line.split(" +\\| ", -1)).toList();
        String select = "SELECT " + cases.stream().map(line -> line[0]).collect(Collectors.joining(", ")) + " FROM "
                + GAPS + " ORDER BY t";
        List<List<String>> rows = translated ? query(select, Dialect.STANDARD) : run(open(), select);
        assertEquals(
                cases.stream().map(line -> line[1]).toList(),
                IntStream.range(0, cases.size())
                        .mapToObj(i -> rows.stream().map(row -> row.get(i)).collect(Collectors.joining(" ")))
                        .toList());
    }

    @Test
    void aViewKeepsItsTreatmentOfNulls() {
        TableEnvironmentInternal flink = open();
        flink.executeSql(
                "CREATE VIEW filled AS SELECT t, LAST_VALUE(x) OVER w AS a, LAST_VALUE(x) IGNORE NULLS OVER w AS b FROM "
                        + GAPS + " WINDOW w AS (ORDER BY t)");
        assertEquals(List.of(List.of("null", "2")), run(flink, "SELECT a, b FROM filled WHERE t = 3"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"LAG", "LEAD"})
    void aFunctionThatCannotIgnoreNullsIsRefused(String function) {
        String select = "SELECT " + function + "(x) IGNORE NULLS OVER (ORDER BY t) FROM " + GAPS;
        String cause = FlinkErrors.cause(assertThrows(RuntimeException.class, () -> run(open(), select)));
        assertTrue(cause.contains(function + " does not support IGNORE NULLS"), cause);
    }

    @Test
    void aWindowHasItsCheckedSum() throws Exception {
        String day = "(t, INTERVAL '1' DAY)";
        assertEquals(
                List.of(List.of("20", "\"1970-01-02\"")),
                query(
                        "SELECT SUM(i), CAST(TUMBLE_END" + day
                                + " AS DATE) FROM (SELECT i, TIMESTAMPADD(SECOND, i, early) AS t FROM s) GROUP BY TUMBLE"
                                + day,
                        Dialect.STANDARD));
    }

    private static void assertDoesNotFit(Executable query) {
        String cause = FlinkErrors.cause(assertThrows(RuntimeException.class, query));
        assertTrue(cause.contains("does not fit into"), cause);
    }

    @Test
    void severalExplodesAreZipped() throws Exception {
        assertEquals(
                "[[2, [null], 1, 2], [5, [10], 1, 2], [null, null, 1, 2]]",
                rows("EXPLODE(a), CUBE_EXPLODE(ARRAY[i]), range2->*, EXPLODE(ARRAY[1, 2, 3])", Dialect.STANDARD)
                        .stream()
                        .limit(3)
                        .map(row -> row.subList(0, 4))
                        .toList()
                        .toString());
    }

    /** The table has the row twice. */
    private static TableEnvironmentInternal open() {
        TableEnvironmentInternal flink = LocalFlink.open();
        flink.executeSql("CREATE VIEW s AS SELECT *, 0 AS ROWPARTITION, ROWOFFSET AS ROWTIME FROM (" + ROW
                + "), UNNEST(CAST(ARRAY[0, 1] AS ARRAY<BIGINT>)) o(ROWOFFSET)");
        flink.executeSql("CREATE VIEW viewed AS SELECT * FROM s");
        return flink;
    }

    private static List<List<String>> rows(String select, Dialect dialect) throws Exception {
        return query("SELECT " + select + " FROM s", dialect);
    }

    private static List<List<String>> query(String text, Dialect dialect) throws Exception {
        TableEnvironmentInternal flink = open();
        var query = ((SelectStatementContext) new Script(text).next().parse()).topQuery();
        Context context =
                new Context(name -> Optional.of(RELATION).filter(s -> s.name().equals(name)), dialect, () -> flink);
        return run(
                flink,
                QueryTranslator.translate(query, QueryTranslator.Target.CLIENT, context)
                        .sql()
                        .toString());
    }
}
