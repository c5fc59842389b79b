package io.lograft.sql.translate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.sql.Fixtures;
import io.lograft.sql.grammar.DialectParser.SelectStatementContext;
import io.lograft.sql.grammar.DialectParser.TopQueryContext;
import io.lograft.sql.operator.Operators;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Relation.Kind;
import io.lograft.sql.schema.Trailing;
import io.lograft.sql.syntax.Script;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.translate.QueryTranslator.Target;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.configuration.Configuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What SqlIT's comparison of rows cannot see: keys, timing, refusals, and the choice of the pull path. */
final class QueryTranslatorTest {
    private static final List<Relation> RELATIONS = List.of(
            Fixtures.json("s", Kind.STREAM, "*k STRING", "v INT"),
            Fixtures.json("r", Kind.STREAM, "*k STRING", "v INT", "m MAP<STRING, INT>"),
            Fixtures.json("t", Kind.TABLE, "*id INT", "name STRING"),
            Fixtures.json("u", Kind.TABLE, "*uid INT", "other INT"),
            Fixtures.json("w", Kind.TABLE, "*WINDOWSTART BIGINT", "*a STRING", "*b INT", "n BIGINT"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        STREAM | SELECT * FROM s                                                      | [k]
        STREAM | SELECT v FROM s                                                      | []
        STREAM | SELECT k, v + 1 AS next FROM s PARTITION BY V+1                      | [next]
        STREAM | SELECT * FROM s PARTITION BY NULL                                    | []
        STREAM | (SELECT * FROM s)                                                    | [k]
        STREAM | SELECT b.v, a.k FROM s a JOIN s b WITHIN 1 HOUR ON a.v = b.v         | [v]
        STREAM | SELECT b.v, a.k FROM s a LEFT JOIN s b WITHIN 1 HOUR GRACE PERIOD 1 MINUTE ON a.v = b.v | [k]
        TABLE  | SELECT COUNT(*), S.K AS x FROM s GROUP BY k                          | [x]
        TABLE  | SELECT COUNT(*) FROM s GROUP BY 1                                    | [ROWKEY]
        TABLE  | SELECT k, COUNT(*) FROM s WINDOW TUMBLING (SIZE 1 HOUR) GROUP BY k   | [k, WINDOWSTART, WINDOWEND]
        TABLE  | SELECT uid, name FROM t JOIN u ON t.id = u.uid                       | [uid]
        TABLE  | SELECT uid, name FROM u LEFT JOIN t ON u.other = t.id                | [uid]
        """)
    void aPersistentResultHasAKey(Target target, String query, String keys) {
        assertEquals(keys, translate(query, target).result().keys().toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        TABLE  | SELECT COUNT(*) FROM s GROUP BY k                                    | add it to the select list
        TABLE  | SELECT * FROM s                                                      | use CREATE STREAM
        TABLE  | SELECT id FROM t JOIN u ON t.id = u.other                            | the right table's primary key
        TABLE  | SELECT uid FROM t LEFT JOIN u ON t.id = u.uid                        | add t.id
        TABLE  | SELECT id FROM t FULL JOIN u ON t.id = u.uid                         | add COALESCE(t.id, u.uid)
        TABLE  | SELECT id FROM t FULL JOIN u ON t.id = u.uid AND other > 1           | only the two keys
        TABLE  | SELECT id, EXPLODE(SPLIT(name, ',')) FROM t                          | several rows per key
        CLIENT | SELECT * FROM s-2b                                                   | needs backticks
        CLIENT | SELECT TIMESTAMPTOSTRING(v, 'YYYY-MM') FROM s                        | use y
        CLIENT | SELECT * FROM s WHERE ROWTIME < '2001-02-30'                         | is not a time
        CLIENT | SELECT v[-1][-1][-1][-1][-1][-1][-1][-1][-1][-1][-1][-1][-1][-1][-1][-1][-1][-1][-1][-1] | too complex
        STREAM | SELECT k, v AS K FROM s                                              | two columns are named
        STREAM | SELECT * FROM s EMIT CHANGES LIMIT 1                                 | cannot have a LIMIT
        CLIENT | SELECT COUNT(*) FROM s WINDOW TUMBLING (SIZE 1 HOUR) EMIT FINAL      | needs a grace period
        CLIENT | SELECT COUNT(*) FROM s WINDOW SESSION (1 HOUR) EMIT CHANGES          | needs a grace period
        STREAM | SELECT s.k FROM s LEFT JOIN r WITHIN 1 HOUR ON s.k = r.k             | needs a grace period
        CLIENT | SELECT * FROM s EMIT FINAL                                           | needs a WINDOW
        CLIENT | SELECT * FROM s JOIN t ON k = name EMIT CHANGES                      | primary key with =: id
        CLIENT | SELECT * FROM s JOIN t WITHIN 1 HOUR ON v = id                       | joins two streams
        CLIENT | SELECT COUNT(*) FROM t WINDOW TUMBLING (SIZE 1 HOUR)                 | needs a stream
        CLIENT | SELECT COUNT(*) FROM s WINDOW TUMBLING (SIZE 1 WEEK)                 | unknown time unit WEEK
        CLIENT | SELECT LATEST_BY_OFFSET(v, 0) FROM s                                 | must be within 1..1000
        CLIENT | SELECT TRANSFORM(v, x => x) FROM s                                   | takes an ARRAY or a MAP, got INT
            CLIENT | SELECT LOGRAFT_LAMBDA('FILTER', 'INT', 'x', '', v) FROM s            | is internal
            CLIENT | SELECT LATEST_BY_OFFSET(v) FROM misspelt                             | 'misspelt' not found
            CLIENT | SELECT COUNT(*) FROM s WINDOW TUMBLING (SIZE 2 HOURS, RETENTION 1 HOUR) | RETENTION must be at least
        CLIENT | SELECT TIMESTAMPTOSTRING(v, 'ffff') FROM s                           | Unknown pattern letter
        CLIENT | SELECT EXTRACTJSONFIELD(k, '$.first name') FROM s                    | needs brackets
        """)
    void whatCannotKeepItsMeaningIsRefused(Target target, String query, String reason) {
        String message =
                assertThrows(SqlError.class, () -> translate(query, target)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        WINDOW TUMBLING (SIZE 1 HOUR) EMIT CHANGES                         | PT24H | true
        WINDOW TUMBLING (SIZE 1 HOUR, GRACE PERIOD 5 SECONDS) EMIT FINAL   | PT5S  | false
        WINDOW SESSION (1 HOUR)                                            | PT0S  | false
        JOIN s r WITHIN 1 HOUR ON s.k = r.k EMIT CHANGES                   | PT24H | false
        """)
    void theDefaultGraceNeverDelaysAResult(String clauses, Duration grace, boolean updates) {
        Translation translation = translate("SELECT COUNT(*) FROM s " + clauses, Target.CLIENT);
        assertEquals(grace, translation.grace().orElseThrow());
        assertEquals(updates, translation.windowUpdates());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        SELECT * FROM t WHERE 1 = ID LIMIT 1                              | [[1]]
        SELECT x.name AS n FROM t x WHERE id IN (2, 3, 2)                 | [[2], [3]]
        SELECT n FROM w WHERE b = 1 AND a = 'x' AND WINDOWSTART > 5       | [[x, 1]]
        SELECT * FROM w WHERE a = 'x'                                     | job
        SELECT * FROM t WHERE id = 1.5                                    | job
        SELECT * FROM t WHERE id = 1 AND name = 'a'                       | job
        SELECT * FROM t WHERE id = 1 AND id = 2                           | job
        SELECT * FROM t WHERE id NOT IN (1)                               | job
        SELECT DISTINCT name FROM t WHERE id IN (1, 2)                    | job
        SELECT * FROM t WHERE id IN (1, 2) ORDER BY name                  | job
        SELECT * FROM t WHERE id = 1 EMIT CHANGES                         | job
        SELECT * FROM s WHERE k = 'a'                                     | job
        """)
    void onlyALookupByKeyAvoidsAJob(String query, String keys) {
        assertEquals(
                keys,
                KeyLookup.of(parse(query), QueryTranslatorTest::find)
                        .map(lookup -> lookup.keys().toString())
                        .orElse("job"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            STREAM | SELECT a.k, b.k, a.v FROM s a JOIN r b WITHIN 1 HOUR ON a.k = b.k    | [a_k]
            STREAM | SELECT v, name FROM s JOIN t ON v = id                               | [v]
            STREAM | SELECT * FROM s a FULL JOIN r b WITHIN 1 HOUR ON a.k = b.k           | [ROWKEY]
            STREAM | SELECT * FROM s PARTITION BY v + 1                                   | [KSQL_COL_0]
            TABLE  | SELECT uid, name FROM t LEFT JOIN u ON t.id = u.uid                  | [uid]
            TABLE  | SELECT WINDOWSTART AS s, a, b, name FROM w LEFT JOIN t ON b = id     | [s, a, b]
            """)
    void ksqlDbKeysAJoinByWhatItCompares(Target target, String query, String keys) {
        assertEquals(
                keys, translate(query, target, Dialect.KSQLDB).result().keys().toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            STREAM | SELECT a.k, a.v FROM s a JOIN s b WITHIN 1 HOUR ON a.k = b.k          | with itself
            STREAM | SELECT * FROM s JOIN r WITHIN 1 HOUR ON s.k = r.k AND s.v = r.v       | several conditions
            STREAM | SELECT * FROM s JOIN r WITHIN 1 HOUR ON MAP('a' := s.v) = m           | a key with a MAP
            STREAM | SELECT v + 1 AS next, k FROM s PARTITION BY next                      | an alias
            TABLE  | SELECT k, k AS again, COUNT(*) FROM s GROUP BY k                      | a key column twice
            TABLE  | SELECT COUNT(*) FROM s                                                | without GROUP BY
            """)
    void ksqlDbsLimitsHoldOnlyWithItsSemantics(Target target, String query, String reason) {
        String message = assertThrows(SqlError.class, () -> translate(query, target, Dialect.KSQLDB))
                .getMessage();
        assertTrue(message.contains(reason), message);
        assertTrue(translate(query, target).push());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT name, COUNT(*) FROM t GROUP BY name EMIT CHANGES                      | true
            SELECT name, COUNT(*) FROM t GROUP BY name                                   | false
            SELECT name FROM t GROUP BY name EMIT CHANGES                                | false
            SELECT name, MAX(id) FROM t GROUP BY name EMIT CHANGES                       | false
            SELECT id, COUNT(*) FROM t WHERE id IN (SELECT uid FROM u) GROUP BY id EMIT CHANGES | false
            """)
    void onlyKsqlDbsAggregationOfATableKeepsEmptyGroups(String query, boolean keeps) {
        assertEquals(
                keeps,
                Configuration.fromMap(
                                translate(query, Target.CLIENT, Dialect.KSQLDB).operators())
                        .get(Operators.KEEPS_EMPTY_GROUPS));
        assertEquals(Map.of(), translate(query, Target.CLIENT).operators());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT v FROM s                       | true
            SELECT * FROM s PARTITION BY k        | true
            SELECT * FROM s PARTITION BY v        | false
            SELECT LEN(k) FROM s PARTITION BY LEN(k) | false
            SELECT * FROM s WHERE v IS NULL       | false
            """)
    void aTombstonePassesOnlyUnderItsOwnKey(String query, boolean passes) {
        assertEquals(passes, translate(query, Target.STREAM).result().trailing().contains(Trailing.TOMBSTONE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT * FROM t WHERE id > 1                                           | SELECTION
            SELECT k, LATEST_BY_OFFSET(v) FROM s GROUP BY k                        | TOTALS
            SELECT name, COUNT(*) FROM s JOIN t ON v = id GROUP BY name            | TOTALS
            SELECT s.k, COUNT(*) FROM s JOIN r WITHIN 1 HOUR ON s.k = r.k GROUP BY s.k | TOTALS
            SELECT s.k, COUNT(*) FROM s LEFT JOIN r ON s.k = r.k GROUP BY s.k      | OTHER
            SELECT k, SUM(v) FROM s GROUP BY k HAVING SUM(v) > 0                   | OTHER
            SELECT k, SUM(v) AS n FROM s GROUP BY k ORDER BY n LIMIT 3             | OTHER
            SELECT DISTINCT id, name FROM t                                        | OTHER
            SELECT * FROM t WHERE id IN (SELECT uid FROM u)                        | OTHER
            SELECT name, COUNT(*) FROM t GROUP BY name                             | OTHER
            SELECT id, other FROM t JOIN u ON id = uid                             | OTHER
            """)
    void onlyAPlainAggregationOfStreamsDeletesNoRow(String query, TableChanges changes) {
        assertEquals(changes, translate(query, Target.TABLE).result().changes());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    SELECT v, k FROM s WHERE v > 0     | false | UPSERTS
    SELECT v, k FROM s                 | true  | OTHER
    SELECT v, MAX(k) FROM s GROUP BY v | false | TOTALS
    """)
    void onlyAStreamsRecordsGiveATableItsHistory(String query, boolean expires, TableChanges changes) {
        Context context = new Context(QueryTranslatorTest::find, Dialect.STANDARD, LocalFlink::open)
                .filling(find("t").orElseThrow().columns())
                .withExpiringResult(expires);
        assertEquals(
                changes,
                QueryTranslator.translate(parse(query), Target.TABLE, context)
                        .result()
                        .changes());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    SELECT k, v FROM s                               | true
    SELECT * FROM s                                  | true
    SELECT CAST(k AS INT), v FROM s                  | true
    SELECT ROWKEY, v FROM s                          | true
    SELECT v, k FROM s                               | false
    SELECT CONCAT(k, CAST(v AS STRING)), v FROM s    | false
    SELECT 1, v FROM s                               | false
    SELECT k, v FROM s WHERE v > 0                   | false
    SELECT k, v FROM s ORDER BY v LIMIT 3            | false
    SELECT k, name FROM s JOIN t ON v = id           | false
    SELECT k, MAX(v) FROM s GROUP BY k               | false
    """)
    void aRecordWithoutAValueDeletesTheRowThatHasItsKey(String query, boolean deletes) {
        for (boolean expires : List.of(false, true)) {
            Context context = new Context(QueryTranslatorTest::find, Dialect.STANDARD, LocalFlink::open)
                    .filling(find("t").orElseThrow().columns())
                    .withExpiringResult(expires);
            Translation translation = QueryTranslator.translate(parse(query), Target.TABLE, context);
            assertEquals(deletes, translation.result().trailing().contains(Trailing.TOMBSTONE));
        }
    }

    @Test
    void aColumnListKeepsTheOrderOfTheSelectListWithKsqlDbsSemantics() {
        Context context = new Context(QueryTranslatorTest::find, Dialect.KSQLDB, LocalFlink::open)
                .filling(find("t").orElseThrow().columns());
        String sql = QueryTranslator.translate(parse("SELECT v, k FROM s"), Target.STREAM, context)
                .sql()
                .toString();
        assertTrue(sql.matches(".*AS `v`.*AS `k`.*"), sql);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT k, COUNT(*) FROM s GROUP BY k", "SELECT * FROM t"})
    void aNewTableKeepsEventTimeAndAReplacedOneItsState(String query) {
        assertEquals(
                List.of(Trailing.TIME), translate(query, Target.TABLE).result().trailing());

        Context old = new Context(QueryTranslatorTest::find, Dialect.STANDARD, LocalFlink::open);
        old.replacing("", Map.of());
        assertEquals(
                List.of(),
                QueryTranslator.translate(parse(query), Target.TABLE, old)
                        .result()
                        .trailing());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            STANDARD | SELECT REGEXP_EXTRACT(k, 'p') FROM s                | REGEXP_EXTRACT( `k` , 'p' )
            STANDARD | SELECT REDUCE(ARRAY[v], 0, (t, x) => t + x) FROM s  | p0 + p1
            KSQLDB   | SELECT STDDEV_SAMP(v) FROM s                        | COALESCE( VAR_SAMP(
            KSQLDB   | SELECT SIGN(v) FROM s                               | SELECT  CAST( SIGN(
            """)
    void theReplacementOfAnOlderQueryKeepsItsExpressions(Dialect dialect, String query, String expression) {
        Context old = new Context(QueryTranslatorTest::find, dialect, LocalFlink::open);
        old.replacing("", Map.of());
        String sql = QueryTranslator.translate(parse(query), Target.CLIENT, old)
                .sql()
                .toString();
        assertTrue(sql.replace(" ", "").contains(expression.replace(" ", "")), sql);
    }

    private static Translation translate(String query, Target target) {
        return translate(query, target, Dialect.STANDARD);
    }

    private static Translation translate(String query, Target target, Dialect dialect) {
        return QueryTranslator.translate(
                parse(query), target, new Context(QueryTranslatorTest::find, dialect, LocalFlink::open));
    }

    private static TopQueryContext parse(String query) {
        return ((SelectStatementContext) new Script(query).next().parse()).topQuery();
    }

    private static Optional<Relation> find(String name) {
        return RELATIONS.stream()
                .filter(relation -> relation.name().equalsIgnoreCase(name))
                .findFirst();
    }
}
