package io.lograft.console.web;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** The console's pages and scripts, and the libraries that they load, from the class path. Thread-safe. */
public final class Assets {
    private static final String WEBJARS = "/META-INF/resources/webjars/";
    private static final Map<String, String> LIBRARIES = Map.of(
            "lib/vue.js", "vue/3.5.13/dist/vue.runtime.esm-browser.prod.js",
            "lib/uplot.js", "uplot/1.6.30/dist/uPlot.esm.js",
            "lib/uplot.css", "uplot/1.6.30/dist/uPlot.min.css",
            "lib/codemirror.js", "codemirror/5.65.16/lib/codemirror.js",
            "lib/codemirror.css", "codemirror/5.65.16/lib/codemirror.css",
            "lib/codemirror-sql.js", "codemirror/5.65.16/mode/sql/sql.js");
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");
    private static final Pattern OWN = Pattern.compile("([a-z]+/)?[a-z-]+\\.(html|js|css|svg)");

    private final Map<String, Asset> found = new ConcurrentHashMap<>();

    /** {@code etag} changes with the content. */
    public record Asset(String contentType, String text, String etag) {}

    public Optional<Asset> find(String name) {
        return OWN.matcher(name).matches()
                ? Optional.ofNullable(found.computeIfAbsent(name, Assets::load))
                : Optional.empty();
    }

    private static @Nullable Asset load(String name) {
        try (InputStream in =
                Assets.class.getResourceAsStream(LIBRARIES.containsKey(name) ? WEBJARS + LIBRARIES.get(name) : name)) {
            if (in == null) {
                return null;
            }
            byte[] bytes = in.readAllBytes();
            CRC32 checksum = new CRC32();
            checksum.update(bytes);
            return new Asset(
                    TYPES.get(name.substring(name.lastIndexOf('.') + 1)) + "; charset=utf-8",
                    new String(bytes, StandardCharsets.UTF_8),
                    "\"" + Long.toHexString(checksum.getValue()) + "\"");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
