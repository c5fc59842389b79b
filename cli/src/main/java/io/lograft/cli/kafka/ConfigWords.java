package io.lograft.cli.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Settings in one word: {@code k1=v1,k2=[v1,v2],k3=v3}. Brackets hold values that have commas. */
public final class ConfigWords {
    private ConfigWords() {}

    /** @throws IllegalArgumentException for a part without {@code =}, or a bracket that does not end */
    public static Map<String, String> parse(String text) {
        List<String> parts = new ArrayList<>();
        StringBuilder part = new StringBuilder();
        boolean inside = false;
        for (char next : text.toCharArray()) {
            if (next == (inside ? ']' : '[')) {
                inside = !inside;
            } else if (next == ',' && !inside) {
                parts.add(part.toString().strip());
                part.setLength(0);
            } else {
                part.append(next);
            }
        }
        if (inside) {
            throw new IllegalArgumentException(
                    "'" + text.replaceFirst("(?is)(password=).*", "$1...") + "' has a [ without its ]");
        }
        parts.add(part.toString().strip());
        parts.removeIf(String::isEmpty);
        if (text.contains("password=") && parts.stream().anyMatch(word -> word.indexOf('=') < 1)) {
            throw new IllegalArgumentException("a password contains a comma; write SCRAM-SHA-512=[password=...]");
        }
        return ClientProperties.pairs(parts);
    }
}
