package io.lograft.sql.syntax;

import io.lograft.base.text.Values;
import io.lograft.sql.grammar.DialectLexer;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.Token;

/** Substitutes {@code ${name}}. Within quotes a value is text. Elsewhere it must be one name or literal, so that it cannot add a clause. */
public final class Variables {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(\\w+)}");
    private static final Pattern PART = Pattern.compile("-?[\\p{L}\\p{N}_.]+|'(?:[^']++|'')*+'|`[^`]+`");
    private static final int LENGTH_MAX = 1 << 20;

    private Variables() {}

    /** The statement with the values; empty if it uses none. A quoted reference to an unknown name stays, because connectors have their own. */
    public static Optional<Statement> substitute(Statement statement, Map<String, String> values) {
        String text = statement.text();
        if (!text.contains("${")) {
            return Optional.empty();
        }
        StringBuilder result = new StringBuilder();
        Matcher reference = REFERENCE.matcher(text);
        Iterator<Token> tokens = statement.tokens().iterator();
        Token token = tokens.next();
        int index = 0;
        int position = statement.position();
        while (reference.find()) {
            position += text.codePointCount(index, reference.start());
            index = reference.start();
            while (token.getStopIndex() < position) {
                token = tokens.next();
            }
            boolean inComment = token.getStartIndex() > position;
            reference.appendReplacement(
                    result, Matcher.quoteReplacement(inComment ? reference.group() : value(reference, token, values)));
            if (result.length() > LENGTH_MAX) {
                throw new SqlError(token, "with its variables the statement is larger than 1 MiB; shorten them");
            }
        }
        String substituted = reference.appendTail(result).toString();
        Script script = new Script(substituted);
        return substituted.equals(text) || !script.hasNext() ? Optional.empty() : Optional.of(script.next());
    }

    private static String value(MatchResult reference, Token token, Map<String, String> values) {
        String value = values.get(reference.group(1).toLowerCase(Locale.ROOT));
        if (token.getType() == DialectLexer.STRING || token.getType() == DialectLexer.QUOTED) {
            String quote = token.getText().substring(0, 1);
            return value == null ? reference.group() : value.replace(quote, quote + quote);
        }
        if (value == null) {
            throw new SqlError(
                    token,
                    "the variable " + reference.group(1) + " is not defined; use DEFINE " + reference.group(1)
                            + " = '...'");
        }
        if (!PART.matcher(value).matches()) {
            throw new SqlError(
                    token,
                    "the variable " + reference.group(1) + " is " + Values.shown(value)
                            + ", which is not one name or literal; put it in quotes");
        }
        // A blank keeps a minus before it from starting a comment.
        return value.startsWith("-") ? " " + value : value;
    }
}
