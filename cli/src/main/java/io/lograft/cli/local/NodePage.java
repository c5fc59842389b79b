package io.lograft.cli.local;

import io.lograft.base.Address;
import io.lograft.security.ClientSecurity;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.HttpsURLConnection;

/**
 * A page of a node's HTTP port.
 *
 * @param status 200 if all is well
 * @param text no more of it than was asked for
 */
public record NodePage(int status, String text) {
    private static final int CONNECT_MS = 1_000;
    private static final int OK = 200;
    private static final int REFUSALS = 400;

    /** Asks for it, past any proxy; an IOException if nobody is there within a second, or it takes longer than this. */
    public static NodePage get(Address node, String path, int bytesMax, int limitMs) throws IOException {
        return get(node, ClientSecurity.PLAINTEXT, path, bytesMax, limitMs);
    }

    /** As the other {@code get}, over HTTPS and with a login if the settings have them. */
    public static NodePage get(Address node, ClientSecurity security, String path, int bytesMax, int limitMs)
            throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create((security.tls() == null ? "http://" : "https://") + node + path)
                        .toURL()
                        .openConnection(Proxy.NO_PROXY);
        if (connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(security.tls().context().getSocketFactory());
        }
        if (security.credentials() != null) {
            connection.setRequestProperty(
                    "Authorization", security.credentials().authorization(node.host()));
        }
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(CONNECT_MS);
        connection.setReadTimeout(limitMs);
        int status = connection.getResponseCode();
        try (InputStream body = status < REFUSALS ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] bytes = body == null ? new byte[0] : body.readNBytes(bytesMax);
            return new NodePage(status, new String(bytes, StandardCharsets.UTF_8));
        }
    }

    /** The text; an IOException with the node's reason unless the status is 200. */
    public String textIfOk() throws IOException {
        if (!isOk()) {
            throw new IOException(
                    "HTTP " + status + " " + text.lines().findFirst().orElse(""));
        }
        return text;
    }

    public boolean isOk() {
        return status == OK;
    }
}
