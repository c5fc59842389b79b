package io.lograft.sql.syntax;

import io.lograft.base.text.Values;
import io.lograft.sql.grammar.DialectParser.DurationContext;
import io.lograft.sql.grammar.DialectParser.ObjectNameContext;
import io.lograft.sql.grammar.DialectParser.PropertiesContext;
import io.lograft.sql.grammar.DialectParser.PropertyContext;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;

/** The values of names, literals and durations. */
public final class Words {
    private static final Duration DURATION_MAX = Duration.ofDays(999);

    private Words() {}

    /** An identifier or a literal, without its quotes. */
    public static String text(ParseTree node) {
        if (node instanceof ObjectNameContext name) {
            int length = name.getStop().getStopIndex() - name.getStart().getStartIndex() + 1;
            if (!name.NUMBER().isEmpty() && length > name.getText().length()) {
                throw new SqlError(name, "a name with a space needs backticks");
            }
            return name.children.stream().map(Words::text).collect(Collectors.joining());
        }
        return unquote(node.getText());
    }

    /** Whether nothing is between two unquoted tokens. */
    public static boolean touch(Token first, Token second) {
        return first.getStopIndex() + 1 == second.getStartIndex()
                && !"`\"'".contains(first.getText().substring(0, 1));
    }

    public static String unquote(String text) {
        String quote = text.substring(0, 1);
        return "'\"`".contains(quote) ? text.substring(1, text.length() - 1).replace(quote + quote, quote) : text;
    }

    public static String upper(ParseTree node) {
        return text(node).toUpperCase(Locale.ROOT);
    }

    public static long count(Token number) {
        try {
            return Long.parseLong(number.getText());
        } catch (NumberFormatException malformed) {
            throw new SqlError(number, "expected a whole number, got " + Values.shown(number.getText()));
        }
    }

    public static Duration duration(DurationContext node) {
        String unit = upper(node.WORD());
        Duration one = switch (unit.endsWith("S") ? unit : unit + "S") {
            case "MILLISECONDS" -> Duration.ofMillis(1);
            case "SECONDS" -> Duration.ofSeconds(1);
            case "MINUTES" -> Duration.ofMinutes(1);
            case "HOURS" -> Duration.ofHours(1);
            case "DAYS" -> Duration.ofDays(1);
            default ->
                throw new SqlError(
                        node.WORD().getSymbol(),
                        "unknown time unit " + unit + "; use MILLISECONDS, SECONDS, MINUTES, HOURS or DAYS");
        };
        long count = count(node.NUMBER().getSymbol());
        if (count > DURATION_MAX.dividedBy(one)) {
            throw new SqlError(node, count + " " + unit + " is too long; use at most 999 days");
        }
        return one.multipliedBy(count);
    }

    /** The entries of a WITH clause by their names as typed. */
    public static Map<String, PropertyContext> properties(PropertiesContext node) {
        Map<String, PropertyContext> properties = new LinkedHashMap<>();
        for (PropertyContext property : node.property()) {
            String name = text(property.getChild(0));
            if (properties.keySet().stream().anyMatch(name::equalsIgnoreCase)) {
                throw new SqlError(property, "the property " + Values.shown(name) + " is given twice; remove one");
            }
            properties.put(name, property);
        }
        return properties;
    }

    public static String value(PropertyContext property) {
        return text(property.getChild(2));
    }
}
