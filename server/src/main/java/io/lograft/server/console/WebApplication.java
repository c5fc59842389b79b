package io.lograft.server.console;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.features.api.RestService;
import io.lograft.server.http.HttpApplication;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.security.NodeSecurity;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The console or a feature's REST API on a node's HTTP port. It starts its thread with its first request, so an unused one costs nothing. */
public final class WebApplication implements HttpApplication {
    /** What its routes are made of. */
    record Parts(
            NodeOptions options,
            Optional<NodeSecurity> security,
            Supplier<Optional<Backend>> backend,
            EventLoop loop) {}

    /** Serves complete requests, on the application's loop. */
    interface Routes {
        /** Completes when the request has been answered, or its stream has started. */
        CompletableFuture<Void> serve(ConsoleRequest request, Reply reply);
    }

    /** What differs between the two. All bodies together, apart from small ones, may take eight times the largest. */
    private record Kind(
            String name,
            int connectionsMax,
            int bodyBytesMax,
            Predicate<HttpRequest> takes,
            Function<Parts, Routes> routes,
            BiConsumer<Reply, String> throttle) {}

    private static final int SMALL_BODY_BYTES = 16 << 10;

    private final Kind kind;
    private final NodeOptions options;
    private final Optional<NodeSecurity> security;
    private volatile Optional<Backend> backend = Optional.empty();
    private volatile @Nullable ConsoleLoop loop;

    /** Owned by the loop. */
    private @Nullable Routes routes;

    // Owned by the HTTP thread. A request counts until its connection is closed and its work is over.
    private int connections;
    private long bodyBytes;

    public static WebApplication console(NodeOptions options, Optional<NodeSecurity> security) {
        return new WebApplication(
                new Kind(
                        "console",
                        64,
                        1 << 20,
                        WebApplication::isConsole,
                        ConsoleRoutes::new,
                        (reply, why) -> reply.fail(ErrorCode.THROTTLED, why)),
                options,
                security);
    }

    public static WebApplication of(RestService service, NodeOptions options, Optional<NodeSecurity> security) {
        RestService.Terms terms = service.terms();
        return new WebApplication(
                new Kind(
                        terms.id(),
                        terms.connectionsMax(),
                        terms.bodyBytesMax(),
                        request -> service.takes(request.uri()),
                        parts -> new RestRoutes(service, parts),
                        (reply, why) ->
                                RestRoutes.send(reply, service.failed(new LograftException(ErrorCode.THROTTLED, why)))),
                options,
                security);
    }

    private WebApplication(Kind kind, NodeOptions options, Optional<NodeSecurity> security) {
        this.kind = kind;
        this.options = options;
        this.security = security;
    }

    /** The broker is ready for requests. From any thread. */
    public void attach(Backend ready) {
        backend = Optional.of(ready);
    }

    @Override
    public boolean takes(HttpRequest request) {
        return kind.takes.test(request);
    }

    private static boolean isConsole(HttpRequest request) {
        String path = ConsoleRequest.path(request.uri());
        // Programs still get the list of pages. The JDK's HttpURLConnection asks for HTML too, and is told apart by "*;
        // q=.2".
        String accept = request.headers().get(HttpHeaderNames.ACCEPT, "");
        return path.startsWith(ConsoleRoutes.API)
                || path.startsWith(ConsoleRoutes.FILES)
                || (path.equals("/") && accept.contains("text/html") && !accept.contains("*; q=.2"));
    }

    @Override
    public void serve(HttpRequest head, ChannelPipeline pipeline) {
        Channel channel = pipeline.channel();
        long announced =
                HttpUtil.isTransferEncodingChunked(head) ? kind.bodyBytesMax : HttpUtil.getContentLength(head, 0L);
        long charge = announced <= SMALL_BODY_BYTES || announced > kind.bodyBytesMax ? 0 : announced;
        ConsoleLoop own = loop();
        // Without keep-alive, the aggregator closes the connection when it refuses a body.
        HttpUtil.setKeepAlive(head, false);
        if (connections >= kind.connectionsMax || bodyBytes + charge > 8L * kind.bodyBytesMax) {
            kind.throttle.accept(
                    new Reply(channel, own),
                    "this node's " + kind.name + " has " + connections + " requests with " + bodyBytes
                            + " bytes, and no capacity for this one; retry, or use another node");
            return;
        }
        connections++;
        bodyBytes += charge;
        ConsoleConnection connection = new ConsoleConnection(request -> CompletableFuture.completedFuture(request)
                .thenComposeAsync(taken -> routes(own).serve(taken, new Reply(channel, own)), own));
        pipeline.addLast(new HttpObjectAggregator((int) Math.max(charge, SMALL_BODY_BYTES), true), connection);
        var unused = channel.closeFuture().addListener(closed -> {
            var unusedRelease = connection
                    .work()
                    .whenCompleteAsync(
                            (done, failure) -> {
                                connections--;
                                bodyBytes -= charge;
                            },
                            channel.eventLoop());
        });
    }

    @Override
    public int connections() {
        return connections;
    }

    /** After the HTTP port has stopped. */
    public void close() {
        Optional.ofNullable(loop).ifPresent(ConsoleLoop::close);
    }

    private ConsoleLoop loop() {
        ConsoleLoop own = loop;
        if (own == null) {
            own = new ConsoleLoop(kind.name);
            loop = own;
        }
        return own;
    }

    private Routes routes(ConsoleLoop own) {
        if (routes == null) {
            routes = kind.routes.apply(new Parts(options, security, () -> backend, own));
        }
        return routes;
    }
}
