package io.lograft.service.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import io.lograft.security.Credentials;
import io.lograft.service.command.CommandFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class SqlClientTest {
    @Test
    void aLoginInTheUrlIsSent() throws IOException, CommandFailure {
        AtomicReference<String> sent = new AtomicReference<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            sent.set(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(401, -1);
            exchange.close();
        });
        server.start();
        try {
            SqlClient client =
                    new SqlClient("u:a%2Fb:c@localhost:" + server.getAddress().getPort());
            assertThrows(CommandFailure.class, () -> client.rows("SHOW QUERIES"));
        } finally {
            server.stop(0);
        }
        assertEquals(Credentials.password("u", "a/b:c").authorization(), sent.get());
    }

    @Test
    void aLoginInTheUrlIsNeverShown() throws CommandFailure {
        assertEquals("http://localhost:8088", new SqlClient("http://u:hunter2@localhost:8088").toString());
        assertEquals(
                "'********@localhost' is not a SQL server's URL; use http://HOST:PORT",
                assertThrows(CommandFailure.class, () -> new SqlClient("u:a/hunter2@localhost"))
                        .getMessage());
    }
}
