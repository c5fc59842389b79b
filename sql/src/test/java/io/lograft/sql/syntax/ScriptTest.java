package io.lograft.sql.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ScriptTest {
    @Test
    void semicolonsInQuotesAndCommentsDoNotSplit() {
        List<String> texts = new ArrayList<>();
        new Script("\uFEFF;SELECT ';' -- ;\r\n, `;`;; /* ; */ SHOW\u00A0TOPICS")
                .forEachRemaining(statement -> texts.add(statement.text()));
        assertEquals(List.of("SELECT ';' -- ;\r\n, `;`", "SHOW\u00A0TOPICS"), texts);
    }

    @Test
    void anErrorIsLocatedInTheScriptNotInItsStatement() {
        Script script = new Script("SELECT '\uD83D\uDE00';\r\n\r\n  SELECT '\uD83D\uDE00' FROM ,");
        script.next();
        SqlError error = assertThrows(SqlError.class, script.next()::parse);
        assertEquals("syntax error: unexpected ','", error.getMessage());
        assertEquals(new Script.Position(3, 19), script.position(error.position()));
    }

    @Test
    void aPositionInGeneratedTextMapsToItsOrigin() {
        Sql sql = Sql.join(List.of(Sql.verbatim(100, "SELECT 'a\nb' x"), Sql.verbatim(7, "FROM t")));
        assertEquals(113, sql.origin(2, 4));
        assertEquals(12, sql.origin(2, 11));
    }
}
