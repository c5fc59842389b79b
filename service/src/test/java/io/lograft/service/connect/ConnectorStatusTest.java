package io.lograft.service.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.security.SecretMask;
import io.lograft.service.command.JsonTrees;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ConnectorStatusTest {
    @Test
    void aTraceBecomesItsMaskedRootCause() {
        String trace =
                "Outer: gave up\n\tat a.B.c(B.java:1)\nCaused by: Inner: hunter2 refused\n  Detail: expired\n\t... 3 more\n";
        JsonNode status = JsonTrees.object(Map.of(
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
                ConnectorStatus.parse(status, mask).error());
    }
}
