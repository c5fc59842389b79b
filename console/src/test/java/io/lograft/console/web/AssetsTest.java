package io.lograft.console.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AssetsTest {
    private static final Path WEB = Path.of("src/main/web");
    private static final Pattern REFERENCE =
            Pattern.compile("(?:^import .*|import\\()'(\\.[^']+)'|\"console/([^\"]+)\"", Pattern.MULTILINE);

    private final Assets assets = new Assets();

    @Test
    void everyFileThatAPageLoadsIsServed() throws IOException {
        Set<String> names = new TreeSet<>();
        for (Path file : sources()) {
            REFERENCE
                    .matcher(Files.readString(file))
                    .results()
                    .forEach(found -> names.add(
                            found.group(1) == null
                                    ? found.group(2)
                                    : WEB.relativize(file.resolveSibling(found.group(1))
                                                    .normalize())
                                            .toString()
                                            .replace('\\', '/')));
        }
        assertTrue(
                names.containsAll(List.of("app.js", "lib/vue.js", "lib/codemirror-sql.js", "lib/uplot.css")),
                names.toString());
        assertEquals(
                List.of(),
                names.stream().filter(name -> assets.find(name).isEmpty()).toList());
    }

    @Test
    void noScriptTurnsTextIntoMarkup() throws IOException {
        Pattern markup = Pattern.compile("innerHTML|outerHTML|insertAdjacentHTML|document\\.write");
        for (Path file : sources()) {
            assertFalse(markup.matcher(Files.readString(file)).find(), file.toString());
        }
    }

    @Test
    void nothingElseOnTheClassPathIsServed() {
        for (String name :
                List.of("Assets.class", "../api/Query.class", "/log4j2.xml", "common/model.d.ts", "", "missing.js")) {
            assertEquals(Optional.empty(), assets.find(name), name);
        }
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(WEB)) {
            return files.filter(file -> file.toString().matches(".*\\.(js|html)"))
                    .toList();
        }
    }
}
