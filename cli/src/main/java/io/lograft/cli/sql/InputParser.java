package io.lograft.cli.sql;

import java.util.regex.Pattern;
import org.jline.reader.EOFError;
import org.jline.reader.ParsedLine;
import org.jline.reader.impl.DefaultParser;

/** Tells the line editor whether Enter ends the input: only after a semicolon that is outside quotes and comments. */
final class InputParser extends DefaultParser {
    private static final Pattern EXIT = Pattern.compile("(?i)\\s*(exit|quit)\\s*;?\\s*");
    private static final Pattern HELP = Pattern.compile("(?i)\\s*help\\s*;?\\s*");

    InputParser() {
        setEscapeChars(null);
        setQuoteChars(new char[0]);
    }

    static boolean isExit(String input) {
        return EXIT.matcher(input).matches();
    }

    static boolean isHelp(String input) {
        return HELP.matcher(input).matches();
    }

    @Override
    public ParsedLine parse(String input, int cursor, ParseContext context) {
        if (context == ParseContext.ACCEPT_LINE && !isExit(input) && !isHelp(input) && !isComplete(input)) {
            throw new EOFError(-1, -1, "the statement has no semicolon");
        }
        return super.parse(input, cursor, context);
    }

    @Override
    public boolean isDelimiterChar(CharSequence input, int position) {
        return Character.isWhitespace(input.charAt(position)) || "(),;=".indexOf(input.charAt(position)) >= 0;
    }

    static boolean isComplete(String input) {
        boolean complete = true;
        int i = 0;
        while (i < input.length()) {
            char c = input.charAt(i);
            String closer = "'\"`".indexOf(c) >= 0 ? String.valueOf(c) : input.startsWith("/*", i) ? "*/" : "";
            if (input.startsWith("--", i)) {
                i = (input + "\n").indexOf('\n', i);
            } else if (!closer.isEmpty()) {
                int end = input.indexOf(closer, i + closer.length());
                if (end < 0) {
                    return false;
                }
                complete &= c == '/';
                i = end + closer.length();
            } else {
                complete = c == ';' || (complete && Character.isWhitespace(c));
                i++;
            }
        }
        return complete;
    }
}
