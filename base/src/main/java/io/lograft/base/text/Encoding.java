package io.lograft.base.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.HexFormat;

/**
 * The encoding that the first bytes of a text indicate.
 *
 * @param charset UTF-8 unless the bytes indicate another
 * @param bomBytes length of the byte order mark; 0 without one
 */
public record Encoding(Charset charset, int bomBytes) {
    /** So many bytes are enough for {@link #of}. */
    public static final int HEAD_BYTES = 4;

    /** Recognizes byte order marks, and UTF-16 without one if it begins with two ASCII characters. */
    public static Encoding of(byte[] bytes) {
        String head = HexFormat.of().formatHex(bytes, 0, Math.min(HEAD_BYTES, bytes.length));
        if (head.startsWith("efbbbf")) {
            return new Encoding(UTF_8, 3);
        }
        if (head.equals("fffe0000") || head.equals("0000feff")) {
            return new Encoding(Charset.forName(bytes[0] == 0 ? "UTF-32BE" : "UTF-32LE"), 4);
        }
        if (head.startsWith("fffe") || head.startsWith("feff")) {
            return new Encoding(head.startsWith("fffe") ? UTF_16LE : UTF_16BE, 2);
        }
        if (head.matches("((0[9ad]|[2-7].)00){2}")) {
            return new Encoding(UTF_16LE, 0);
        }
        return new Encoding(head.matches("(00(0[9ad]|[2-7].)){2}") ? UTF_16BE : UTF_8, 0);
    }

    /** Whether this is UTF-16 or UTF-32. */
    public boolean isWide() {
        return !charset.equals(UTF_8);
    }
}
