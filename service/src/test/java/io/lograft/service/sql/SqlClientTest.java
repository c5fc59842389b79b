package io.lograft.service.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lograft.service.command.CommandFailure;
import org.junit.jupiter.api.Test;

final class SqlClientTest {
    @Test
    void aLoginInTheUrlIsNeverShown() throws CommandFailure {
        assertEquals("http://localhost:8088", new SqlClient("http://u:hunter2@localhost:8088").toString());
        assertEquals(
                "'********@localhost' is not a SQL server's URL; use http://HOST:PORT",
                assertThrows(CommandFailure.class, () -> new SqlClient("u:a/hunter2@localhost"))
                        .getMessage());
    }
}
