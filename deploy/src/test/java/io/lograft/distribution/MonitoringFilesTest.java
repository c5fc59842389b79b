package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.server.metrics.MetricTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Dashboards, alert rules, runbooks and documents name metrics that exist, and belong together. */
final class MonitoringFilesTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path MONITORING = ROOT.resolve("deploy/src/main/dist/monitoring");
    private static final Path RUNBOOKS = ROOT.resolve("docs/runbooks");
    private static final Path RULE_TESTS = ROOT.resolve("deploy/src/test/prometheus/alerts_test.yml");

    @Test
    void dashboardsAskForWhatExists() throws IOException {
        List<Path> dashboards = WatchedMetrics.dashboards(MONITORING);
        assertFalse(dashboards.isEmpty());
        for (Path dashboard : dashboards) {
            Set<String> asked = WatchedMetrics.ofDashboard(dashboard);
            assertFalse(asked.isEmpty(), dashboard::toString);
            assertAllKnown(dashboard, asked, WatchedMetrics.known());
        }
    }

    @Test
    void rulesAskForWhatExists() throws IOException {
        assertAllKnown(MONITORING, WatchedMetrics.ofRules(MONITORING), WatchedMetrics.known());
        assertAllKnown(RULE_TESTS, WatchedMetrics.in(Files.readString(RULE_TESTS)), WatchedMetrics.known());
    }

    @Test
    void documentsNameWhatExists() throws IOException {
        Set<String> known = WatchedMetrics.known();
        MetricTable.all().stream().map(MetricDefinition::fullName).forEach(known::add);
        // The table of the client's figures is held to the client by a test of its own.
        known.addAll(WatchedMetrics.in(Files.readString(ROOT.resolve("client/README.md"))));
        for (Path document : documents()) {
            assertAllKnown(document, WatchedMetrics.in(Files.readString(document)), known);
        }
    }

    private static List<Path> documents() throws IOException {
        List<Path> documents = new ArrayList<>(List.of(ROOT.resolve("README.md"), ROOT.resolve("ARCHITECTURE.md")));
        try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
            files.filter(file -> file.toString().endsWith(".md")).forEach(documents::add);
        }
        return documents;
    }

    private static void assertAllKnown(Path file, Set<String> named, Set<String> known) {
        Set<String> unknown = new TreeSet<>(named);
        unknown.removeAll(known);
        assertEquals(
                Set.of(), unknown, file + " names metrics that no node has; docs/reference/metrics.md has them all");
    }

    @Test
    void everyAlertHasItsRunbookAndItsTest() throws IOException {
        String rules = Files.readString(MONITORING.resolve("alerts.yml"));
        Set<String> alerts = find(rules, "- alert: (\\w+)");
        assertEquals(alerts, find(rules, "runbook: docs/runbooks/(\\w+)\\.md"));
        Set<String> pages = new TreeSet<>();
        try (Stream<Path> files = Files.list(RUNBOOKS)) {
            files.map(file -> file.getFileName().toString().replace(".md", "")).forEach(pages::add);
        }
        pages.remove("README");
        assertEquals(alerts, pages);
        assertEquals(alerts, find(Files.readString(RUNBOOKS.resolve("README.md")), "\\[(\\w+)\\]\\(\\1\\.md\\)"));
        String tests = Files.readString(RULE_TESTS);
        assertEquals(alerts, find(tests, "ALERTS\\{alertname=\"(\\w+)\",alertstate=\"firing\"\\}"), "tests that fire");
        assertEquals(alerts, find(tests, "alertname: (\\w+)"), "tests that keep quiet");
        Set<String> injected = new TreeSet<>();
        Stream.of(NodeFaults.all(), FeatureFaults.all(), ServiceFaults.all())
                .flatMap(faults -> faults)
                .forEach(fault -> injected.addAll(fault.alertNames()));
        assertEquals(alerts, injected, "faults of FaultAlertsIT");
    }

    private static Set<String> find(String text, String pattern) {
        Set<String> found = new TreeSet<>();
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        while (matcher.find()) {
            found.add(matcher.group(1));
        }
        assertFalse(found.isEmpty(), pattern);
        return found;
    }

    @Test
    void eachDashboardHasAnIdentityOfItsOwn() throws IOException {
        Set<Object> seen = new HashSet<>();
        for (Path dashboard : WatchedMetrics.dashboards(MONITORING)) {
            assertTrue(seen.add(JsonDocument.object(Files.readString(dashboard)).get("uid")), dashboard::toString);
        }
    }
}
