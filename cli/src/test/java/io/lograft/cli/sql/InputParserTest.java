package io.lograft.cli.sql;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class InputParserTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "SELECT 1;",
                "SELECT\n';' ; ",
                "SELECT 'it''s'; -- don't",
                "SELECT `a;`; /* ' */",
                "-- only a comment"
            })
    void aSemicolonEndsTheInput(String input) {
        assertTrue(InputParser.isComplete(input));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"SELECT 1", "SELECT ';", "SELECT 1 -- ;", "SELECT 1; SELECT", "SELECT 1; 'a'", "SELECT 1; /* ;"})
    void oneInsideQuotesOrCommentsDoesNot(String input) {
        assertFalse(InputParser.isComplete(input));
    }
}
