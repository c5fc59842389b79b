package io.lograft.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.reflect.ClassPath;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Checks the API that {@code docs/reference/java-api.md} declares. It is in this module because only this one sees all of that API. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class JavaApiTest {
    private static final Path ROOT = Path.of("..");
    private static final String TYPE_NAME = "\\b(io\\.lograft(?:\\.[a-z]\\w*)+\\.(?:[A-Z]\\w*|\\*))";

    private List<String> declared;
    private List<String> internalMembers;
    private List<ClassPath.ClassInfo> productTypes;

    /** The API's types, and their public and protected members, each with its declaration. */
    private final Map<String, String> signatures = new HashMap<>();

    @BeforeAll
    void readTheApi() throws IOException {
        String page = Files.readString(ROOT.resolve("docs/reference/java-api.md"));
        declared = matches("(?m)^\\| `(io\\.lograft\\.[^`]*)`", page);
        internalMembers = matches("(?m)^- `(io\\.lograft\\.[^`]*)`", page);
        productTypes = ClassPath.from(getClass().getClassLoader()).getTopLevelClassesRecursive("io.lograft").stream()
                .filter(type -> !type.url().toString().matches(".*(/test-classes/|-tests\\.jar).*"))
                .toList();
        productTypes.stream().filter(type -> isDeclared(type.getName())).forEach(type -> addSignatures(type.load()));
    }

    @Test
    void everythingThatThePageNamesExists() {
        Set<String> missing = new TreeSet<>(declared);
        missing.addAll(internalMembers);
        missing.removeAll(signatures.keySet());
        productTypes.forEach(type -> missing.remove(type.getPackageName()));

        assertFalse(declared.isEmpty());
        assertEquals(Set.of(), missing);
    }

    @Test
    void theApiExposesNoInternalType() {
        Set<String> leaks = new TreeSet<>();
        signatures.forEach((member, signature) -> {
            if (!internalMembers.contains(member)) {
                undeclaredNames(signature).forEach(type -> leaks.add(member + " exposes " + type));
            }
        });

        assertEquals(Set.of(), leaks, "declare the type or the internal member in docs/reference/java-api.md");
    }

    @Test
    void theExamplesImportOnlyTheApi() throws IOException {
        for (Path example : files("examples", ".java")) {
            assertEquals(List.of(), undeclaredNames(Files.readString(example)), example.toString());
        }
    }

    @Test
    void theManualsCodeNamesOnlyTheApi() throws IOException {
        // Most code in the manual has no imports, so simple names count too.
        Set<String> internal = new TreeSet<>();
        productTypes.forEach(type -> internal.add(type.getSimpleName()));
        productTypes.stream()
                .filter(type -> isDeclared(type.getName()))
                .forEach(type -> internal.remove(type.getSimpleName()));
        List<Path> pages = new ArrayList<>(files("docs", ".md"));
        pages.removeIf(page -> page.startsWith(ROOT.resolve("docs/design")));
        pages.addAll(files("examples", ".md"));
        Stream.of("README.md", "client/README.md", "junit/README.md").forEach(page -> pages.add(ROOT.resolve(page)));

        for (Path page : pages) {
            for (String code : matches("(?s)```java\\R(.*?)```", Files.readString(page))) {
                List<String> names = new ArrayList<>(matches("(?<![\\w.])([A-Z]\\w+)", withoutText(code)));
                names.retainAll(internal);
                names.removeAll(matches("import [\\w.]+\\.(\\w+);", code));
                names.addAll(undeclaredNames(code));
                assertEquals(List.of(), names, page.toString());
            }
        }
    }

    private void addSignatures(Class<?> type) {
        if (!isVisible(type.getModifiers())) {
            return;
        }
        signatures.put(
                type.getName(),
                type.toGenericString() + " " + type.getGenericSuperclass() + " "
                        + List.of(type.getGenericInterfaces()));
        Stream.of(type.getDeclaredFields())
                .filter(field -> isVisible(field.getModifiers()))
                .forEach(field -> signatures.put(type.getName() + "#" + field.getName(), field.toGenericString()));
        Stream.<Executable>concat(Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
                .filter(member -> isVisible(member.getModifiers()) && !member.isSynthetic())
                .forEach(member -> signatures.put(nameOf(member), member.toGenericString()));
        Stream.of(type.getDeclaredClasses()).forEach(this::addSignatures);
    }

    /** Returns the name in the form that the page and japicmp use. */
    private static String nameOf(Executable member) {
        Class<?> owner = member.getDeclaringClass();
        return owner.getName() + "#" + (member instanceof Constructor<?> ? owner.getSimpleName() : member.getName())
                + Stream.of(member.getParameterTypes())
                        .map(Class::getTypeName)
                        .collect(Collectors.joining(",", "(", ")"));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private boolean isDeclared(String type) {
        return declared.contains(type) || declared.contains(type.substring(0, type.lastIndexOf('.')));
    }

    private List<String> undeclaredNames(String code) {
        return matches(TYPE_NAME, code).stream()
                .filter(type -> !isDeclared(type))
                .toList();
    }

    /** Removes string literals and line comments. */
    private static String withoutText(String code) {
        return code.replaceAll("\"[^\"]*\"|//.*", "");
    }

    private static List<String> matches(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static List<Path> files(String directory, String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(ROOT.resolve(directory))) {
            List<Path> found = all.filter(file -> file.toString().endsWith(suffix))
                    .filter(file -> !file.toString().contains("node_modules"))
                    .toList();
            assertFalse(found.isEmpty(), directory + " has no " + suffix + " files");
            return found;
        }
    }
}
