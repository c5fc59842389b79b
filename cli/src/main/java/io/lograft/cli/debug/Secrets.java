package io.lograft.cli.debug;

import com.google.re2j.Pattern;
import java.util.List;

/** Takes values out of options that must not be sent to anybody. */
final class Secrets {
    /** Up to its last line: a backslash at a line's end continues a value. */
    private static final Pattern OPTION = Pattern.compile(
            "(?im)^([\\s#!]*[\\w.-]*(?:password|passphrase|secret|token|credential|jaas|private|[._]key|user\\.info)[\\w.-]*\\s*[=: \\t])"
                    + "(?:.*\\\\\\r?\\n)*.*$");

    private static final Pattern PRIVATE_KEY =
            Pattern.compile("(?s)(-----BEGIN [A-Z ]*PRIVATE KEY-----).*?(?:-----END [A-Z ]*-----|\\z)");

    /** In each, what follows the first group is the secret. */
    private static final List<Pattern> WITHIN_TEXT = List.of(
            PRIVATE_KEY,
            Pattern.compile(
                    "(?i)((?:password|passphrase|secret|token|credentials?|(?:stored|server)_?key)[\"']?\\s*[=:]\\s*)"
                            + "(?:\"(?:\\\\.|[^\"\\\\\\n])*\"|'[^'\\n]*'|\\S+)"),
            Pattern.compile("(?i)(authorization[\"']?\\s*[=:]\\s*[\"']?(?:basic|bearer) )\\S+"),
            Pattern.compile("(?i)(jaas[._]config\\s*[=:][ \\t]*)(?:.*\\\\\\r?\\n)*.*"),
            Pattern.compile("(://[^\\s/:@]+:)[^\\s/]+@"));

    private Secrets() {}

    /** The same lines; those that may hold a secret say so instead. */
    static String removed(String options) {
        String withoutKeys = PRIVATE_KEY.matcher(options).replaceAll("$1(removed)");
        return removedFromLog(OPTION.matcher(withoutKeys).replaceAll("$1 (removed)"));
    }

    /** The same text without what looks like a secret's value. */
    static String removedFromLog(String text) {
        String rest = text;
        for (Pattern secret : WITHIN_TEXT) {
            rest = secret.matcher(rest).replaceAll("$1(removed)");
        }
        return rest;
    }

    /** Whether this is a key store, a metadata snapshot or the like, whose secrets cannot be found. A crash leaves NULs in logs. */
    static boolean isBinary(String text) {
        return text.chars().filter(next -> next > 0 && next < '\t').count() * 500 > text.length();
    }
}
