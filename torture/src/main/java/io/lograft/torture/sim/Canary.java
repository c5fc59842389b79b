package io.lograft.torture.sim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fault that is planted into the source of a node, to see whether the simulation notices. One file each in {@code
 * torture/canaries}: what it is, its directed test if it has one, then {@code in}, {@code replace}, {@code by}, {@code end}, as often as need be. A place that
 * is not there, or more than once, is an error: the source has changed, and the canary must follow.
 *
 * @param name as {@code --canary} takes it
 * @param description one sentence
 * @param test the class, or {@code CLASS#method}, that fails with it; empty if the simulation must find it
 * @param edits what is changed where
 */
public record Canary(String name, String description, Optional<String> test, List<Edit> edits) {
    private static final String SUFFIX = ".canary";
    private static final String FOUND_BY = "found by ";
    private static final Pattern TEST = Pattern.compile("found by test ([\\w.]+(#\\w+)?)");

    /**
     * One place.
     *
     * @param file path of a source file, from the root of the source tree
     * @param replaced what is there, whatever its spaces and line breaks
     * @param by what comes instead
     */
    public record Edit(String file, String replaced, String by) {
        String applyTo(String source) {
            Matcher place = Pattern.compile(Arrays.stream(replaced.strip().split("\\s+"))
                            .map(Pattern::quote)
                            .collect(Collectors.joining("\\s+")))
                    .matcher(source);
            if (!place.find()) {
                throw new IllegalStateException(file + " has changed, this is not in it any more:\n" + replaced);
            }
            int start = place.start();
            int end = place.end();
            if (place.find()) {
                throw new IllegalStateException(
                        file + " has this more than once, name more of the place:\n" + replaced);
            }
            return source.substring(0, start) + by.strip() + source.substring(end);
        }
    }

    /** All there are, by name. */
    public static List<Canary> all(Path root) throws IOException {
        try (Stream<Path> files = Files.list(root.resolve("torture/canaries"))) {
            List<Canary> all = new ArrayList<>();
            for (Path file : files.sorted().toList()) {
                if (file.toString().endsWith(SUFFIX)) {
                    all.add(read(file));
                }
            }
            return all;
        }
    }

    private static Canary read(Path file) throws IOException {
        String fileName = file.getFileName().toString();
        String name = fileName.substring(0, fileName.length() - SUFFIX.length());
        return parse(name, Files.readString(file));
    }

    /** Reads the form described above. */
    static Canary parse(String name, String text) {
        List<Edit> edits = new ArrayList<>();
        StringBuilder description = new StringBuilder();
        StringBuilder part = description;
        StringBuilder replaced = new StringBuilder();
        StringBuilder by = new StringBuilder();
        String file = null;
        Optional<String> test = Optional.empty();
        for (String line : text.split("\n")) {
            if (line.startsWith(FOUND_BY)) {
                test = Optional.of(testIn(name, line));
            } else if (line.startsWith("in ")) {
                file = line.substring("in ".length()).strip();
            } else if (line.equals("replace")) {
                part = replaced;
            } else if (line.equals("by")) {
                part = by;
            } else if (line.equals("end")) {
                edits.add(new Edit(file, replaced.toString(), by.toString()));
                replaced.setLength(0);
                by.setLength(0);
            } else {
                part.append(line).append('\n');
            }
        }
        if (edits.isEmpty() || replaced.length() > 0 || edits.stream().anyMatch(edit -> edit.file() == null)) {
            throw new IllegalArgumentException(
                    "canary " + name + " must have 'in FILE', 'replace', 'by' and 'end', each on a line of its own");
        }
        return new Canary(name, description.toString().strip().replaceAll("\\s+", " "), test, List.copyOf(edits));
    }

    private static String testIn(String name, String line) {
        Matcher test = TEST.matcher(line.strip());
        if (!test.matches()) {
            throw new IllegalArgumentException(
                    "canary " + name + " has the line '" + line + "'; write 'found by test CLASS', or remove it");
        }
        return test.group(1);
    }
}
