package io.lograft.testkit.tls;

import io.lograft.base.Address;
import io.lograft.security.tls.Tls;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Opens the pages of nodes' HTTP ports. Thread-safe. */
public final class NodePages {
    public static final NodePages PLAINTEXT = new NodePages(null);

    private final @Nullable Tls tls;

    /** The JDK reuses a connection only for the same factory. */
    private final @Nullable SSLSocketFactory sockets;

    public NodePages(@Nullable Tls tls) {
        this.tls = tls;
        this.sockets = tls == null ? null : tls.context().getSocketFactory();
    }

    public HttpURLConnection open(Address http, String path) throws IOException {
        if (tls == null) {
            return (HttpURLConnection)
                    URI.create("http://" + http + path).toURL().openConnection();
        }
        tls.reload();
        var connection = (HttpsURLConnection)
                URI.create("https://" + http + path).toURL().openConnection();
        connection.setSSLSocketFactory(sockets);
        return connection;
    }
}
