package io.lograft.sql.statement;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.sql.syntax.Script;
import io.lograft.sql.syntax.SqlError;
import org.junit.jupiter.api.function.Executable;

/** Parses statements, and checks their refusals. */
final class Statements {
    private Statements() {}

    static <T> T parse(Class<T> kind, String text) {
        return kind.cast(new Script(text).next().parse());
    }

    static SqlError assertRefused(String reason, Executable statement) {
        SqlError error = assertThrows(SqlError.class, statement);
        assertTrue(String.valueOf(error.getMessage()).contains(reason), error.getMessage());
        return error;
    }
}
