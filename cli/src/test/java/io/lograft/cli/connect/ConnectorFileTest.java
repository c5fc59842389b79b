package io.lograft.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.text.TextFile;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ConnectorFileTest {
    private static ConnectorFile parse(String text) throws IOException {
        return ConnectorFile.parse(TextFile.decode("conf/orders.txt", text.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name=orders\ntasks.max=2\ntopics=a,b",
                "\uFEFF# a comment\r\ntasks.max : 2  \r\ntopics=a,\\\r\n  b\r\n",
                "{\"name\": \"orders\", \"tasks.max\": 2, \"topics\": \"a,b\", \"unset\": null}",
                "// a comment\n{'config': {'tasks.max': '2', 'topics': 'a,b',}, 'name': 'orders'}",
                "{'name': 'orders', 'config': {'name': 'orders', 'tasks.max': 2, 'topics': 'a,b'}, 'tasks': [{}], 'type': 'sink'}"
            })
    void everyFormGivesTheSameConnector(String text) throws IOException {
        assertEquals(
                new ConnectorFile("orders", Map.of("name", "orders", "tasks.max", "2", "topics", "a,b"), "RUNNING"),
                parse(text));
    }

    @Test
    void quotesAndHashesInPropertiesAreData() throws IOException {
        assertEquals("\"a #b\"", parse("password=\"a #b\"").config().get("password"));
    }

    @Test
    void theInitialStateIsNoSetting() throws IOException {
        assertEquals(
                new ConnectorFile("orders", Map.of("name", "orders"), "STOPPED"),
                parse("{'initial_state': 'stopped', 'config': {}}"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\n'password': hunter2}",
                "{\n'password': ['hunter2']}",
                "{}\n{}",
                "\n[]",
                "{\n'a': 'hunter2",
                "{'name': 'a',\n'config': {'name': 'b'}}"
            })
    void anErrorNamesTheLineButNoValue(String text) {
        String message = assertThrows(IOException.class, () -> parse(text)).getMessage();
        assertTrue(message.startsWith("conf/orders.txt, line 2,"), message);
        assertFalse(message.contains("hunter2"), message);
    }
}
