package io.lograft.cli.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.service.command.CommandFailure;
import io.lograft.service.sql.SqlClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScriptsTest {
    private final List<String> sent = new ArrayList<>();
    private final Scripts scripts = new Scripts(
            (script, listener) -> {
                sent.add(script);
                return script.contains("BAD")
                        ? Optional.of(new SqlClient.Failure("wrong", 2, 1, false))
                        : Optional.empty();
            },
            (row, deleted) -> {});

    @TempDir
    Path directory;

    @Test
    void aFileRunsInThePlaceOfItsStatement() throws Exception {
        Path file = Files.writeString(directory.resolve("it's.sql"), "B;");
        scripts.run("A;\n-- note\nrun script '" + file.toString().replace("'", "''") + "';\nC", "");
        assertEquals(List.of("A;", "B;", "C"), sent.stream().map(String::strip).toList());
        assertEquals(4, sent.get(2).lines().count());
    }

    @Test
    void quotedTextAndCommentsAreSentUnchanged() throws Exception {
        String script = "SELECT '; RUN SCRIPT ''x''; '; /* ; RUN SCRIPT 'x'; */ -- ; RUN SCRIPT 'x'";
        scripts.run(script, "");
        assertEquals(List.of(script), sent);
    }

    @Test
    void anErrorNamesItsFileAndEndsTheScript() throws Exception {
        Path file = Files.writeString(directory.resolve("bad.sql"), "A;\nBAD");
        String message = assertThrows(CommandFailure.class, () -> scripts.run("RUN SCRIPT '" + file + "'; C", ""))
                .getMessage();
        assertTrue(message.startsWith(file + ", line 2, column 1: wrong"), message);
        assertEquals(List.of("A;\nBAD"), sent);
    }

    @Test
    void aFileThatRunsItselfIsRefused() throws Exception {
        Path file = directory.resolve("loop.sql");
        Files.writeString(file, "RUN SCRIPT '" + file + "'");
        String message = assertThrows(CommandFailure.class, () -> scripts.run(Files.readString(file), ""))
                .getMessage();
        assertTrue(message.contains("check that no file runs itself"), message);
    }
}
