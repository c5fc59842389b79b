package io.lograft.sql.function.library;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Functions of text. Positions count from 1. */
public final class Strings {
    private static final Compiled<Pattern> PATTERNS = new Compiled<>(Pattern::compile);
    private static final Pattern ESCAPES = Pattern.compile("(?:\\\\u\\p{XDigit}{4}){1,2}");
    private static final Pattern WORD = Pattern.compile("\\S+");

    private Strings() {}

    public static String chr(long codePoint) {
        return Character.toString(Math.toIntExact(codePoint));
    }

    public static @Nullable String chr(String escapes) {
        if (!ESCAPES.matcher(escapes).matches()) {
            return null;
        }
        return new String(HexFormat.of().parseHex(escapes.replace("\\u", "")), StandardCharsets.UTF_16BE);
    }

    public static String trim(String text) {
        return text.trim();
    }

    public static String initcap(String text) {
        return WORD.matcher(text.toLowerCase(Locale.ROOT))
                .replaceAll(word ->
                        Matcher.quoteReplacement(word.group().substring(0, 1).toUpperCase(Locale.ROOT)
                                + word.group().substring(1)));
    }

    @TakesNull
    public static int instr(@Nullable String text, @Nullable String part) {
        return instr(text, part, 1L, 1L);
    }

    @TakesNull
    public static int instr(@Nullable String text, @Nullable String part, @Nullable Long from) {
        return instr(text, part, from, 1L);
    }

    /** Counts code points, as SUBSTRING does. A negative start counts from the end, and searches backwards. */
    @TakesNull
    public static int instr(
            @Nullable String text, @Nullable String part, @Nullable Long from, @Nullable Long occurrence) {
        if (text == null || from == null || from == 0) {
            return 0;
        }
        int length = text.codePointCount(0, text.length());
        if (from > length + 1L || from < -length - 1L) {
            return 0;
        }
        long start = from > 0
                ? text.offsetByCodePoints(0, from.intValue() - 1) + 1L
                : text.offsetByCodePoints(text.length(), from.intValue() + 1) - text.length() - 1L;
        int position = utf16Instr(text, part, start, occurrence);
        return position == 0 ? 0 : text.codePointCount(0, position - 1) + 1;
    }

    @TakesNull
    public static int utf16Instr(@Nullable String text, @Nullable String part) {
        return utf16Instr(text, part, 1L, 1L);
    }

    @TakesNull
    public static int utf16Instr(@Nullable String text, @Nullable String part, @Nullable Long from) {
        return utf16Instr(text, part, from, 1L);
    }

    /** The INSTR of plans that 0.2.0 stored, whose positions count a character such as an emoji twice. */
    @TakesNull
    public static int utf16Instr(
            @Nullable String text, @Nullable String part, @Nullable Long from, @Nullable Long occurrence) {
        if (text == null || part == null || from == null || occurrence == null || from == 0 || occurrence < 1) {
            return 0;
        }
        int index = Math.toIntExact(from > 0 ? from - 2 : text.length() + from - part.length() + 2);
        for (long found = 0; found < occurrence; found++) {
            index = from > 0 ? text.indexOf(part, index + 1) : text.lastIndexOf(part, index - 1);
            if (index < 0 || found > text.length()) {
                return 0;
            }
        }
        return index + 1;
    }

    @TakesNull
    public static int field(@Nullable String wanted, @Nullable String... candidates) {
        return wanted == null ? 0 : Arrays.asList(candidates).indexOf(wanted) + 1;
    }

    @TakesNull
    public static @Nullable String elt(@Nullable Long position, @Nullable String... candidates) {
        return position == null || position < 1 || position > candidates.length
                ? null
                : candidates[position.intValue() - 1];
    }

    public static List<String> split(String text, String delimiter) {
        return delimiter.isEmpty() ? characters(text) : List.of(text.split(Pattern.quote(delimiter), -1));
    }

    public static List<String> regexpSplitToArray(String text, String pattern) {
        return pattern.isEmpty()
                ? characters(text)
                : List.of(PATTERNS.of(pattern).split(text, -1));
    }

    private static List<String> characters(String text) {
        return text.isEmpty()
                ? List.of("")
                : text.codePoints().mapToObj(Character::toString).toList();
    }

    public static @Nullable Map<String, String> splitToMap(String text, String entryDelimiter, String keyDelimiter) {
        if (entryDelimiter.isEmpty() || keyDelimiter.isEmpty()) {
            return null;
        }
        Map<String, String> map = new LinkedHashMap<>();
        for (String entry : split(text, entryDelimiter)) {
            List<String> parts = split(entry, keyDelimiter);
            if (parts.size() > 1) {
                map.put(parts.get(0), parts.get(1));
            }
        }
        return map;
    }
}
