package io.lograft.service.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import io.lograft.security.SecretMask;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ConnectorStatusTest {
    @Test
    void aTraceBecomesItsMaskedRootCause() {
        String trace =
                "Outer: gave up\n\tat a.B.c(B.java:1)\nCaused by: Inner: hunter2 refused\n  Detail: expired\n\t... 3 more\n";
        JsonElement status = new Gson()
                .toJsonTree(Map.of(
                        "name",
                        "a",
                        "type",
                        "sink",
                        "tasks",
                        List.of(),
                        "connector",
                        Map.of("state", "FAILED", "worker_id", "w", "trace", trace)));
        SecretMask mask = new SecretMask(Map.of("password", "hunter2"), Set.of());
        assertEquals(
                "Inner: ******** refused Detail: expired",
                ConnectorStatus.parse(status.getAsJsonObject(), mask).error());
    }
}
