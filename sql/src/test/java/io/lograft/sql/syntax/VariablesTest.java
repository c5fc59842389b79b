package io.lograft.sql.syntax;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VariablesTest {
    private static final Map<String, String> VALUES = Map.of("name", "clicks", "text", "it's; fine", "n", "-1");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            SELECT * FROM ${NAME}_eu           | SELECT * FROM clicks_eu
            SELECT '😀${text}', `${name}`       | SELECT '😀it''s; fine', `clicks`
            SELECT 2-${n} /* ${absent} */ + 1  | SELECT 2- -1 /* ${absent} */ + 1
            SELECT '${topic}', ${n}            | SELECT '${topic}',  -1
            SELECT ${absent}                   | the variable absent is not defined; use DEFINE absent = '...'
            SELECT ${text}                     | which is not one name or literal; put it in quotes
            """)
    void aValueNeverChangesTheStatementsShape(String typed, String expected) {
        String outcome;
        try {
            outcome = Variables.substitute(new Script(" " + typed).next(), VALUES)
                    .orElseThrow()
                    .text();
        } catch (SqlError refused) {
            outcome = refused.getMessage();
        }
        assertTrue(outcome.endsWith(expected), outcome);
    }
}
