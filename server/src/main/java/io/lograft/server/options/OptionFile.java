package io.lograft.server.options;

import com.google.common.base.CharMatcher;
import io.lograft.base.real.TextFiles;
import io.lograft.base.text.Line;
import io.lograft.base.text.Property;
import io.lograft.base.text.Values;
import io.lograft.features.api.option.OptionTypes;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads a node's file of {@code name=value} lines. There are no escapes, so only a value that cannot be a Windows path is continued. */
final class OptionFile {
    /** As for Kafka, quotes and {@code #} are part of these values. */
    private static final Pattern SECRET =
            Pattern.compile("(listener\\.name\\..+\\.)?(ssl\\.\\w+\\.password|sasl\\.jaas\\.config)");

    /** Kafka's documentation shows one rule a line without backslashes, but a broker reads only the first line. */
    private static final Pattern MAPPING_RULE = Pattern.compile(",?\\h*(RULE:.*|DEFAULT\\h*(,.*)?)");

    private final Path file;
    private final List<String> problems;
    private final Map<String, OptionSource> found = new LinkedHashMap<>();

    OptionFile(Path file, List<String> problems) {
        this.file = file;
        this.problems = problems;
    }

    /** What the file sets, by name; mistakes go to the list given at construction. */
    Map<String, OptionSource> read() {
        try {
            Deque<Line> lines = new ArrayDeque<>();
            TextFiles.readConfig(file).lines().forEach(lines::add);
            while (!lines.isEmpty()) {
                line(joined(lines.remove(), lines));
            }
        } catch (NoSuchFileException absent) {
            problems.add(file + ": no such file; check the path given to --config");
        } catch (FileSystemException unreadable) {
            problems.add(file + ": cannot be read (" + unreadable + "); check the path and its permissions");
        } catch (IOException notText) {
            problems.add(notText.getMessage());
        }
        if (found.isEmpty() && problems.isEmpty()) {
            problems.add(file + ": sets no option, so the file may be half-written; set node.id at least, or start"
                    + " without --config");
        }
        return found;
    }

    /** The line with those that continue it, which are taken from {@code rest}. */
    private static Line joined(Line first, Deque<Line> rest) {
        String key = first.isBlankOrComment()
                ? ""
                : Property.parse(first).map(Property::key).orElse("");
        StringBuilder text = new StringBuilder();
        String part = Values.strip(first.text());
        while (!key.isEmpty() && !rest.isEmpty()) {
            int backslashes =
                    part.length() - CharMatcher.is('\\').trimTrailingFrom(part).length();
            if (backslashes % 2 == 0 || !(KafkaNames.mayContinue(key) || part.matches(".*,\\h*\\\\"))) {
                break;
            }
            text.append(part, 0, part.length() - 1);
            part = Values.strip(rest.remove().text());
        }
        return text.isEmpty() ? first : new Line(first.file(), first.number(), text + part);
    }

    private void line(Line line) {
        if (line.isBlankOrComment()) {
            return;
        }
        String where = line.where();
        if (MAPPING_RULE.matcher(Values.strip(line.text())).matches()) {
            problems.add(where + ": " + Values.shown(line.text())
                    + " is not part of ssl.principal.mapping.rules, and Kafka would ignore it; to apply it, end the"
                    + " previous line with a comma and a backslash, or else remove it");
            return;
        }
        Property property = Property.parse(line).orElse(null);
        if (property == null) {
            problems.add(where + ": " + Values.shown(line.text())
                    + " is not name=value; complete it or comment it out with #");
            return;
        }
        if (line.text().strip().chars().anyMatch(c -> c < ' ' && c != '\t')) {
            problems.add(where + ": holds a control character, so the file is damaged; rewrite the line");
            return;
        }
        String value = SECRET.matcher(property.key()).matches()
                        || (property.key().matches("(meta)?data\\.dirs?") && isInUse(property.literal()))
                ? property.literal()
                : property.value();
        OptionSource before = found.put(property.key(), new OptionSource(value, OptionSource.Place.FILE, where));
        if (before != null) {
            problems.add(
                    where + ": " + property.key() + " is set a second time, first at " + before.where() + "; keep one");
        }
    }

    /** A directory with quotes or a {@code #} in its name may hold the node's data, which must not be left behind. */
    private static boolean isInUse(String literal) {
        return OptionTypes.isDirectory(literal)
                || Arrays.stream(literal.split(","))
                        .map(String::strip)
                        .anyMatch(part -> !part.equals(Values.clean(part)) && OptionTypes.isDirectory(part));
    }
}
