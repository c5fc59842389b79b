package io.lograft.security;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Hides secrets: those of one configuration, in its values and in messages that may quote them, and those in whole files. */
public final class SecretMask {
    public static final String MASK = "********";

    private static final String REMOVED = "(removed)";
    private static final String WORDS =
            "password|passwd|passphrase|pwd|secret|token|credential|jaas|authorization|user[._]info"
                    + "|(?:api|access|account|private|keystore|license|server|ssl|stored|tls)[._-]?key";
    private static final String KEY_WORDS = WORDS + "|keyfile|(?:[._]pass|private)(?![\\w.-])";
    private static final Pattern SECRET_KEY = Pattern.compile("(?i)" + KEY_WORDS);

    /** Files for other people lose more. A connector's settings must stay usable, and a query may well name a column so. */
    private static final String FILE_WORDS = WORDS + "|private";

    /** In some formats a backslash escapes nothing, and the quote behind it ends the value. Another quoted secret shows that. */
    private static final String LAST_BACKSLASH =
            "\\\\(?=\"[\\s,;&]++[\\w.-]{0,64}?(?:" + FILE_WORDS + ")s?\\s*+[=:]\\s*+\")";

    // The second group of each pattern is the secret. Repeated groups are possessive, so that a long value needs no
    // stack.
    private static final String QUOTED = "\"(?:" + LAST_BACKSLASH + "|\\\\.|[^\"\\\\\\n])*+\"";

    /** An unquoted value takes in a secret that follows without a space, whose name the search would otherwise skip. */
    private static final String NEXT_SECRET =
            "(?:" + FILE_WORDS + ")s?[\"']?\\s*+[=:]\\s*+(?:" + QUOTED + "|'[^'\\n]*+'|\\{[^{}\\n]*+})?+";

    private static final String CONTINUED_LINE = "((?:.*\\\\\\r?\\n)*+.*)";
    private static final Pattern PRIVATE_KEY =
            Pattern.compile("(?s)(-----BEGIN [A-Z ]*PRIVATE KEY-----)(.*?(?:-----END [A-Z ]*-----|\\z))");
    private static final Pattern HEADER = Pattern.compile("(?i)(authorization\\W{1,16}(?:basic|bearer) )([^\\s,\"]+)");
    private static final Pattern URL = Pattern.compile("(://[^/:\\s]*+:)([^/\\s]+)(?=@)");

    /** Digits may also begin a password. They are a port if the next "@" is in a parameter or in another URL. */
    private static final String PORT = "\\d{2,5}(?=[/,;?])[^@\\s\"]{0,512}?(?:[?&;:,][\\w.$\\[\\]-]++=|://)";

    /** A password with a slash, up to the URL's last "@". A port, an IPv6 address or a placeholder does not begin one. */
    private static final Pattern URL_WITH_SLASH = Pattern.compile("(://[^/:\\s\"\\[{]*+:)(?!" + PORT
            + "|(?<=[,;][\\w+.-]{1,32}:)//|\\$\\{)([^\\s\"]{1,512}?)(?=@[^@\\s\"]*?(?:://|[\\s\"]|\\z))");

    private static final Pattern ORACLE_URL = Pattern.compile("(jdbc:oracle:\\w+:\\w+/)(\\S+)(?=@)");
    private static final List<Pattern> EMBEDDED = List.of(
            PRIVATE_KEY,
            URL_WITH_SLASH,
            URL,
            ORACLE_URL,
            HEADER,
            Pattern.compile("(?i)((?:" + WORDS + ")s?(?:\\s*=|\"\\s*:)\\s*)(" + QUOTED
                    + "|\"[^\"]*\"|'[^']*'|\\{[^}]*}|(?:" + NEXT_SECRET + "|[^\\s&;])++)"));

    /** Also takes "token: word", which would garble a connector's errors. */
    private static final List<Pattern> IN_LOGS = List.of(
            PRIVATE_KEY,
            URL_WITH_SLASH,
            URL,
            ORACLE_URL,
            HEADER,
            Pattern.compile("(?id)(jaas[._]config\\s*+[=:][ \\t]*+)" + CONTINUED_LINE),
            Pattern.compile("(?i)((?:" + FILE_WORDS + ")s?[\"']?\\s*+[=:]\\s*+)(" + QUOTED
                    + "|'[^'\\n]*+'|\\{[^{}\\n]*+}(?:" + NEXT_SECRET + "|\\S)*+|(?:" + NEXT_SECRET + "|\\S)++)"));

    /** Also takes any ".key", which in a connector's setting is mostly a record's key. */
    private static final Pattern PROPERTY = Pattern.compile("(?im)^([ \\t\\f#!]*+(?=[\\w.-]*?(?:" + KEY_WORDS
            + "|private|[._]key))[\\w.-]++[ \\t]*[=: \\t])(?d)" + CONTINUED_LINE);

    private final Map<String, String> masked = new TreeMap<>();
    private final List<String> secrets = new ArrayList<>();

    /**
     * Finds the secrets by key and by the form of the value.
     *
     * @param passwordKeys further keys that the plugin declares as passwords
     */
    public SecretMask(Map<String, String> config, Set<String> passwordKeys) {
        config.forEach((key, value) -> {
            boolean secret = !value.isBlank()
                    && (passwordKeys.contains(key) || SECRET_KEY.matcher(key).find());
            masked.put(key, secret ? MASK : maskEmbedded(value));
            if (secret) {
                secrets.add(value.strip());
            }
            EMBEDDED.stream()
                    .flatMap(pattern -> pattern.matcher(value).results())
                    .map(match -> match.group(2).replaceAll("^[\"'{]|[\"'}]$", ""))
                    .filter(found -> !found.isBlank())
                    .forEach(secrets::add);
        });
        secrets.sort(Comparator.comparingInt(String::length).reversed());
    }

    /** The configuration, sorted by key. */
    public Map<String, String> config() {
        return masked;
    }

    public String apply(String message) {
        return maskEmbedded(applyKnown(message));
    }

    /** Masks only this configuration's secrets. */
    public String applyKnown(String message) {
        String result = message;
        for (String secret : secrets) {
            // Masking "postgres" within "postgresql" would reveal it.
            result = result.replaceAll("(?<!\\p{Alnum})" + Pattern.quote(secret) + "(?!\\p{Alnum})", MASK);
        }
        return result;
    }

    /** Whether a setting holds a mask instead of its secret. A transform may well write stars. */
    public static boolean isMasked(String key, String value) {
        return value.contains(MASK) && !key.startsWith("transforms.");
    }

    /** Masks private keys, and credentials in URLs, connection strings and headers. */
    public static String maskEmbedded(String text) {
        return replace(text, EMBEDDED, MASK);
    }

    /** Masks the login of a single URL, however malformed. */
    public static String maskLogin(String url) {
        return url.replaceFirst("(?s)^(\\w+://)?.*@", "$1" + MASK + "@");
    }

    /** A properties file for other people to read, without any value that may be a secret. */
    public static String redactProperties(String text) {
        String withoutKeys = replace(text, List.of(PRIVATE_KEY), REMOVED);
        return redactLog(replace(withoutKeys, List.of(PROPERTY), " " + REMOVED));
    }

    /** A log for other people to read, without anything that looks like a secret. */
    public static String redactLog(String text) {
        return replace(text, IN_LOGS, REMOVED);
    }

    /** Each pattern sees the text with and without the earlier secrets, which may contain another's name, or seem to end its value. */
    private static String replace(String text, List<Pattern> patterns, String mask) {
        List<MatchResult> matches = new ArrayList<>();
        char[] hidden = text.toCharArray();
        for (Pattern pattern : patterns) {
            if (!matches.isEmpty()) {
                matches.forEach(match -> Arrays.fill(hidden, match.start(2), match.end(2), '*'));
                pattern.matcher(new String(hidden)).results().forEach(matches::add);
            }
            pattern.matcher(text).results().forEach(matches::add);
        }
        matches.sort(Comparator.comparingInt(match -> match.start(2)));
        StringBuilder result = new StringBuilder();
        int end = 0;
        for (MatchResult match : matches) {
            if (match.start(2) > end) {
                result.append(text, end, match.start(2)).append(mask);
            }
            end = Math.max(end, match.end(2));
        }
        return result.append(text, end, text.length()).toString();
    }
}
