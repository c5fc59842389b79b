package io.lograft.sql.function.library;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The URL functions. They only parse text. */
public final class Urls {
    private Urls() {}

    public static String urlEncodeParam(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    public static String urlDecodeParam(String text) {
        return URLDecoder.decode(text, UTF_8);
    }

    public static @Nullable String urlExtractProtocol(String url) {
        return URI.create(url).getScheme();
    }

    public static @Nullable String urlExtractHost(String url) {
        return URI.create(url).getHost();
    }

    public static @Nullable Integer urlExtractPort(String url) {
        int port = URI.create(url).getPort();
        return port < 0 ? null : port;
    }

    public static @Nullable String urlExtractPath(String url) {
        return URI.create(url).getPath();
    }

    public static @Nullable String urlExtractQuery(String url) {
        return URI.create(url).getQuery();
    }

    public static @Nullable String urlExtractFragment(String url) {
        return URI.create(url).getFragment();
    }

    /** The query is split before it is decoded, so that an escaped separator stays in its value. */
    public static @Nullable String urlExtractParameter(String url, String name) {
        for (String parameter :
                Objects.toString(URI.create(url).getRawQuery(), "").split("&", -1)) {
            String[] parts = parameter.replace("+", "%2B").split("=", 2);
            if (urlDecodeParam(parts[0]).equals(name)) {
                return parts.length < 2 ? null : urlDecodeParam(parts[1]);
            }
        }
        return null;
    }
}
