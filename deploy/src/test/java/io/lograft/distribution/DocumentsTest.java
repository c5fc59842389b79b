package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lograft.base.ErrorCode;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ProducerConfig;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URI;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What the documents name exists: pages, headings, files, commands, options, error codes, tests. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DocumentsTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path DOCS = ROOT.resolve("docs");
    private static final Path SCENARIOS = ROOT.resolve("torture/src/main/java/io/lograft/torture/scenario");
    private static final Set<String> BUILT = Set.of("target", "node_modules", ".git");

    /** Tables of options and settings; tests of theirs hold them in step with the code. */
    private static final List<String> SETTINGS = List.of("reference/options.md", "reference/settings.md");

    /** Pages about Kafka name Kafka's settings as well. */
    private static final Set<String> ABOUT_KAFKA = Set.of(
            "coming-from-kafka.md",
            "comparison.md",
            "connect",
            "reference/kafka-compatibility.md",
            "operations/security.md",
            "sql");

    private static final Pattern SETTING = Pattern.compile("[a-z]+(\\.[a-z]+)+(=.*)?");
    private static final Pattern FILE = Pattern.compile(".*\\.(properties|bat|sh|reserve|md|json|ya?ml|log|org|pem)");
    private static final Pattern CODE = Pattern.compile("[A-Z]+(_[A-Z]+)+");
    private static final Pattern ENVIRONMENT = Pattern.compile("(LOGRAFT|JAVA|SASL)_.*");
    private static final Pattern TORTURE = Pattern.compile("torture/run [^-].*");
    private static final Pattern TEST = Pattern.compile("[A-Z][a-z][A-Za-z]*(Test|IT)");

    private final List<MarkdownPage> pages = new ArrayList<>();
    private final Set<String> classes = new HashSet<>();

    @BeforeAll
    void read() throws IOException {
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                boolean built = BUILT.contains(directory.getFileName().toString());
                return built ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                String name = file.getFileName().toString();
                if (name.endsWith(".md")) {
                    pages.add(MarkdownPage.read(file));
                } else if (name.endsWith(".java")) {
                    classes.add(name.substring(0, name.length() - ".java".length()));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        assertFalse(pages.isEmpty());
    }

    @Test
    void everyLinkLeadsSomewhere() throws IOException {
        Set<String> dead = new TreeSet<>();
        for (MarkdownPage page : pages) {
            for (String link : page.links()) {
                if (!URI.create(link).isAbsolute() && !leadsSomewhere(page, link)) {
                    dead.add(ROOT.relativize(page.file()) + ": " + link);
                }
            }
        }
        assertEquals(Set.of(), dead);
    }

    private static boolean leadsSomewhere(MarkdownPage page, String link) throws IOException {
        int hash = link.indexOf('#');
        String path = hash < 0 ? link : link.substring(0, hash);
        Path target = path.isEmpty() ? page.file() : page.file().resolveSibling(path);
        return Files.exists(target)
                && (hash < 0 || MarkdownPage.read(target).anchors().contains(link.substring(hash + 1)));
    }

    @Test
    void everyPageIsInTheIndex() throws IOException {
        Path index = DOCS.resolve("README.md");
        Set<Path> linked = MarkdownPage.read(index).links().stream()
                .map(link -> DOCS.resolve(link.replaceFirst("#.*", "")).normalize())
                .collect(Collectors.toSet());
        Set<Path> missing = pages.stream()
                .map(MarkdownPage::file)
                // Runbooks have an index of their own.
                .filter(file -> file.startsWith(DOCS) && !file.startsWith(DOCS.resolve("runbooks")))
                .filter(file -> !file.equals(index) && !linked.contains(file))
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(Set.of(), missing);
    }

    @Test
    void everyErrorCodeThatIsNamedExists() {
        Set<String> known =
                Arrays.stream(ErrorCode.values()).map(ErrorCode::name).collect(Collectors.toSet());
        assertEquals(
                Set.of(),
                named(
                                CODE,
                                Set.of(
                                        "reference/cli.md",
                                        "reference/errors.md",
                                        "reference/proto.md",
                                        "reference/settings.md",
                                        "sql"))
                        .stream()
                        .filter(name -> !ENVIRONMENT.matcher(name).matches() && !known.contains(name))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    @Test
    void everySettingThatIsNamedExists() throws IOException, IllegalAccessException {
        Set<String> known = new HashSet<>();
        for (String table : SETTINGS) {
            known.addAll(MarkdownPage.read(DOCS.resolve(table)).code());
        }
        for (Class<?> config : List.of(ProducerConfig.class, ConsumerConfig.class)) {
            for (Field field : config.getFields()) {
                known.add(field.get(null).toString());
            }
        }
        Set<String> unknown = named(SETTING, ABOUT_KAFKA).stream()
                // Metrics have a test of their own.
                .filter(name -> !FILE.matcher(name).matches() && !name.startsWith("lograft."))
                // These are Java packages, which JavaApiTest checks.
                .filter(name -> !name.startsWith("io.lograft."))
                .map(name -> name.replaceFirst("=.*", ""))
                .filter(name -> !known.contains(name) && !name.startsWith("header."))
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(Set.of(), unknown);
    }

    @Test
    void everyTestThatIsNamedExists() {
        Set<String> named = named(TEST, Set.of());
        named.removeAll(classes);
        assertEquals(Set.of(), named);
    }

    @Test
    void everyTortureThatIsNamedExists() throws IOException {
        StringBuilder scenarios = new StringBuilder();
        try (Stream<Path> sources = Files.walk(SCENARIOS).filter(Files::isRegularFile)) {
            for (Path source : sources.toList()) {
                scenarios.append(Files.readString(source));
            }
        }
        Set<String> unknown = named(TORTURE, Set.of()).stream()
                .map(command -> command.split(" ")[1])
                .filter(name -> name.matches("[a-z-]+") && scenarios.indexOf('"' + name + '"') < 0)
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(Set.of(), unknown);
    }

    @Test
    void everyCommandThatIsShownExists() throws IOException {
        CommandReference commands = new CommandReference(DOCS.resolve("reference/cli.md"));
        Set<String> wrong = new TreeSet<>();
        for (MarkdownPage page : pages) {
            List<String> code = new ArrayList<>(page.code());
            code.addAll(page.blocks("sh"));
            code.addAll(page.blocks("text"));
            for (String text : code) {
                commands.problems(text).forEach(problem -> wrong.add(ROOT.relativize(page.file()) + ": " + problem));
            }
        }
        assertEquals(Set.of(), wrong);
    }

    /** The pieces of code in docs/ that match as a whole, but for these pages or folders. */
    private Set<String> named(Pattern pattern, Set<String> without) {
        return pages.stream()
                .filter(page -> page.file().startsWith(DOCS)
                        && without.stream().map(DOCS::resolve).noneMatch(page.file()::startsWith))
                .flatMap(page -> page.code().stream())
                .filter(code -> pattern.matcher(code).matches())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
