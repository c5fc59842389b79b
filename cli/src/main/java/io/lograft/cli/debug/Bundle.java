package io.lograft.cli.debug;

import io.lograft.base.real.TextFiles;
import io.lograft.security.SecretMask;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A zip file of texts, each of bounded size. What cannot be had is written down in {@code missing.txt} instead of ending
 * the collection: the bundle is needed most when little works. Used by one thread.
 */
public final class Bundle implements AutoCloseable {
    /** Most that is kept of one text, in bytes. */
    public static final int TEXT_BYTES_MAX = 2 << 20;

    private static final int TEXTS_MAX = 200;

    private final ZipOutputStream zip;
    private final List<String> missing = new ArrayList<>();
    private int texts;

    public Bundle(OutputStream out) {
        this.zip = new ZipOutputStream(out);
    }

    /** Adds what this returns, or why it failed. */
    public void add(String name, Callable<String> text) throws IOException {
        String content;
        try {
            content = text.call();
        } catch (Exception failure) {
            missing.add(name + ": " + failure);
            return;
        }
        write(name, content.getBytes(StandardCharsets.UTF_8));
    }

    /** Adds a file of options without its secrets. */
    public void addOptions(String name, Path file) throws IOException {
        add(
                name,
                () -> SecretMask.redactProperties(
                        onlyText(TextFiles.readConfig(file).text())));
    }

    /** Adds the end of a log, without what looks like a secret. */
    public void addTail(String name, Path file) throws IOException {
        byte[] tail;
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
            long from = Math.max(0, log.length() - TEXT_BYTES_MAX);
            tail = new byte[(int) (log.length() - from)];
            log.seek(from);
            log.readFully(tail);
        } catch (IOException failure) {
            missing.add(name + ": " + failure);
            return;
        }
        add(name, () -> SecretMask.redactLog(onlyText(new String(tail, StandardCharsets.UTF_8))));
    }

    private static String onlyText(String content) throws IOException {
        if (isBinary(content)) {
            throw new IOException("not a text file; left out because it may contain secrets");
        }
        return content;
    }

    /** Whether this is a key store, a metadata snapshot or the like, whose secrets cannot be found. A crash leaves NULs in logs. */
    private static boolean isBinary(String text) {
        return text.chars().filter(next -> next > 0 && next < '\t').count() * 500 > text.length();
    }

    private void write(String name, byte[] text) throws IOException {
        if (texts == TEXTS_MAX) {
            missing.add(name + ": the bundle is full, it holds " + TEXTS_MAX + " texts");
            return;
        }
        texts++;
        zip.putNextEntry(new ZipEntry(name));
        zip.write(text, 0, Math.min(text.length, TEXT_BYTES_MAX));
        zip.closeEntry();
    }

    /** What could not be had, with the reason. */
    public List<String> missing() {
        return List.copyOf(missing);
    }

    @Override
    public void close() throws IOException {
        try (zip) {
            zip.putNextEntry(new ZipEntry("missing.txt"));
            zip.write(String.join("\n", missing).getBytes(StandardCharsets.UTF_8));
            zip.closeEntry();
        }
    }
}
