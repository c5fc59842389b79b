package io.lograft.base.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A decoded text file.
 *
 * @param name the file's path, for messages
 * @param text its content, with LF line ends and without byte order marks
 */
public record TextFile(String name, String text) {
    private static final Charset WINDOWS_LATIN_1 = Charset.forName("windows-1252");

    /** Concatenated files have a byte order mark on later lines, too. DOS tools end a file with Ctrl-Z. */
    private static final Pattern MARKS = Pattern.compile("(?m)^\\uFEFF+|\\x1A\\z");

    /**
     * Decodes UTF-8, UTF-16 or UTF-32. A line that is not valid UTF-8 is read as Latin-1 (Windows-1252).
     *
     * @throws IOException if the bytes are not text
     */
    public static TextFile decode(String name, byte[] bytes) throws IOException {
        Encoding encoding = Encoding.of(bytes);
        int start = encoding.bomBytes();
        String text;
        try {
            text = strictly(encoding.charset(), ByteBuffer.wrap(bytes, start, bytes.length - start));
        } catch (CharacterCodingException malformed) {
            if (encoding.isWide()) {
                throw new IOException(
                        name + ": begins as " + encoding.charset() + " but is truncated or damaged; save it as UTF-8",
                        malformed);
            }
            text = new String(bytes, start, bytes.length - start, ISO_8859_1)
                    .lines()
                    .map(TextFile::utf8OrLatin1)
                    .collect(Collectors.joining("\n"));
        }
        TextFile file = new TextFile(
                name,
                MARKS.matcher(text.replace("\r\n", "\n").replace('\r', '\n')).replaceAll(""));
        for (Line line : file.lines()) {
            if (line.text().indexOf(0) >= 0) {
                throw line.error(
                        "holds a control character (NUL), so the file is binary or damaged; save it as UTF-8 text");
            }
        }
        return file;
    }

    private static String utf8OrLatin1(String undecoded) {
        byte[] bytes = undecoded.getBytes(ISO_8859_1);
        try {
            return strictly(UTF_8, ByteBuffer.wrap(bytes));
        } catch (CharacterCodingException notUtf8) {
            return new String(bytes, WINDOWS_LATIN_1);
        }
    }

    private static String strictly(Charset charset, ByteBuffer bytes) throws CharacterCodingException {
        return charset.newDecoder().decode(bytes).toString();
    }

    /** All lines in order, produced one at a time. */
    public Iterable<Line> lines() {
        return () -> {
            AtomicInteger number = new AtomicInteger();
            return text.lines()
                    .map(line -> new Line(name, number.incrementAndGet(), line))
                    .iterator();
        };
    }
}
