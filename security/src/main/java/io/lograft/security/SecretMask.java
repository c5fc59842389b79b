package io.lograft.security;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Hides the secrets of one configuration, in its values and in messages that may quote them. */
public final class SecretMask {
    public static final String MASK = "********";

    private static final String WORDS =
            "password|passwd|passphrase|pwd|secret|token|credential|jaas|authorization|user[._]info"
                    + "|(?:api|access|account|private|keystore|license|ssl)[._-]?key";
    private static final Pattern SECRET_KEY = Pattern.compile("(?i)" + WORDS + "|keyfile|[._]pass$");
    private static final List<Pattern> EMBEDDED = List.of(
            Pattern.compile("(://[^/:\\s]*:)([^/\\s]+)(?=@)"),
            Pattern.compile("(jdbc:oracle:\\w+:\\w+/)(\\S+)(?=@)"),
            Pattern.compile("(?i)(authorization\\W{1,4}(?:basic|bearer) )([^\\s,\"]+)"),
            Pattern.compile("(?i)((?:" + WORDS + ")s?(?:\\s*=|\"\\s*:)\\s*)(\"[^\"]*\"|'[^']*'|\\{[^}]*}|[^\\s&;]+)"));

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

    /** Masks credentials in URLs, connection strings and headers. */
    public static String maskEmbedded(String text) {
        String result = text;
        for (Pattern pattern : EMBEDDED) {
            result = pattern.matcher(result).replaceAll("$1" + MASK);
        }
        return result;
    }
}
