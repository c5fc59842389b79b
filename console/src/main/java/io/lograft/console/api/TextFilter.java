package io.lograft.console.api;

import com.google.protobuf.ByteString;
import io.lograft.proto.v1.ReceivedRecord;
import org.jspecify.annotations.NullMarked;

/** Finds a text in a record's key, value or headers, whatever its case and the spacing around JSON's punctuation. */
@NullMarked
final class TextFilter {
    static final int CHUNK_BYTES = 16 << 10;

    private static final int CONTINUATION_BYTES_MAX = 3;
    private static final String PUNCTUATION = "{}[]:,";

    private final String wanted;
    private final boolean ignoresSpacing;
    private final int matchLengthMax;

    TextFilter(String text) {
        this.ignoresSpacing = text.chars().anyMatch(TextFilter::isPunctuation);
        this.matchLengthMax = text.length();
        Normalized normalized = new Normalized();
        normalized.append(ignoresSpacing ? text.strip() : text);
        this.wanted = normalized.result.toString();
    }

    boolean matches(ReceivedRecord record) {
        return wanted.isEmpty()
                || isIn(record.getValue())
                || isIn(record.getKey())
                || record.getHeadersList().stream()
                        .anyMatch(header -> isIn(header.getNameBytes()) || isIn(header.getValue()));
    }

    /** Reads in chunks, because a record may be large and the heap is the broker's. */
    private boolean isIn(ByteString bytes) {
        Normalized text = new Normalized();
        int start = 0;
        while (start < bytes.size()) {
            int end = chunkEnd(bytes, start);
            text.keepOverlap();
            text.append(bytes.substring(start, end).toStringUtf8());
            if (text.result.indexOf(wanted) >= 0) {
                return true;
            }
            start = end;
        }
        return false;
    }

    /** A chunk does not end within a character. */
    private static int chunkEnd(ByteString bytes, int start) {
        int end = start + Math.min(CHUNK_BYTES, bytes.size() - start);
        for (int i = 0; i < CONTINUATION_BYTES_MAX && end < bytes.size() && (bytes.byteAt(end) & 0xC0) == 0x80; i++) {
            end++;
        }
        return end;
    }

    private static boolean isPunctuation(int character) {
        return PUNCTUATION.indexOf(character) >= 0;
    }

    /** The end of a text, in lower case and without the spacing that is ignored. */
    private final class Normalized {
        final StringBuilder result = new StringBuilder();

        /** The spaces at the end, which punctuation would remove. More than a match can hold are left out. */
        private int looseSpaces;

        private boolean afterPunctuation;

        void append(String text) {
            result.ensureCapacity(result.length() + text.length());
            for (int i = 0; i < text.length(); i++) {
                char next = text.charAt(i);
                if (!ignoresSpacing || !Character.isWhitespace(next)) {
                    afterPunctuation = ignoresSpacing && isPunctuation(next);
                    if (afterPunctuation) {
                        result.setLength(result.length() - looseSpaces);
                    }
                    looseSpaces = 0;
                    result.append(Character.toLowerCase(Character.toUpperCase(next)));
                } else if (!afterPunctuation && looseSpaces < matchLengthMax) {
                    looseSpaces++;
                    result.append(next);
                }
            }
        }

        /** Forgets what cannot be part of a match that ends in a later chunk. */
        void keepOverlap() {
            result.delete(0, Math.max(0, result.length() - looseSpaces - matchLengthMax));
        }
    }
}
