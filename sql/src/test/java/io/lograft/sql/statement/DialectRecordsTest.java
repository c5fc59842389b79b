package io.lograft.sql.statement;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.sql.Fixtures;
import io.lograft.sql.MemoryRegistry;
import io.lograft.sql.format.RecordEncoder;
import io.lograft.sql.grammar.DialectParser.CreateContext;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Relation.Kind;
import io.lograft.sql.translate.Dialect;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.StringData;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The records of a stream that is declared with each of the semantics, as docs/sql/reference.md describes them. */
final class DialectRecordsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        STANDARD | JSON      | {"k":"a","d":"1970-01-03","n":7}
        KSQLDB   | JSON      | {"d":2,"n":7}
        STANDARD | DELIMITED | 1970-01-03,7
        KSQLDB   | DELIMITED | 2,7
        """)
    void aValueHasItsDocumentedKeyColumnsAndTimes(Dialect dialect, String format, String value) {
        Relation stream =
                Fixtures.relation("s", Kind.STREAM, encoding(format, dialect), "*k STRING", "d DATE", "n INT");
        byte[] written = new RecordEncoder(stream, new MemoryRegistry())
                .encode(GenericRowData.of(StringData.fromString("a"), 2, 7), null, null)
                .value();
        assertEquals(value, new String(written, UTF_8));
    }

    @ParameterizedTest
    @CsvSource({"STANDARD, AVRO", "KSQLDB, AVRO_SR"})
    void onlyKsqlDbsAvroAlwaysUsesTheRegistry(Dialect dialect, Format format) {
        assertEquals(format, encoding("AVRO", dialect).format());
    }

    private static Encoding encoding(String format, Dialect dialect) {
        CreateContext create =
                Statements.parse(CreateContext.class, "CREATE STREAM s WITH (value_format = '" + format + "')");
        return new WithClause(create.properties(), dialect).value(Encoding.of(Format.JSON));
    }
}
