package io.lograft.server.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.features.api.monitoring.MetricKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Regenerate the page with {@code -Dlograft.regenerate=true} and review the difference. */
class MetricDocumentsTest {
    private static final Path REFERENCE = Path.of("../docs/reference/metrics.md");

    @Test
    void referencePageMatchesTheTable() throws IOException {
        String expected = MetricDocuments.reference();
        if (Boolean.getBoolean("lograft.regenerate")) {
            Files.writeString(REFERENCE, expected);
        }
        assertEquals(
                expected,
                Files.exists(REFERENCE) ? Files.readString(REFERENCE) : "",
                REFERENCE + " is stale; regenerate it with -Dlograft.regenerate=true");
    }

    @Test
    void namesFollowPrometheusRules() {
        Set<String> names = new HashSet<>();
        for (MetricDefinition metric : MetricTable.all()) {
            String name = metric.fullName();
            assertTrue(names.add(name), () -> name + " is there twice");
            assertTrue(name.matches("[a-z][a-z0-9_]*[a-z0-9]"), name);
            assertEquals(metric.kind() == MetricKind.COUNTER, name.endsWith("_total"), name);
            if (metric.kind() == MetricKind.HISTOGRAM || metric.kind() == MetricKind.SUMMARY) {
                assertTrue(name.endsWith("_seconds"), name);
            }
            assertTrue(metric.description().endsWith("."), name);
        }
    }
}
