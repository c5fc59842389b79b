package io.lograft.service.access;

import io.lograft.security.ClientSecurity;
import io.lograft.security.Credentials;
import io.lograft.security.KerberosCredentials;
import io.lograft.security.tls.Tls;
import io.lograft.security.tls.TlsErrors;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Opens connections to a service with a client's TLS and login settings. Thread-safe. */
public final class ServiceConnections {
    private final @Nullable SSLSocketFactory sockets;
    private final @Nullable Credentials credentials;

    public ServiceConnections(ClientSecurity security) {
        Tls tls = security.tls();
        // The JDK reuses a connection only for the same factory.
        sockets = tls == null ? null : tls.context().getSocketFactory();
        // Services accept no Kerberos, but the client certificate beside it.
        boolean certified = tls != null && tls.material().own().isPresent();
        credentials =
                certified && security.credentials() instanceof KerberosCredentials ? null : security.credentials();
    }

    private ServiceConnections(@Nullable SSLSocketFactory sockets, Credentials credentials) {
        this.sockets = sockets;
        this.credentials = credentials;
    }

    /** A user and password in the URL replace the login of the settings. */
    public ServiceConnections withLoginOf(URI url) {
        if (url.getUserInfo() == null || !url.getUserInfo().contains(":")) {
            return this;
        }
        String[] login = url.getUserInfo().split(":", 2);
        return new ServiceConnections(sockets, Credentials.password(login[0], login[1]));
    }

    public static boolean isLoopback(String host) {
        return host.matches("(?i)localhost|127(\\.[0-9]{1,3}){3}|\\[?::1]?");
    }

    /** The URL without a trailing slash. Without a scheme, it is HTTPS if the settings have TLS. */
    public String complete(String address) {
        String scheme = sockets == null ? "http://" : "https://";
        return (address.contains("://") ? "" : scheme) + address.strip().replaceFirst("/+$", "");
    }

    /** An unconnected request. It carries the credentials, unless they would leave this host unencrypted. */
    public HttpURLConnection open(URI url) throws IOException {
        HttpURLConnection http = (HttpURLConnection) url.toURL().openConnection();
        if (sockets != null && http instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(sockets);
        }
        if (credentials != null && isPrivate(url)) {
            http.setInstanceFollowRedirects(false);
            http.setRequestProperty("Authorization", credentials.authorization());
        }
        return http;
    }

    private static boolean isPrivate(URI url) {
        return url.getScheme().equalsIgnoreCase("https") || isLoopback(url.getHost());
    }

    /** What to do about the status 401. */
    public String loginAdvice(URI url) {
        if (credentials == null) {
            return "give --command-config FILE with a password, a token or a client certificate that the cluster trusts";
        }
        return isPrivate(url)
                ? "check the user and password, or the token, in --command-config or in the URL"
                : "credentials are not sent to other hosts over HTTP; use https://";
    }

    /** The cause and the remedy if TLS may be why a request failed; empty if the service was not reached. */
    public static Optional<String> tlsProblem(URI url, Exception failure) {
        if (failure instanceof SSLException) {
            return Optional.of(TlsErrors.explain(failure).orElse("TLS failed: " + failure.getMessage())
                    + "; check --command-config, and whether the URL needs http:// or https://");
        }
        boolean garbled = String.valueOf(failure.getMessage())
                .matches("(?is).*(invalid http response|unexpected end of file|HTTP status -1).*");
        return garbled && url.getScheme().equalsIgnoreCase("http")
                ? Optional.of("there was no HTTP response; if the port has TLS, use https:// and --command-config."
                        + " Otherwise check the service's log, and whether the request took effect")
                : Optional.empty();
    }
}
