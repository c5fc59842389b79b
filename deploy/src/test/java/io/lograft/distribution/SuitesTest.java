package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every test that CI leaves out is in a suite, and contributors can find that suite. */
final class SuitesTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern LONG = Pattern.compile("^ *@Tag\\(\"long\"\\)", Pattern.MULTILINE);

    @Test
    void eachClassWithALongTestIsInOneSuite() throws IOException {
        List<String> tagged = new ArrayList<>();
        try (Stream<Path> modules = Files.list(ROOT);
                Stream<Path> features = Files.list(ROOT.resolve("features"))) {
            for (Path tests : Stream.concat(modules, features)
                    .map(module -> module.resolve("src/test/java"))
                    .filter(Files::isDirectory)
                    .toList()) {
                tagged.addAll(classesWithLongTests(tests));
            }
        }

        assertEquals(
                tagged.stream().sorted().toList(),
                suites().stream()
                        .flatMap(words -> words.stream().skip(1))
                        .sorted()
                        .toList());
    }

    @Test
    void theGuideForContributorsNamesEachSuite() throws IOException {
        String guide = Files.readString(ROOT.resolve("CONTRIBUTING.md"));
        for (List<String> suite : suites()) {
            assertTrue(guide.contains("| `" + suite.get(0) + "` |"), suite.get(0));
        }
    }

    private static List<String> classesWithLongTests(Path tests) throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.walk(tests)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                if (LONG.matcher(Files.readString(file)).find()) {
                    names.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }
        return names;
    }

    private static List<List<String>> suites() throws IOException {
        return Files.readAllLines(ROOT.resolve(".ci/suites")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> List.of(line.split(" ")))
                .toList();
    }
}
