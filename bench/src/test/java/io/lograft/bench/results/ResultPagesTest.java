package io.lograft.bench.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lograft.base.golden.GeneratedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ResultPagesTest {
    private static final Path ROOT = Path.of("..");

    private final PageTemplate template = new PageTemplate(Map.of(
            "a",
            new Run(
                    "1.0",
                    null,
                    "slow",
                    "a",
                    List.of("x: not settled after 9 s"),
                    Map.of("x: rate", Value.of(3, 1, 2), "y: rate", Value.of(0.5), "ms", Value.of(250))),
            "b",
            new Run("2.0", null, "fast", "b", List.of(), Map.of("ms", Value.of(1_500)))));

    @ParameterizedTest
    @ValueSource(strings = {"performance.md", "reliability.md"})
    void thePageShowsThePublishedResults(String page) throws IOException {
        Map<String, Run> runs = new ResultsFile(ROOT.resolve(ResultsFile.PUBLISHED)).read();
        String source = Files.readString(ROOT.resolve("bench/pages/" + page + ".in"));

        GeneratedFile.assertUpToDate(ROOT.resolve("docs/results/" + page), new PageTemplate(runs).render(source));
    }

    @Test
    void onlyTheSubjectThatHadNotSettledIsMarked() {
        assertEquals("2 (1 to 3)†, 0.5", template.render("{{a; x: rate}}, {{a; y: rate}}"));
    }

    @Test
    void severalRunsAreCombined() {
        assertEquals("1,750 1,500 1.5", template.render("{{[ab]; ms; sum}} {{[ab]; ms; max}} {{[ab]; ms; seconds}}"));
    }

    @Test
    void severalQuantitiesAreCombined() {
        assertEquals("3", template.render("{{a; .: rate; max}}"));
    }

    @Test
    void eachSectionNamesTheOriginOfItsOwnValues() {
        assertEquals("""
                ## One
                250 Measured for Lograft 1.0 (slow).
                ## Both
                1,500 Measured for Lograft 1.0 and 2.0 (fast; slow).
                ## None
                – This has not been measured yet.
                """, template.render("""
                ## One
                {{a; ms}} {{origin}}
                ## Both
                {{[ab]; ms; max}} {{origin}}
                ## None
                {{?c; ms}} {{origin}}
                """));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{{c; ms}}", "{{a; s}}", "{{a; ms; mean}}", "{{[ab]; ms}}", "{{a}}"})
    void aPlaceholderWithoutOneMeaningIsRefused(String placeholder) {
        assertThrows(IllegalArgumentException.class, () -> template.render(placeholder));
    }
}
