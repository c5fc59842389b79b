package io.lograft.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class ConnectProxyTest {
    private static final String CONFIG =
            "{'connector.class':'Jdbc','db.password':'hunter2','pin':'4711','table':'orders'}";
    private static final String STATUS = "{'name':'a','tasks':[{'trace':'cannot read orders with hunter2 and 4711'}]}";

    /** What the worker answers, by path. */
    private static final Map<String, String> WORKER = Map.of(
            "/connectors?expand=status",
            "{'a':{'status':" + STATUS + "}}",
            "/connectors?expand=info",
            "{'a':{'info':{'config':" + CONFIG + "}}}",
            "/connectors/a/status",
            STATUS,
            "/connectors/a/config",
            CONFIG,
            "/connectors/a/config?refused",
            "{'message':'hunter2 does not open orders'}",
            "/connectors/a/offsets",
            "{'offsets':[{'partition':{'url':'jdbc:x://db/orders?password=hunter2'},'offset':{'at':['x://u:4711@db']}}]}",
            "/connectors/a/tasks",
            "[{'config':{'task.class':'JdbcTask','pin':'4711','table':'orders'}}]",
            "/connector-plugins/Jdbc/config",
            "[{'name':'pin','type':'PASSWORD'},{'name':'table','type':'STRING'}]",
            "/connector-plugins/Jdbc/config/validate",
            "{'configs':[{'value':{'errors':['4711 does not open orders']}}]}");

    @Test
    void noSecretOfAConnectorLeavesTheNode(@TempDir Path directory) throws Exception {
        HttpServer worker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        AtomicInteger lookupStatus = new AtomicInteger(200);
        worker.createContext("/", exchange -> {
            byte[] body = json(WORKER.get(exchange.getRequestURI().toString())).getBytes(StandardCharsets.UTF_8);
            boolean lookup = exchange.getRequestURI().toString().endsWith("expand=info");
            exchange.sendResponseHeaders(lookup ? lookupStatus.get() : 200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        worker.start();
        String url = "http://127.0.0.1:" + worker.getAddress().getPort();
        try (ConsoleNode node = new ConsoleNode(directory, Map.of("console.connect.url", url))) {
            for (String path :
                    List.of("?expand=status", "?expand=info", "/a/status", "/a/config", "/a/tasks", "/a/offsets")) {
                assertMasked(node.get("/api/v1/connect/connectors" + path).body());
            }
            String validate = "PUT /api/v1/connect/connector-plugins/Jdbc/config/validate";
            String type = "Content-Type: application/json";
            assertMasked(node.send(validate, json(CONFIG), type).body());
            assertMasked(node.send("PATCH /api/v1/connect/connectors/a/config?refused", json("{'table':'x'}"), type)
                    .body());
            assertEquals(
                    400,
                    node.send(validate, json(CONFIG).replace("4711", "********"), type)
                            .status());
            for (int status : List.of(409, 429)) {
                lookupStatus.set(status);
                String body = node.get("/api/v1/connect/connectors/a/status").body();
                assertTrue(body.contains("secrets cannot be masked"), body);
            }
        } finally {
            worker.stop(0);
        }
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static void assertMasked(String body) {
        assertTrue(body.contains("orders") && body.contains("********"), body);
        assertFalse(body.contains("hunter2") || body.contains("4711"), body);
    }
}
