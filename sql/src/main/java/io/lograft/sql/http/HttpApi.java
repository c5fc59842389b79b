package io.lograft.sql.http;

import io.lograft.security.tls.Certificates;
import io.lograft.security.tls.Tls;
import io.lograft.service.access.AccessFailure;
import io.lograft.service.access.Login;
import io.lograft.service.access.Logins;
import io.lograft.service.access.Right;
import io.lograft.sql.access.Access;
import io.lograft.sql.engine.Settings;
import io.lograft.sql.http.exchange.Exchange;
import io.lograft.sql.http.exchange.Refusal;
import io.lograft.sql.http.ksqldb.KsqlDbApi;
import io.lograft.sql.schema.Json;
import io.lograft.sql.statement.Executor;
import io.lograft.sql.statement.Services;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpHeaderValue;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.QoSHandler;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;

/** The server's port: its routes and limits. A request for statements has a thread until it ends. */
public final class HttpApi {
    /** Beyond the transient queries; leaves threads for /health and /metrics. */
    private static final int OTHER_REQUESTS_MAX = 64;

    /** Half of those, because such a stream may stay open for any time. */
    private static final int INSERT_STREAMS_MAX = 32;

    private static final int SPARE_THREADS = 16;
    private static final int CONNECTIONS_MAX = 2_000;
    private static final int HTTP2_WINDOW_BYTES = 65_535;
    private static final Duration IDLE_LIMIT = Duration.ofMinutes(10);

    private final Server jetty;
    private final ServerConnector connector;

    /** Takes no logins if the cluster is not secure. */
    public HttpApi(Services services, Optional<Tls> tls, @Nullable Logins logins) throws IOException {
        Settings settings = services.settings();
        int requestsMax = settings.transientQueriesMax() + OTHER_REQUESTS_MAX;
        QueuedThreadPool threads = new QueuedThreadPool(requestsMax + SPARE_THREADS, 4);
        threads.setName("http");
        threads.setStopTimeout(1_000);
        jetty = new Server(threads);
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        // Probes and scrapers call the server by an address that its certificate does not name.
        http.addCustomizer(new SecureRequestCustomizer(false));
        connector = new ServerConnector(jetty, 1, 1, protocols(http, tls.map(own -> ssl(own, logins != null)))) {
            /** A silent response would otherwise never notice that its client's host has vanished. */
            @Override
            protected void configure(Socket socket) {
                super.configure(socket);
                try {
                    socket.setKeepAlive(true);
                } catch (SocketException closed) {
                    // The first read finds that too.
                }
            }
        };
        connector.setHost(settings.bindAddress().getHostAddress());
        connector.setPort(settings.port());
        connector.setIdleTimeout(IDLE_LIMIT.toMillis());
        connector.setAcceptQueueSize(CONNECTIONS_MAX);
        jetty.addConnector(connector);
        jetty.addBean(new NetworkConnectionLimit(CONNECTIONS_MAX, jetty));
        QoSHandler all = queue(new Routes(services, logins), requestsMax);
        all.excludePath("/health", "/metrics");
        QoSHandler inserts = queue(all, INSERT_STREAMS_MAX);
        inserts.includePath("/inserts-stream/*");
        // Over HTTP/2, the unread rows of a waiting stream hold up the others of its connection.
        inserts.setMaxSuspend(Duration.ofSeconds(10));
        jetty.setHandler(inserts);
        jetty.setErrorHandler((request, response, callback) -> {
            int status = response.getStatus();
            boolean busy = status == HttpStatus.SERVICE_UNAVAILABLE_503;
            Routes.refuse(
                    new Refusal(
                            status,
                            busy
                                    ? "the server is too busy, and ran nothing; try again"
                                    : HttpStatus.getMessage(status)),
                    request,
                    response,
                    callback);
            return true;
        });
    }

    /** HTTP/2 is for ksqlDB's Java client, which speaks nothing else. */
    private static ConnectionFactory[] protocols(HttpConfiguration http, Optional<SslContextFactory.Server> ssl) {
        HttpConnectionFactory first = new HttpConnectionFactory(http);
        HTTP2ServerConnectionFactory second =
                ssl.isPresent() ? new HTTP2ServerConnectionFactory(http) : new PriorKnowledge(http);
        // This much of the waiting requests' bodies is buffered per connection.
        second.setInitialSessionRecvWindow(HTTP2_WINDOW_BYTES);
        second.setInitialStreamRecvWindow(HTTP2_WINDOW_BYTES);
        if (ssl.isEmpty()) {
            return new ConnectionFactory[] {first, second};
        }
        // In this order, so that a client that offers both keeps a connection per request.
        ALPNServerConnectionFactory choice = new ALPNServerConnectionFactory("http/1.1", second.getProtocol());
        choice.setDefaultProtocol(first.getProtocol());
        return AbstractConnectionFactory.getFactories(ssl.get(), choice, first, second);
    }

    /** HTTP/2 without TLS, only for clients that start with it. */
    private static final class PriorKnowledge extends HTTP2CServerConnectionFactory {
        PriorKnowledge(HttpConfiguration http) {
            super(http);
        }

        @Override
        public @Nullable Connection upgradeConnection(
                Connector connector, EndPoint endPoint, MetaData.Request request, HttpFields.Mutable response) {
            return HttpMethod.PRI.is(request.getMethod())
                    ? super.upgradeConnection(connector, endPoint, request, response)
                    : null;
        }
    }

    private static SslContextFactory.Server ssl(Tls tls, boolean logins) {
        SslContextFactory.Server ssl = new SslContextFactory.Server();
        ssl.setSslContext(tls.contextWithUnverifiedClients());
        ssl.setWantClientAuth(logins);
        ssl.setIncludeProtocols(Tls.PROTOCOLS.toArray(String[]::new));
        ssl.setIncludeCipherSuites(tls.cipherSuites().toArray(String[]::new));
        return ssl;
    }

    /** Takes the port without serving it yet. */
    public void bind() throws IOException {
        connector.open();
    }

    public void start() throws Exception {
        jetty.start();
    }

    public int port() {
        return connector.getLocalPort();
    }

    public void stop() throws Exception {
        jetty.stop();
    }

    /** Further requests wait without a thread, and without their bodies being read. */
    private static QoSHandler queue(Handler next, int runningMax) {
        QoSHandler queue = new QoSHandler(next);
        queue.setMaxRequestCount(runningMax);
        queue.setMaxSuspendedRequestCount(CONNECTIONS_MAX);
        queue.setMaxSuspend(Duration.ofSeconds(30));
        return queue;
    }

    private static final class Routes extends Handler.Abstract {
        private final @Nullable Logins logins;
        private final @Nullable OwnerLogin owner;
        private final boolean loopback;
        private final StatementsRoute statements;
        private final KsqlDbApi ksqlDb;
        private final Metrics metrics;

        Routes(Services services, @Nullable Logins logins) throws IOException {
            Optional<Path> passwordFile = services.settings().ownerPasswordFile();
            owner = passwordFile.isEmpty() ? null : new OwnerLogin(passwordFile.get());
            this.logins = logins;
            loopback = services.settings().bindAddress().isLoopbackAddress();
            statements = new StatementsRoute(
                    new Executor(services), services.planner().defaults());
            ksqlDb = new KsqlDbApi(services);
            metrics = new Metrics(services.persistent(), services.transients());
        }

        @Override
        public boolean handle(Request request, Response response, Callback callback) {
            try {
                requireNoBrowser(request);
                String route = request.getMethod() + " " + Request.getPathInContext(request);
                if (owner != null && !route.equals("GET /health")) {
                    owner.require(request.getHeaders().get(HttpHeader.AUTHORIZATION));
                }
                Login login = logins == null || route.equals("GET /health")
                        ? null
                        : logins.check(request.getHeaders().get(HttpHeader.AUTHORIZATION), certificateChain(request));
                switch (route) {
                    case "GET /health" -> send(response, "application/json", "{\"status\":\"ok\"}", callback);
                    case "GET /metrics" -> {
                        new Access(login).require(Right.DESCRIBE_CLUSTER);
                        send(response, "text/plain; version=0.0.4; charset=utf-8", metrics.scrape(), callback);
                    }
                    default -> {
                        try (Exchange exchange = new Exchange(request, response, login)) {
                            stream(request.getMethod(), Request.getPathInContext(request), exchange);
                        }
                        callback.succeeded();
                    }
                }
            } catch (Refusal refusal) {
                refuse(refusal, request, response, callback);
            } catch (AccessFailure failure) {
                if (failure.status() == HttpStatus.UNAUTHORIZED_401) {
                    response.getHeaders().put(HttpHeader.WWW_AUTHENTICATE, AccessFailure.CHALLENGE);
                }
                refuse(
                        new Refusal(failure.status(), String.valueOf(failure.getMessage())),
                        request,
                        response,
                        callback);
            } catch (IOException disconnected) {
                callback.failed(new EofException(disconnected));
            }
            return true;
        }

        private void stream(String method, String path, Exchange exchange) throws IOException, Refusal {
            if (method.equals("POST") && path.equals("/v1/statements")) {
                statements.handle(exchange);
            } else if (KsqlDbApi.serves(path)) {
                ksqlDb.handle(method, path, exchange);
            } else {
                throw new Refusal(
                        HttpStatus.NOT_FOUND_404,
                        "use POST /v1/statements, GET /health, GET /metrics or ksqlDB's routes");
            }
        }

        private static List<X509Certificate> certificateChain(Request request) {
            return request.getAttribute(EndPoint.SslSessionData.ATTRIBUTE) instanceof EndPoint.SslSessionData tls
                    ? Certificates.chainOfPeer(tls.sslSession())
                    : List.of();
        }

        /** There may be no login, or one that a browser remembers, so a web page must not reach the port, either directly or by rebinding its own host name. */
        private void requireNoBrowser(Request request) throws Refusal {
            if (request.getHeaders().contains(HttpHeader.ORIGIN)) {
                throw new Refusal(HttpStatus.FORBIDDEN_403, "requests from web pages are refused");
            }
            if (logins == null
                    && loopback
                    && !Request.getServerName(request).matches("localhost|127(\\.[0-9]+){3}|\\[[0:]+1]")) {
                throw new Refusal(
                        HttpStatus.FORBIDDEN_403, "this server listens on loopback; call it localhost or 127.0.0.1");
            }
        }

        static void refuse(Refusal refusal, Request request, Response response, Callback callback) {
            response.setStatus(refusal.status);
            if (request.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_2) {
                // Jetty closes a connection whose request was not read to its end, and the client must not send another
                // on it.
                response.getHeaders().put(HttpHeader.CONNECTION, HttpHeaderValue.CLOSE);
            }
            String error = Json.write(
                    KsqlDbApi.serves(String.valueOf(request.getHttpURI().getPath()))
                            ? KsqlDbApi.error(refusal)
                            : Map.of("error", Map.of("message", String.valueOf(refusal.getMessage()))));
            send(response, "application/json", error + "\n", callback);
        }

        private static void send(Response response, String type, String body, Callback callback) {
            response.getHeaders().put(HttpHeader.CONTENT_TYPE, type);
            Content.Sink.write(response, true, body, callback);
        }
    }
}
