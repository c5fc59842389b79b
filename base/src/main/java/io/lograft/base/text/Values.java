package io.lograft.base.text;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes what people write around a value: blanks, quotes and comments. Pure. */
public final class Values {
    private static final int SHOWN_MAX = 60;
    private static final String OPENING_QUOTES = "\"'“‘";
    private static final String CLOSING_QUOTES = "\"'”’";

    /** A {@code #} before a digit is part of the value, as in {@code rack #2}. */
    private static final Pattern COMMENT = Pattern.compile("\\h(#(?!\\d)|;\\h)");

    private Values() {}

    /** Strips white space, including the non-breaking and zero-width spaces of pasted text. */
    public static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isBlank(text.charAt(start))) {
            start++;
        }
        while (start < end && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    private static boolean isBlank(char character) {
        return Character.isWhitespace(character)
                || Character.isSpaceChar(character)
                || character == '\u200B'
                || character == '\uFEFF';
    }

    /** The value without surrounding blanks, surrounding quotes and a trailing comment. Quoted text is kept exactly. */
    public static String clean(String text) {
        String value = strip(text);
        int quote = value.isEmpty() ? -1 : OPENING_QUOTES.indexOf(value.charAt(0));
        int close = quote < 0 ? -1 : value.indexOf(CLOSING_QUOTES.charAt(quote), 1);
        Matcher comment = COMMENT.matcher(value);
        if (comment.find(Math.max(0, close))) {
            value = strip(value.substring(0, comment.start()));
        }
        return close > 0 && close == value.length() - 1 ? value.substring(1, close) : value;
    }

    /** A setting's name or a keyword: stripped and in lower case. */
    public static String keyword(String text) {
        return strip(text).toLowerCase(Locale.ROOT);
    }

    /** Parses true or false in any case; anything else is an {@link IllegalArgumentException}. */
    public static boolean bool(String text) {
        return switch (keyword(text)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("is neither true nor false");
        };
    }

    /** The text for a message: quoted, shortened, and without control characters. */
    public static String shown(String text) {
        String shortened = text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "...";
        return "'" + shortened.replaceAll("\\p{Cc}", "?") + "'";
    }
}
