package io.lograft.sql.statement;

import static io.lograft.sql.statement.Statements.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lograft.sql.Fixtures;
import io.lograft.sql.grammar.DialectParser.CreateContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Relation.Kind;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.translate.Dialect;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WithClauseTest {
    private static final String START = "CREATE STREAM s WITH (";
    private static final Encoding JSON = Encoding.of(Format.JSON);
    private static final List<Column> COLUMNS = Fixtures.json(
                    "s", Kind.STREAM, "millis BIGINT", "stamp TIMESTAMP(3)", "Text STRING", "n INT")
            .columns();

    private static WithClause with(String properties) {
        return new WithClause(
                Statements.parse(CreateContext.class, START + properties + ")").properties(), Dialect.STANDARD);
    }

    @Test
    void theTopicIsTheNameAsTypedUnlessOneIsGiven() {
        assertEquals("PageViews", new WithClause(null, Dialect.STANDARD).topic("PageViews"));
        assertEquals("page.views", with("KAFKA_TOPIC = 'page.views'").topic("page views"));
        assertRefused("add WITH (kafka_topic", () -> new WithClause(null, Dialect.STANDARD).topic("page views"));
    }

    @Test
    void numbersHaveKafkasRangesAndMayBeQuoted() {
        WithClause with = with("partitions = '6', replicas = 32767, retention_ms = -1");
        assertEquals(Optional.of(6), with.partitions());
        assertEquals(Optional.of(Short.MAX_VALUE), with.replicas());
        assertEquals(Optional.of("-1"), with.retentionMs());
        assertEquals(
                Optional.of("9223372036854775807"),
                with("retention_ms = 9223372036854775807").retentionMs());
    }

    @Test
    void theFormatOfOnePartWinsOverTheFormatOfBoth() {
        WithClause with = with("format = 'avro', value_format = 'Debezium-Json'");
        assertEquals(Format.AVRO, with.key(Encoding.of(Format.KAFKA)).format());
        assertEquals(Format.DEBEZIUM_JSON, with.value(JSON).format());
        assertEquals(
                Format.KAFKA,
                with("value_format = 'AVRO'").key(Encoding.of(Format.KAFKA)).format());
    }

    @Test
    void aDerivedStreamKeepsItsSourcesDelimiterUnlessItNamesOne() {
        Encoding source = new Encoding(Format.DELIMITED, ';', null, null, null, null);
        assertEquals(source, with("partitions = 1").value(source));
        assertEquals('\t', with("value_delimiter = 'TAB'").value(source).delimiter());
        assertEquals(' ', with("value_delimiter = 'SPACE'").value(source).delimiter());
        assertEquals(',', with("value_format = 'DELIMITED'").value(JSON).delimiter());
    }

    @Test
    void anAvroSchemaImpliesItsFormatAndIsNotInherited() {
        Encoding declared = with("value_avro_schema = '{}'").value(JSON);
        assertEquals(new Encoding(Format.AVRO, ',', "{}", null, null, null), declared);
        assertEquals(Encoding.of(Format.AVRO), new WithClause(null, Dialect.STANDARD).value(declared));
    }

    @Test
    void theTimestampColumnIsFoundInAnyCase() {
        assertNull(new WithClause(null, Dialect.STANDARD).time(COLUMNS));
        assertEquals(
                new Relation.EventTime("millis", null),
                with("timestamp = 'MILLIS'").time(COLUMNS));
        assertEquals(
                new Relation.EventTime("stamp", null),
                with("timestamp = '`stamp`'").time(COLUMNS));
        assertEquals(
                new Relation.EventTime("Text", "yyyy-MM-dd"),
                with("timestamp = 'text', timestamp_format = 'yyyy-MM-dd'").time(COLUMNS));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        colour = 'red'                                     | is not supported
            wrap_single_value = false, format = 'PROTOBUF'     | cannot be written so
            window_type = 'TUMBLING'                           | with window_size
            window_size = '1 week', window_type = 'HOPPING'    | such as '10 SECONDS'
        PARTITIONS = 2                                     | given twice
        kafka_topic = 'a b'                                | up to 249 letters
        kafka_topic = ''                                   | up to 249 letters
        replicas = 0                                       | 1..32767
        replicas = 32768                                   | 1..32767
        replicas = 1.5                                     | whole number
        retention_ms = -2                                  | whole number
        retention_ms = 9223372036854775808                 | whole number
        value_schema_id = 7                                | needs the format AVRO, PROTOBUF or JSON_SR
        value_format = 'THRIFT'                            | format is not supported
        key_format = 'XML'                                 | format is not supported
        value_delimiter = ';'                              | needs the format DELIMITED, not JSON
        key_delimiter = ';', value_format = 'DELIMITED'    | needs the format DELIMITED, not KAFKA
        value_delimiter = ';;', format = 'DELIMITED'       | one character
        value_delimiter = '"', format = 'DELIMITED'        | one character
        value_avro_schema = '{}', format = 'JSON'          | needs the format AVRO
        timestamp = 'absent'                               | one of the columns
        timestamp = 'n'                                    | the column is INT
        timestamp = 'millis', timestamp_format = 'yyyy'    | the column is BIGINT
        timestamp_format = 'yyyy'                          | name its column
        timestamp_format = '{', timestamp = 'text'         | timestamp_format is
        """)
    void anInvalidPropertyIsRefusedAtItsPosition(String properties, String reason) {
        String valid = "partitions = 1, ";
        SqlError error = assertRefused(reason, () -> {
            WithClause with = with(valid + properties);
            with.topic("s");
            with.replicas();
            with.retentionMs();
            with.key(Encoding.of(Format.KAFKA));
            with.value(JSON);
            with.time(COLUMNS);
            with.windowMs();
        });
        assertEquals(START.length() + valid.length(), error.position());
    }
}
