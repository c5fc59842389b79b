package io.lograft.server.console;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.text.Values;
import io.lograft.console.api.ApiJson;
import io.lograft.console.api.Lines;
import io.lograft.console.web.Assets.Asset;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** The response to one request, whole or streamed. It closes the connection. Owned by the console's loop, unless the HTTP thread refuses the request. */
final class Reply implements Lines {
    static final String JSON = "application/json";
    static final String JSON_LINES = "application/x-ndjson";

    private static final Logger LOG = LogManager.getLogger(Reply.class);
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private final Channel channel;
    private final EventLoop loop;
    private boolean begun;
    private boolean ended;

    Reply(Channel channel, EventLoop loop) {
        this.channel = channel;
        this.loop = loop;
    }

    void json(String body) {
        json(200, body);
    }

    void json(int status, String body) {
        whole(head(status, JSON), body);
    }

    /** For programs rather than pages. */
    void text(int status, String contentType, String body) {
        HttpResponse head = head(status, contentType);
        if (status == HttpResponseStatus.UNAUTHORIZED.code()) {
            head.headers().set(HttpHeaderNames.WWW_AUTHENTICATE, "Basic realm=\"Lograft\", charset=\"UTF-8\"");
        }
        whole(head, body);
    }

    void asset(Asset asset, boolean cached) {
        HttpResponse head = head(cached ? 304 : 200, asset.contentType());
        head.headers()
                .set(HttpHeaderNames.CACHE_CONTROL, "no-cache")
                .set(HttpHeaderNames.ETAG, asset.etag())
                .set(HttpHeaderNames.VARY, "Accept");
        whole(head, cached ? "" : asset.text());
    }

    /** Tells the client what is wrong with its request; anything else is a defect, which is logged. */
    void fail(Throwable failure) {
        Throwable cause = LoopFutures.unwrap(failure);
        if (cause instanceof LograftException known) {
            fail(known.code(), String.valueOf(known.getMessage()));
        } else if (cause instanceof IllegalArgumentException) {
            fail(
                    ErrorCode.INVALID_REQUEST,
                    "the request is malformed: " + Values.shown(String.valueOf(cause.getMessage())));
        } else {
            LOG.error("The console failed to serve a request.", cause);
            fail(ErrorCode.UNKNOWN, "the console failed; the node's log has the details");
        }
    }

    void fail(ErrorCode code, String message) {
        if (begun) {
            send(ApiJson.error(code, message));
            end();
            return;
        }
        HttpResponse head = head(status(code), JSON);
        if (code == ErrorCode.UNAUTHENTICATED) {
            // Basic would make a browser show a dialog of its own.
            head.headers().set(HttpHeaderNames.WWW_AUTHENTICATE, "Bearer");
        }
        whole(head, ApiJson.error(code, message));
    }

    private static int status(ErrorCode code) {
        return switch (code) {
            case UNAUTHENTICATED -> 401;
            case NOT_ALLOWED -> 403;
            case UNKNOWN_TOPIC, UNKNOWN_PARTITION, UNKNOWN_GROUP -> 404;
            case TOPIC_EXISTS, GROUP_NOT_EMPTY -> 409;
            case THROTTLED -> 429;
            case UNKNOWN, UNKNOWN_OUTCOME -> 500;
            default -> code.retriable() ? 503 : 400;
        };
    }

    /** Starts a streamed response, unless one has been started. */
    void begin(int status, String contentType) {
        if (!begun) {
            HttpResponse head = head(status, contentType);
            HttpUtil.setTransferEncodingChunked(head, true);
            begin(head);
        }
    }

    /** Runs {@code then} on the loop once the socket has taken the bytes. */
    void write(ByteBuffer[] bytes, Runnable then) {
        if (!ended) {
            var unused = write(new DefaultHttpContent(Unpooled.copiedBuffer(bytes)))
                    .addListener(done -> {
                        if (done.isSuccess()) {
                            loop.execute(then);
                        }
                    });
        }
    }

    /** Whether the client has closed the connection. */
    boolean isGone() {
        return !channel.isActive();
    }

    @Override
    public boolean isReady() {
        return channel.isWritable();
    }

    @Override
    public void send(String line) {
        begin(200, JSON_LINES);
        write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void end() {
        if (!ended) {
            ended = true;
            var unused = write(LastHttpContent.EMPTY_LAST_CONTENT).addListener(ChannelFutureListener.CLOSE);
        }
    }

    @Override
    public void onClosed(Runnable task) {
        var unused = channel.closeFuture().addListener(closed -> loop.execute(task));
    }

    private void whole(HttpResponse head, String body) {
        if (!begun) {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            HttpUtil.setContentLength(head, bytes.length);
            begin(head);
            write(bytes);
            end();
        }
    }

    private void begin(HttpResponse head) {
        begun = true;
        var unused = write(head);
    }

    private void write(byte[] bytes) {
        if (!ended) {
            var unused = write(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes)));
        }
    }

    private ChannelFuture write(HttpObject part) {
        return channel.writeAndFlush(part).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    private static HttpResponse head(int status, String contentType) {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
        head.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, contentType)
                .set(HttpHeaderNames.CONNECTION, "close")
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .set(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY)
                .set("x-content-type-options", "nosniff")
                .set("cross-origin-resource-policy", "same-origin")
                .set("referrer-policy", "same-origin");
        return head;
    }
}
