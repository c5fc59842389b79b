package io.lograft.server.console;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Version;
import io.lograft.base.real.SystemRng;
import io.lograft.base.real.TextFiles;
import io.lograft.base.text.Values;
import io.lograft.broker.login.Login;
import io.lograft.broker.login.LoginWatch;
import io.lograft.client.grpc.MethodTable;
import io.lograft.console.api.ApiJson;
import io.lograft.console.api.ConsoleApi;
import io.lograft.console.api.Query;
import io.lograft.console.web.Assets;
import io.lograft.schema.SchemaSource;
import io.lograft.security.Credentials;
import io.lograft.security.tls.Certificates;
import io.lograft.security.tls.ForwardedCertificate;
import io.lograft.serde.RestRegistry;
import io.lograft.server.console.ServiceProxy.Service;
import io.lograft.server.console.Sessions.User;
import io.lograft.server.options.ConsoleOptions;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.security.NodeSecurity;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Checks a request, finds its user, and passes it to the static files, the API or a service. Owned by the console's loop. */
final class ConsoleRoutes implements WebApplication.Routes {
    static final String API = "/api/v1/";
    static final String FILES = "/console/";

    private static final String CLIENT_ID = "lograft-console";
    private static final Pattern CONNECT_PATH =
            Pattern.compile("connect/(connectors|connector-plugins)(/(?!(\\.|%2[eE]){1,2}(/|$))[^/]+){0,4}");

    private final NodeOptions options;
    private final Optional<NodeSecurity> security;
    private final EventLoop loop;
    private final Gate gate;
    private final ConsoleApi api;
    private final ServiceProxy services;
    private final Assets assets = new Assets();

    ConsoleRoutes(WebApplication.Parts parts) {
        this.options = parts.options();
        this.security = parts.security();
        this.loop = parts.loop();
        this.gate = new Gate("console", ConsoleOptions.ENABLED, options.find(ConsoleOptions.ENABLED), parts);
        this.api = new ConsoleApi(emptyRequests(), loop, new SystemRng(), ConsoleRoutes::worker, this::otherRegistry);
        this.services = new ServiceProxy(security.map(NodeSecurity::serviceTls), loop);
    }

    /** Its thread ends when it is idle. The limit on connections bounds its queue. */
    private static Executor worker(String name) {
        return new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
    }

    private Optional<SchemaSource> otherRegistry() {
        return options.find(ConsoleOptions.REGISTRY_URL)
                .<SchemaSource>map(url -> new RestRegistry(
                        url.toString(),
                        null,
                        options.find(ConsoleOptions.REGISTRY_LOGIN_FILE)
                                .map(ConsoleRoutes::login)
                                .orElse(null)));
    }

    private static Credentials login(Path file) {
        try {
            String[] login = Values.strip(TextFiles.readConfig(file).text()).split(":", 2);
            return Credentials.password(login[0], login.length > 1 ? login[1] : "");
        } catch (IOException unreadable) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG,
                    "the node cannot read its " + ConsoleOptions.REGISTRY_LOGIN_FILE.name() + "; correct that option");
        }
    }

    private static Map<String, Message> emptyRequests() {
        Map<String, Message> requests = new HashMap<>();
        MethodTable.publicServices()
                .forEach(service -> service.getMethods().forEach(method -> {
                    if (method.getType() == MethodDescriptor.MethodType.UNARY
                            && method.getRequestMarshaller()
                                    instanceof MethodDescriptor.PrototypeMarshaller<?> marshaller
                            && marshaller.getMessagePrototype() instanceof Message empty) {
                        requests.put(method.getFullMethodName(), empty);
                    }
                }));
        return requests;
    }

    @Override
    public CompletableFuture<Void> serve(ConsoleRequest request, Reply reply) {
        return CompletableFuture.completedFuture(request)
                .thenCompose(now -> route(request, reply))
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        reply.fail(failure);
                    }
                });
    }

    private CompletableFuture<Void> route(ConsoleRequest request, Reply reply) {
        gate.checkConnection(request);
        String path = ConsoleRequest.path(request.uri());
        if (!path.startsWith(API)) {
            serveFile(path.startsWith(FILES) ? path.substring(FILES.length()) : "index.html", request, reply);
            return CompletableFuture.allOf();
        }
        gate.rules().checkSameOrigin(request);
        BrowserRules.checkJson(request);
        return gate.identify(request).thenCompose(user -> serveApi(path.substring(API.length()), request, user, reply));
    }

    private void serveFile(String name, ConsoleRequest request, Reply reply) {
        Assets.Asset asset = assets.find(name)
                .orElseThrow(() -> new LograftException(
                        ErrorCode.INVALID_REQUEST,
                        "the console has no file " + Values.shown(name) + "; reload the page"));
        reply.asset(asset, asset.etag().equals(request.header(HttpHeaderNames.IF_NONE_MATCH)));
    }

    private CompletableFuture<Void> serveApi(String path, ConsoleRequest request, User user, Reply reply) {
        Backend broker = gate.admit(user);
        security.ifPresent(parts -> {
            LoginWatch watch = new LoginWatch(
                    parts.logins(),
                    user.login(),
                    loop,
                    broker.broker()::onAccessChange,
                    ended -> reply.fail(ErrorCode.UNAUTHENTICATED, ended.message()));
            reply.onClosed(watch::cancel);
        });
        String route = request.method() + " " + path;
        String header = request.header(HttpHeaderNames.AUTHORIZATION);
        if (route.equals("GET session")) {
            reply.json(ApiJson.of(Map.of(
                    "user",
                    user.login().user(),
                    "secure",
                    security.isPresent(),
                    "node",
                    options.nodeId().value(),
                    "version",
                    Version.current())));
        } else if (route.equals("POST session")) {
            Sessions open = gate.sessions()
                    .orElseThrow(() -> new LograftException(
                            ErrorCode.INVALID_REQUEST, "this node has no TLS, and so no logins; omit this request"));
            reply.json(ApiJson.of(Map.of("authorization", open.open(user, header))));
        } else if (route.equals("DELETE session")) {
            gate.sessions().ifPresent(open -> open.close(header));
            reply.json("{}");
        } else if (route.equals("POST sql")) {
            services.forward(
                    new Service("sql", "lograft sql server", options.find(ConsoleOptions.SQL_URL)),
                    "/v1/statements",
                    request,
                    loginForServices(user, request),
                    reply);
        } else if (CONNECT_PATH.matcher(path).matches()) {
            Service worker = new Service("connect", "lograft connect worker", options.find(ConsoleOptions.CONNECT_URL));
            var unused = new ConnectProxy(services, worker, loginForServices(user, request))
                    .call(request.method(), request.uri().substring((API + "connect").length()), request.body())
                    .whenCompleteAsync(
                            (answer, failure) -> {
                                if (failure == null) {
                                    reply.json(answer.status(), answer.body());
                                } else {
                                    reply.fail(failure);
                                }
                            },
                            loop);
        } else {
            UserAccess access = new UserAccess(
                    broker,
                    gate.local(broker),
                    user.login().at(request.transport().address(), CLIENT_ID),
                    reply::isGone,
                    loop);
            Query query = new Query(new QueryStringDecoder(request.uri()).parameters());
            return route.equals("GET records") || route.equals("POST records")
                    ? api.search(access, query, request.body(), reply)
                    : api.respond(access, route, query, request.body()).thenAccept(reply::json);
        }
        return CompletableFuture.allOf();
    }

    private static String loginForServices(User user, ConsoleRequest request) {
        return user.authorization().isEmpty() && !user.login().equals(Login.ANONYMOUS)
                ? ForwardedCertificate.header(Certificates.encodeChain(request.certificates()))
                : user.authorization();
    }
}
