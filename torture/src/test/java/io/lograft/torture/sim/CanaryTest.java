package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Faults that are planted must be found. All of them with {@code torture/sim --find-canaries}; here those that show at once. */
@Tag("integration")
class CanaryTest {
    private static final Path ROOT = Path.of("..");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "acknowledge-before-flush",
                "elr-not-cleared",
                "no-directory-sync",
                "reply-from-speculative-image",
                "retention-deletes-early",
                "transaction-read-to-high-watermark",
                "compaction-drops-latest",
                "timeout-reported-as-not-written"
            })
    @Tag("long")
    void isFound(String name) {
        assertEquals(0, SimMain.run("--find-canaries", name));
    }

    @Test
    void aHarmlessChangeIsReportedAsNotFound() throws InterruptedException {
        Canary.Edit same = new Canary.Edit(
                "base/src/main/java/io/lograft/base/Version.java",
                "package io.lograft.base;",
                "package io.lograft.base;");
        Canary harmless = new Canary("transaction-harmless", "", Optional.empty(), List.of(same));
        StringWriter out = new StringWriter();

        assertEquals(
                List.of(harmless.name()), new CanarySearch(ROOT, 1, new PrintWriter(out)).missed(List.of(harmless), 1));
        assertEquals(
                "transaction-harmless: not found by seeds 1 to 1",
                out.toString().strip());
    }

    /** All that name a test, or the one in {@code -Dlograft.canary}. */
    static Stream<Named<Canary>> foundByTests() throws IOException {
        return Canary.all(ROOT).stream()
                .filter(canary -> canary.test().isPresent())
                .filter(canary -> canary.name().equals(System.getProperty("lograft.canary", canary.name())))
                .map(canary -> Named.of(canary.name(), canary));
    }

    @ParameterizedTest
    @MethodSource("foundByTests")
    @Tag("long")
    void itsNamedTestFindsIt(Canary canary) throws IOException, ClassNotFoundException {
        String test = canary.test().orElseThrow();
        TestExecutionSummary without = run(test, Map.of());
        assertEquals(0, without.getTotalFailureCount(), test + " fails without the canary");
        TestExecutionSummary with = run(test, new CanaryCompiler(ROOT).compile(canary));
        assertTrue(with.getTestsFailedCount() > 0, test + " passes with the canary");
    }

    private static TestExecutionSummary run(String test, Map<String, byte[]> planted) throws ClassNotFoundException {
        String[] parts = test.split("#", 2);
        Class<?> type = new CanaryLoader(planted).loadClass(parts[0]);
        SummaryGeneratingListener summary = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(
                                        parts.length == 1
                                                ? DiscoverySelectors.selectClass(type)
                                                : DiscoverySelectors.selectMethod(type, parts[1]))
                                .build(),
                        summary);
        return summary.getSummary();
    }

    @Test
    void everyOneFitsTheSource() throws IOException {
        List<Canary> all = Canary.all(ROOT);
        assertTrue(all.size() >= 29, all::toString);
        for (Canary canary : all) {
            assertTrue(!new CanaryCompiler(ROOT).compile(canary).isEmpty(), canary::name);
        }
    }

    @Test
    void aPlaceIsFoundWhateverItsSpacesAndMustBeThereOnce() {
        Canary canary = Canary.parse(
                "swap",
                "Two lines\nof text.\n\nfound by test a.ATest\nin A.java\nreplace\n  a(b,\n    c)\nby\n  d()\nend\n");
        assertEquals("Two lines of text.", canary.description());
        assertEquals(Optional.of("a.ATest"), canary.test());
        assertThrows(
                IllegalArgumentException.class,
                () -> Canary.parse("pinned", "found by seed 7\nin A.java\nreplace\na\nby\nb\nend\n"));
        Canary.Edit edit = canary.edits().get(0);
        assertEquals("x d(); y", edit.applyTo("x a(b, c); y"));
        assertThrows(IllegalStateException.class, () -> edit.applyTo("x a(b, e); y"));
        assertThrows(IllegalStateException.class, () -> edit.applyTo("a(b, c) a(b, c)"));
        assertThrows(IllegalArgumentException.class, () -> Canary.parse("half", "in A.java\nreplace\n  a\n"));
    }
}
