package io.lograft.server.console;

import com.google.common.base.Suppliers;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Passes requests to the SQL server or a Connect worker, with the user's own login, and streams the response back. */
final class ServiceProxy {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);

    /** Until the response starts. A query may wait two minutes for a slot. */
    private static final Duration RESPONSE_LIMIT = Duration.ofMinutes(3);

    /** @param name as in {@code lograft up --with NAME} and {@code console.NAME.url} */
    record Service(String name, String command, Optional<URI> url) {}

    private final Supplier<HttpClient> client;
    private final EventLoop loop;

    ServiceProxy(Optional<SSLContext> tls, EventLoop loop) {
        this.loop = loop;
        this.client = Suppliers.memoize(() -> {
            HttpClient.Builder builder = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .connectTimeout(CONNECT_LIMIT);
            tls.ifPresent(builder::sslContext);
            return builder.build();
        })::get;
    }

    void forward(Service service, String path, ConsoleRequest request, String authorization, Reply reply) {
        String start = "start it with `lograft up --with " + service.name() + "`, or run `" + service.command()
                + "` and set console." + service.name() + ".url";
        URI base = service.url()
                .orElseThrow(() -> new LograftException(
                        ErrorCode.UNREACHABLE, "this node knows no " + service.name() + " service; " + start));
        HttpRequest.Builder forwarded = HttpRequest.newBuilder(URI.create(base + path))
                .timeout(RESPONSE_LIMIT)
                .header("Content-Type", Reply.JSON)
                .method(
                        request.method(),
                        request.body().isEmpty()
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(request.body()));
        if (!authorization.isEmpty()) {
            if (!base.getScheme().equals("https")) {
                throw new LograftException(
                        ErrorCode.NOT_ALLOWED,
                        "logins are passed on over TLS only, and console." + service.name() + ".url is " + base
                                + "; use https://");
            }
            forwarded.header("Authorization", authorization);
        }
        CompletableFuture<HttpResponse<Void>> response = client.get().sendAsync(forwarded.build(), head -> {
            boolean lines = head.headers().firstValue("Content-Type").orElse("").contains("ndjson");
            loop.execute(() -> reply.begin(head.statusCode(), lines ? Reply.JSON_LINES : Reply.JSON));
            return HttpResponse.BodySubscribers.fromSubscriber(new Relay(reply));
        });
        reply.onClosed(() -> response.cancel(true));
        var unused = response.whenCompleteAsync(
                (done, failure) -> {
                    if (failure == null) {
                        reply.end();
                    } else {
                        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
                        reply.fail(
                                ErrorCode.UNREACHABLE,
                                "no " + service.name() + " service answers at " + base + " ("
                                        + Objects.requireNonNullElse(cause.getMessage(), "connection refused") + "); "
                                        + start);
                    }
                },
                loop);
    }

    /** Asks for more of the body only when the client has taken the last part. Closing the connection cancels a query. */
    private final class Relay implements Flow.Subscriber<List<ByteBuffer>> {
        private final Reply reply;
        private volatile Runnable more = () -> {};

        Relay(Reply reply) {
            this.reply = reply;
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            more = () -> subscription.request(1);
            loop.execute(() -> reply.onClosed(subscription::cancel));
            more.run();
        }

        @Override
        public void onNext(List<ByteBuffer> parts) {
            loop.execute(() -> reply.write(parts.toArray(ByteBuffer[]::new), more));
        }

        /** The response's future reports it. */
        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onComplete() {}
    }
}
