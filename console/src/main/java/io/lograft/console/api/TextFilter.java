package io.lograft.console.api;

import com.google.protobuf.ByteString;
import io.lograft.proto.v1.ReceivedRecord;
import org.jspecify.annotations.NullMarked;

/** Finds a text in a record's key, value or headers, whatever its case and the spacing around JSON's punctuation. */
@NullMarked
final class TextFilter {
    private static final String PUNCTUATION = "{}[]:,";

    private final String wanted;
    private final boolean ignoresSpacing;

    TextFilter(String text) {
        this.ignoresSpacing = text.chars().anyMatch(TextFilter::isPunctuation);
        this.wanted = normalized(ignoresSpacing ? text.strip() : text);
    }

    boolean matches(ReceivedRecord record) {
        return wanted.isEmpty()
                || isIn(record.getValue())
                || isIn(record.getKey())
                || record.getHeadersList().stream()
                        .anyMatch(header -> isIn(header.getNameBytes()) || isIn(header.getValue()));
    }

    private boolean isIn(ByteString bytes) {
        return normalized(bytes.toStringUtf8()).contains(wanted);
    }

    private String normalized(String text) {
        StringBuilder result = new StringBuilder(text.length());
        int lengthBeforeSpaces = 0;
        boolean afterPunctuation = false;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (Character.isWhitespace(next)) {
                if (!afterPunctuation) {
                    result.append(next);
                }
                continue;
            }
            afterPunctuation = ignoresSpacing && isPunctuation(next);
            if (afterPunctuation) {
                result.setLength(lengthBeforeSpaces);
            }
            lengthBeforeSpaces = result.append(Character.toLowerCase(Character.toUpperCase(next)))
                    .length();
        }
        return result.toString();
    }

    private static boolean isPunctuation(int character) {
        return PUNCTUATION.indexOf(character) >= 0;
    }
}
