package io.lograft.torture.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the steps from a file in {@code torture/plans}. A line with {@code {release}} or {@code {suite}} stands for one step each. */
record Plan(Path root, Suites suites) {
    private static final Pattern LINE = Pattern.compile("(\\S+) +(\\S+) +(\\d+) +(.+)");
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|\\S+");

    /** Asked only if the plan has suites. */
    interface Suites {
        List<String> names() throws IOException, InterruptedException;
    }

    List<Step> steps(String name) throws IOException, InterruptedException {
        Path file = root.resolve("torture/plans/" + name + ".txt");
        List<String> releases = Files.readAllLines(root.resolve(".ci/releases"));
        List<Step> steps = new ArrayList<>();
        for (String text : Files.readAllLines(file)) {
            String line = text.replace("{newest}", releases.get(releases.size() - 1));
            if (line.contains("{release}")) {
                steps.addAll(forEach(line, "{release}", releases));
            } else if (line.contains("{suite}")) {
                steps.addAll(forEach(line, "{suite}", suites.names()));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                steps.add(parse(line, 1));
            }
        }
        return steps;
    }

    private static List<Step> forEach(String line, String placeholder, List<String> values) throws IOException {
        if (values.isEmpty()) {
            throw new IOException("the plan has a step for each " + placeholder + ", but there is none");
        }
        List<Step> steps = new ArrayList<>();
        for (String value : values) {
            steps.add(parse(line.replace(placeholder, value), values.size()));
        }
        return steps;
    }

    /** The steps of one line share its seconds equally. */
    private static Step parse(String line, int sharers) throws IOException {
        Matcher columns = LINE.matcher(line);
        if (!columns.matches()) {
            throw new IOException("the plan's line '" + line + "' needs a section, a name, seconds and a command");
        }
        List<String> command = WORD.matcher(columns.group(4))
                .results()
                .map(word -> Objects.requireNonNullElse(word.group(1), word.group()))
                .toList();
        return new Step(columns.group(1), columns.group(2), Long.parseLong(columns.group(3)) / sharers, command);
    }
}
