package io.lograft.schema.json;

import com.google.re2j.PatternSyntaxException;
import io.lograft.base.text.Values;
import io.lograft.schema.model.RecordMismatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A schema's regular expression, matched in linear time. One that cannot be matched so refuses the values that reach it. */
final class SafePattern {
    private static final long SIZE_MAX = 20_000;
    private static final long WORK_MAX = 200_000_000;
    private static final Pattern TOKEN =
            Pattern.compile("(?s)\\\\.|\\[(?:\\\\.|[^\\]\\\\])*+]|\\{(?:\\d{1,9},)?(\\d{1,9}),?}|.");

    private final String regex;
    private final long size;
    private final com.google.re2j.@Nullable Pattern compiled;

    SafePattern(String regex) {
        this.regex = regex;
        this.size = size(regex);
        this.compiled = size > SIZE_MAX ? null : compile(regex);
    }

    private static com.google.re2j.@Nullable Pattern compile(String regex) {
        try {
            return com.google.re2j.Pattern.compile(regex.replaceAll("(?<!\\\\)\\\\u(\\p{XDigit}{4})", "\\\\x{$1}"));
        } catch (PatternSyntaxException unsupported) {
            return null;
        }
    }

    /** The length with all counted repetitions written out, as the engine stores them. */
    private static long size(String regex) {
        Deque<Long> outer = new ArrayDeque<>();
        long total = 0;
        long last = 0;
        for (Matcher token = TOKEN.matcher(regex); total <= SIZE_MAX && token.find(); ) {
            if (token.group(1) != null) {
                total += last * Long.parseLong(token.group(1));
                last *= 1 + Long.parseLong(token.group(1));
            } else if (token.group().equals("(")) {
                outer.push(total);
            } else {
                last = ++total - (token.group().equals(")") && !outer.isEmpty() ? outer.pop() : total - 1);
            }
        }
        return total;
    }

    boolean find(String value) {
        if (compiled == null || size * value.length() > WORK_MAX) {
            throw new RecordMismatch(
                    "the pattern " + Values.shown(regex)
                            + " cannot be checked; write it in RE2's syntax, without lookaround, backreferences and large repetitions");
        }
        return compiled.matcher(value).find();
    }
}
