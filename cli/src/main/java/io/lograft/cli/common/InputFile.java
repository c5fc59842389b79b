package io.lograft.cli.common;

import io.lograft.base.text.Property;
import io.lograft.base.text.TextFile;
import io.lograft.base.text.Values;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Reads configuration files and scripts. */
@NullMarked
public final class InputFile {
    private InputFile() {}

    /** Reads a file, or standard input for {@code -}. */
    public static TextFile read(Path file) throws IOException {
        return read(file, 1);
    }

    public static TextFile read(Path file, int mebibytesMax) throws IOException {
        int bytesMax = mebibytesMax << 20;
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory; give a file");
        }
        try (InputStream in = file.toString().equals("-") ? System.in : Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(bytesMax + 1);
            if (bytes.length > bytesMax) {
                throw new IOException(file + " is larger than " + mebibytesMax + " MiB; check its name, or split it");
            }
            return TextFile.decode(file.toString(), bytes);
        }
    }

    /** As in Kafka, values are trimmed, quotes and {@code #} in them are data, and the last of repeated keys counts. */
    public static Map<String, String> properties(TextFile file) throws IOException {
        Map<String, String> settings = new TreeMap<>();
        for (Property property : Property.parseJavaProperties(file)) {
            String value = property.literal();
            settings.put(property.name(), value.isBlank() ? value : Values.strip(value));
        }
        return settings;
    }
}
