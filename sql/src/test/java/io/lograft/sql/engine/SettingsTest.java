package io.lograft.sql.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SettingsTest {
    @Test
    void theServerListensOnLoopbackAndPassesSectionsOn() {
        Settings settings = Settings.of(
                Map.of("bootstrap.servers", "a:1", "kafka.linger.ms", "1", "flink.table.exec.state.ttl", "1 h"));
        assertTrue(settings.bindAddress().isLoopbackAddress());
        assertEquals(Map.of("bootstrap.servers", "a:1", "linger.ms", "1"), settings.client());
        assertEquals(Map.of("table.exec.state.ttl", "1 h"), settings.flink());
    }

    @Test
    void passwordsAreTakenInPlaintextOnlyOnLoopback() {
        Map<String, String> given = new HashMap<>(Map.of("kafka.security.protocol", "SSL", "allow.plaintext", "true"));
        assertTrue(Settings.of(given).isSecure());

        given.put("bind.address", "0.0.0.0");
        String message = assertThrows(IllegalArgumentException.class, () -> Settings.of(given))
                .getMessage();

        assertTrue(message.contains("set tls.certificate"), message);
    }

    @Test
    void aRefusedUrlIsShownWithoutItsLogin() {
        Map<String, String> given = Map.of("flink.url", "http://u:a^hunter2@a:8081");
        String message = assertThrows(IllegalArgumentException.class, () -> Settings.of(given))
                .getMessage();
        assertTrue(message.contains("http://********@a:8081") && !message.contains("hunter2"), message);
    }

    @Test
    void allProblemsAreReportedAtOnce() {
        Map<String, String> given =
                Map.of("port", "x", "prot", "1", "bind.address", "0.0.0.0", "flink.url", "http://a:8081");
        String message = assertThrows(IllegalArgumentException.class, () -> Settings.of(given))
                .getMessage();
        for (String problem :
                List.of("port='x'", "'prot' is not a setting", "allow.plaintext", "needs checkpoint.dir")) {
            assertTrue(message.contains(problem), message);
        }
    }
}
