package io.lograft.base.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Splits and quotes CSV fields (RFC 4180) that do not span lines. Pure. */
public final class Csv {
    private static final String DELIMITERS = ",;\t|";
    private static final Pattern PLAIN = Pattern.compile("[\\w.-]+");
    private static final Pattern FORMULA = Pattern.compile("[' ]*[=+@-]");

    private Csv() {}

    /** The most frequent of comma, semicolon, tab and bar outside quotes. */
    public static char delimiter(String line) {
        String unquoted = line.replaceAll("\"[^\"]*\"", "");
        return (char) DELIMITERS
                .chars()
                .boxed()
                .max(Comparator.comparingLong(
                        candidate -> unquoted.chars().filter(candidate::equals).count()))
                .orElseThrow()
                .intValue();
    }

    /** The line's fields, without their quotes and the blanks outside these. */
    public static List<String> fields(Line line, char delimiter) throws IOException {
        List<String> fields = new ArrayList<>();
        String text = line.text() + delimiter;
        boolean quoted = false;
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            quoted ^= text.charAt(i) == '"';
            if (text.charAt(i) == delimiter && !quoted) {
                fields.add(unquote(Values.strip(text.substring(start, i))));
                start = i + 1;
            }
        }
        if (quoted) {
            throw line.error("a quote is not closed; close it, and write \"\" for a quote within a field");
        }
        return fields;
    }

    private static String unquote(String field) {
        String text = field.startsWith("\"") && field.endsWith("\"")
                ? field.substring(1, field.length() - 1).replace("\"\"", "\"")
                : field;
        return text.startsWith("'") && FORMULA.matcher(text).lookingAt() ? text.substring(1) : text;
    }

    /** A field that {@link #fields} reads back. Text that a spreadsheet would evaluate gets a leading apostrophe. */
    public static String quote(String text) {
        String safe = FORMULA.matcher(text).lookingAt() ? "'" + text : text;
        return PLAIN.matcher(safe).matches() ? safe : '"' + safe.replace("\"", "\"\"") + '"';
    }
}
