package io.lograft.schema.protobuf;

import com.google.protobuf.ByteString;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.schema.model.Limits;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The tokens of a .proto file, as protoc reads them. Methods throw {@link LograftException}, which names the line. */
final class ProtoTokens {
    enum Kind {
        NAME,
        INTEGER,
        FRACTION,
        STRING,
        SYMBOL,
        END
    }

    private static final Pattern NUMBER = Pattern.compile(
            "(0[xX]\\p{XDigit}++|0[0-7]*+|[1-9]\\d*+)(?![\\w.])|(?!0\\d)(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][+-]?\\d++)?(?![\\w.])");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:([0-7]{1,3})|[xX](\\p{XDigit}{1,2})"
            + "|u([dD][89abAB]\\p{XDigit}{2})\\\\u([dD][c-fC-F]\\p{XDigit}{2})"
            + "|u(\\p{XDigit}{4})|U(000\\p{XDigit}{5}|0010\\p{XDigit}{4})|([abtnvfr])|([\\\\?'\"]))");
    private static final int INTEGER_CHARS_MAX = 400;

    private final String text;
    private final Matcher number;
    private final Matcher escape;
    private Kind kind = Kind.END;
    private int start;
    private int end;

    ProtoTokens(String text) {
        this.text = text;
        this.number = NUMBER.matcher(text);
        this.escape = ESCAPE.matcher(text);
        scan();
    }

    Kind kind() {
        return kind;
    }

    boolean sees(String token) {
        return end - start == token.length() && text.startsWith(token, start);
    }

    /** Whether the token after the current one is this. */
    boolean seesNext(String token) {
        int current = start;
        scan();
        boolean seen = sees(token);
        end = current;
        scan();
        return seen;
    }

    boolean takes(String token) {
        boolean seen = sees(token);
        if (seen) {
            scan();
        }
        return seen;
    }

    void expect(String token) {
        if (!takes(token)) {
            throw expected("'" + token + "'");
        }
    }

    String next() {
        if (kind == Kind.END) {
            throw expected("more");
        }
        String token = text.substring(start, end);
        scan();
        return token;
    }

    String name() {
        if (kind != Kind.NAME) {
            throw expected("a name");
        }
        return next();
    }

    /** Names with dots between them, and possibly before them. */
    String qualifiedName() {
        StringBuilder name = new StringBuilder(takes(".") ? "." : "").append(name());
        while (takes(".")) {
            name.append('.').append(name());
        }
        return name.toString();
    }

    /** Decimal, octal or hexadecimal, without a sign. */
    BigInteger integer() {
        if (kind != Kind.INTEGER || end - start > INTEGER_CHARS_MAX) {
            throw expected("an integer");
        }
        String digits = next();
        if (digits.startsWith("0x") || digits.startsWith("0X")) {
            return new BigInteger(digits.substring(2), 16);
        }
        return new BigInteger(digits, digits.startsWith("0") ? 8 : 10);
    }

    int int32() {
        BigInteger value = takes("-") ? integer().negate() : integer();
        if (value.bitLength() >= Integer.SIZE) {
            throw invalid("the number " + Values.shown(value.toString()) + " is out of range");
        }
        return value.intValue();
    }

    /** Adjacent literals are one string. */
    ByteString string() {
        if (kind != Kind.STRING) {
            throw expected("a string");
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (; kind == Kind.STRING; scan()) {
            int plain = start + 1;
            for (int at = plain; at < end - 1; at = Math.max(at + 1, plain)) {
                if (text.charAt(at) == '\\') {
                    bytes.writeBytes(text.substring(plain, at).getBytes(StandardCharsets.UTF_8));
                    bytes.writeBytes(escaped(at));
                    plain = escape.end();
                }
            }
            bytes.writeBytes(text.substring(plain, end - 1).getBytes(StandardCharsets.UTF_8));
        }
        return ByteString.copyFrom(bytes.toByteArray());
    }

    private byte[] escaped(int at) {
        if (!escape.region(at, end - 1).lookingAt()) {
            throw invalid("the escape " + Values.shown(text.substring(at, at + 2)) + " is invalid");
        }
        if (escape.group(1) != null || escape.group(2) != null) {
            return new byte[] {(byte) (escape.group(1) != null ? Integer.parseInt(escape.group(1), 8) : hex(2))};
        }
        int point;
        if (escape.group(3) != null) {
            point = Character.toCodePoint((char) hex(3), (char) hex(4));
        } else if (escape.group(7) != null) {
            // These letters stand for consecutive control characters, from the bell onwards.
            point = 7 + "abtnvfr".indexOf(escape.group(7));
        } else {
            point = escape.group(8) != null ? escape.group(8).charAt(0) : hex(escape.group(5) != null ? 5 : 6);
        }
        return Character.toString(point).getBytes(StandardCharsets.UTF_8);
    }

    private int hex(int group) {
        return Integer.parseInt(escape.group(group), 16);
    }

    private void scan() {
        skipLayout();
        if (start == text.length()) {
            kind = Kind.END;
            return;
        }
        char first = text.charAt(start);
        end = start + 1;
        if (isDigit(start) || (first == '.' && isDigit(end))) {
            if (!number.region(start, text.length()).lookingAt()) {
                throw invalid("a number is malformed");
            }
            end = number.end();
            kind = number.start(1) >= 0 ? Kind.INTEGER : Kind.FRACTION;
        } else if (isInName(start)) {
            while (isInName(end)) {
                end++;
            }
            kind = Kind.NAME;
        } else if (first == '"' || first == '\'') {
            scanString(first);
        } else {
            kind = Kind.SYMBOL;
        }
    }

    private void scanString(char quote) {
        for (; end < text.length() && text.charAt(end) != '\n'; end += text.charAt(end) == '\\' ? 2 : 1) {
            if (text.charAt(end) == quote) {
                end++;
                kind = Kind.STRING;
                return;
            }
        }
        throw invalid("a string does not end on its line");
    }

    private void skipLayout() {
        for (start = end; start < text.length(); start = end) {
            if (text.startsWith("//", start)) {
                int lineEnd = text.indexOf('\n', start);
                end = lineEnd < 0 ? text.length() : lineEnd;
            } else if (text.startsWith("/*", start)) {
                int close = text.indexOf("*/", start + 2);
                if (close < 0) {
                    throw invalid("a comment does not end");
                }
                end = close + 2;
            } else if (" \t\n\r\f\013".indexOf(text.charAt(start)) >= 0) {
                end++;
            } else {
                return;
            }
        }
    }

    private boolean isDigit(int at) {
        return at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9';
    }

    private boolean isInName(int at) {
        return at < text.length()
                && (text.charAt(at) == '_' || (text.charAt(at) < 128 && Character.isLetterOrDigit(text.charAt(at))));
    }

    LograftException expected(String what) {
        return invalid("expected " + what + ", but got "
                + (kind == Kind.END ? "the end of the file" : Values.shown(text.substring(start, end))));
    }

    LograftException invalid(String problem) {
        long line = 1 + text.chars().limit(start).filter(each -> each == '\n').count();
        return Limits.invalid("the Protobuf schema is invalid at " + line + ":"
                + (start - text.lastIndexOf('\n', start - 1)) + ": " + problem);
    }
}
