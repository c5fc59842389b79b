package io.lograft.features.links.copy;

import java.util.ArrayDeque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Estimates the size to which an RE2 pattern compiles, because compiling writes out every counted repetition. Pure. */
final class PatternSize {
    private static final long UNLIMITED = Integer.MAX_VALUE;

    /** A quoted text, an escape, a class of characters, a counted repetition, or any other character. */
    private static final Pattern TOKEN = Pattern.compile(
            "\\\\Q.*?(?:\\\\E|$)|\\\\[pPx]\\{[^}]*+}|\\\\.|\\[\\^?+]?+(?:\\[:[a-z^]*+:]|\\\\.|[^]])*+]|\\{(\\d{1,4})(?:,(\\d{0,4}))?}|.",
            Pattern.DOTALL);

    private PatternSize() {}

    /** The length of the pattern with its repetitions written out, up to {@link Integer#MAX_VALUE}. */
    static long of(String pattern) {
        ArrayDeque<Long> outer = new ArrayDeque<>();
        long total = 0;
        long last = 0;
        for (Matcher token = TOKEN.matcher(pattern); token.find() && total < UNLIMITED; ) {
            if (token.group(1) != null) {
                String upper = token.group(2);
                long count = Math.max(1, Long.parseLong(upper == null || upper.isEmpty() ? token.group(1) : upper));
                total += last * (count - 1);
                last *= count;
            } else if (token.group().equals("(")) {
                outer.push(total);
            } else if (token.group().equals(")") && !outer.isEmpty()) {
                last = total - outer.pop();
            } else {
                last = token.group().length();
                total += last;
            }
        }
        return Math.min(total, UNLIMITED);
    }
}
