package io.lograft.base.text;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A name and a value that a user wrote.
 *
 * @param name stripped
 * @param literal the value as written, for settings in which blanks, quotes and {@code #} are data
 * @param where the file and line, or the flag
 */
public record Property(String name, String literal, String where) {
    private static final Pattern SEPARATOR = Pattern.compile("[=:]");

    /** The name in lower case. */
    public String key() {
        return Values.keyword(name);
    }

    /** The value without blanks, quotes and comment. */
    public String value() {
        return Values.clean(literal);
    }

    /** Parses {@code name=value} or {@code name: value} without escapes, so Windows paths need none. */
    public static Optional<Property> parse(Line line) {
        String text = Values.strip(line.text());
        Matcher separator = SEPARATOR.matcher(text);
        if (!separator.find() || separator.start() == 0) {
            return Optional.empty();
        }
        return Optional.of(new Property(
                Values.strip(text.substring(0, separator.start())),
                Values.strip(text.substring(separator.end())),
                line.where()));
    }

    /** Parses a Java properties file as Kafka's tools do, with escapes and continued lines. */
    public static List<Property> parseJavaProperties(TextFile file) throws IOException {
        List<Property> properties = new ArrayList<>();
        Iterator<Line> lines = file.lines().iterator();
        while (lines.hasNext()) {
            Line first = lines.next();
            if (first.isBlankOrComment()) {
                continue;
            }
            StringBuilder entry = new StringBuilder(first.text());
            while (isContinued(entry) && lines.hasNext()) {
                entry.append('\n').append(lines.next().text());
            }
            Properties parsed = new Properties();
            try {
                parsed.load(new StringReader(entry.toString()));
            } catch (IllegalArgumentException malformed) {
                throw first.error("\\u must be followed by four hexadecimal digits; write \\\\ for a backslash");
            }
            parsed.forEach((name, value) ->
                    properties.add(new Property(Values.strip(name.toString()), value.toString(), first.where())));
        }
        return properties;
    }

    private static boolean isContinued(CharSequence entry) {
        int end = entry.length();
        while (end > 0 && entry.charAt(end - 1) == '\\') {
            end--;
        }
        return (entry.length() - end) % 2 == 1;
    }
}
