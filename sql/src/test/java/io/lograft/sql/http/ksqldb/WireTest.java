package io.lograft.sql.http.ksqldb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.service.access.AccessFailure;
import io.lograft.sql.http.exchange.Failure;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.Script;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The types and errors that ksqlDB's clients get. */
final class WireTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SMALLINT                        | INTEGER
        FLOAT                           | DOUBLE
        CHAR(3)                         | STRING
        DECIMAL(5, 2)                   | DECIMAL(5, 2)
        TIMESTAMP_LTZ(3)                | TIMESTAMP
        MAP<STRING, ARRAY<BYTES>>       | MAP<STRING, ARRAY<BYTES>>
        MULTISET<STRING>                | MAP<STRING, INTEGER>
        ROW<a INT, b TIME>              | STRUCT<`a` INTEGER, `b` TIME>
        """)
    void eachOfFlinksTypesIsOneOfKsqlDbs(String flink, String ksqlDb) {
        assertEquals(ksqlDb, Wire.type(Types.parse(flink)));
    }

    @Test
    void aMapsMemberSchemaIsThatOfItsValues() {
        JsonNode member = Wire.schema(Types.parse("MAP<STRING, DECIMAL(5, 2)>")).path("memberSchema");
        assertEquals("DECIMAL", member.path("type").asText());
        assertEquals("{\"precision\":5,\"scale\":2}", member.path("parameters").toString());
    }

    @ParameterizedTest
    @CsvSource({"DENIED, 40300, true", "UNAUTHENTICATED, 40300, true", "THROTTLED, 42900, false"})
    void onlyAMissingRightOrLoginIsADenial(AccessFailure.Kind kind, int code, boolean denied) throws IOException {
        Failure failure = Failure.of(new AccessFailure(kind, "refused"));
        assertEquals(denied, failure.denied());
        assertEquals(
                code,
                Wire.error(failure, new Script("SHOW TOPICS"), "")
                        .path("error_code")
                        .asInt());
    }

    @Test
    void aStackOverflowIsTheStatementsFault() throws IOException {
        JsonNode error = Wire.error(Failure.of(new StackOverflowError()), new Script("SELECT 1"), "SELECT 1;");
        assertEquals(40_001, error.path("error_code").asInt());
        assertTrue(error.path("message").asText().contains("nested too deeply"));
    }

    @Test
    void aStatementsOutputIsLimitedToFourMebibytes() {
        Output output = new Output();
        output.message("x".repeat(4 << 20));
        String message = assertThrows(SqlError.class, () -> output.warning("x")).getMessage();
        assertTrue(message.contains("/v1/statements"), message);
    }
}
