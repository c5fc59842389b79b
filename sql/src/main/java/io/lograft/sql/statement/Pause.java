package io.lograft.sql.statement;

import io.lograft.sql.grammar.DialectParser.PauseContext;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;

/** PAUSE and RESUME. */
record Pause(Call call) {
    void execute(PauseContext pause) throws IOException {
        throw new SqlError(pause, "PAUSE and RESUME are not supported; use TERMINATE");
    }
}
