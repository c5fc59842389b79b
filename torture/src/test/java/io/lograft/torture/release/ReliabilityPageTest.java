package io.lograft.torture.release;

import static io.lograft.torture.release.Examples.outcomeOf;
import static io.lograft.torture.release.Examples.scenario;
import static io.lograft.torture.release.Examples.withGap;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.golden.GeneratedFile;
import io.lograft.torture.release.Outcome.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReliabilityPageTest {
    private static final Path ROOT = Path.of("..");
    private static final Path PAGE = ROOT.resolve(ReliabilityPage.FILE);
    private static final Result.Origin ORIGIN = new Result.Origin("0123456789abcdef", "sources", "2030-01-02", "Linux");

    @Test
    void thePageShowsTheResultsFile() throws IOException {
        Path results = ROOT.resolve(Results.FILE);
        String page = Files.readString(PAGE);
        if (Files.exists(results)) {
            GeneratedFile.assertUpToDate(PAGE, ReliabilityPage.render(page, Results.read(results)));
        } else {
            assertFalse(page.contains("(release-check.json)"), "the page has generated tables, but no results file");
        }
    }

    @Test
    void missedLimitsFailuresAndStepsThatDidNotRunAreShownAsSuch(@TempDir Path directory) throws IOException {
        List<Step> steps = List.of(scenario("a"), scenario("b"), scenario("c"), scenario("d"), scenario("e"));
        Path file = directory.resolve("results.json");
        Results results = new Results(file, steps);
        results.save(steps.get(0), ORIGIN, 1, outcomeOf(withGap(600)));
        results.save(steps.get(1), ORIGIN, 1, outcomeOf(withGap(1_200)));
        results.save(steps.get(2), ORIGIN, 1, Outcome.of(Status.FAILED, "lost|write\nof record 5"));
        results.save(steps.get(3), ORIGIN, 1, Outcome.of(Status.NOT_RUN, "needs root"));

        String page = ReliabilityPage.render(Files.readString(PAGE), Results.read(file));

        assertTrue(page.contains("""
                <!-- release-check: matrix -->

                | Row | Command | Result | Rounds | Gap p50, ms | Worst gap, ms | Full ISR, ms | Measured / limit | Commit |
                |---|---|---|---|---|---|---|---|---|
                | M01 | `torture/run a` | passed | 1 | 600 | 600 | 4,000 | worst gap, ms: 600 / 1,000 | 01234567 |
                | M01 | `torture/run b` | **missed** | 1 | 1,200 | 1,200 | 4,000 | worst gap, ms: 1,200 / 1,000 **missed** | 01234567 |
                | M01 | `torture/run c` | **failed**: lost write | – | – | – | – | – | 01234567 |
                | M01 | `torture/run d` | not run: needs root | – | – | – | – | – | – |
                | M01 | `torture/run e` | not run | – | – | – | – | – | – |

                <!-- end -->
                """), page);
        assertTrue(page.contains("has run 3 of its 5 steps"), page);
        assertTrue(page.contains("| `matrix` | 1 | 1 | 1 | 2 |\n"), page);
    }

    @Test
    void renderingIsRepeatableAndKeepsTheTextOutsideTheMarkers() throws IOException {
        List<Result> results = Steps.all(ROOT).stream().map(Result::notRun).toList();
        String page = Files.readString(PAGE);
        String rendered = ReliabilityPage.render(page, results);
        assertEquals(rendered, ReliabilityPage.render(rendered, results));
        String marked = "(?s)<!-- release-check.*?<!-- end -->";
        assertEquals(page.replaceAll(marked, ""), rendered.replaceAll(marked, ""));
    }

    @Test
    void aMissingMarkerIsAnError() throws IOException {
        String page = Files.readString(PAGE).replaceFirst("<!-- end -->", "");
        assertThrows(IllegalArgumentException.class, () -> ReliabilityPage.render(page, List.of()));
    }
}
