package io.lograft.sql.http.exchange;

import io.lograft.service.access.Login;
import io.lograft.sql.access.Access;
import java.io.Closeable;
import java.io.Flushable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpHeaderValue;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.jspecify.annotations.Nullable;

/** A request and its streamed response, on the request's thread. Writing blocks while the client does not read. */
public final class Exchange implements Closeable {
    public static final int BODY_BYTES_MAX = 1 << 20;

    private static final Duration STALL = Duration.ofSeconds(1);

    private final Request request;
    private final Response response;
    private final @Nullable Login login;
    private @Nullable OutputStream out;
    private volatile long writingSinceNs;
    private volatile @Nullable Thread writer;
    private volatile boolean aborted;
    private volatile boolean failed;

    /** The client has gone, or has stopped reading. */
    public static final class Disconnected extends IOException {
        private static final long serialVersionUID = 1L;

        Disconnected(@Nullable IOException cause) {
            super(cause);
        }
    }

    /** Takes no login if the cluster is not secure. */
    public Exchange(Request request, Response response, @Nullable Login login) {
        this.request = request;
        this.response = response;
        this.login = login;
    }

    /** The caller's rights for one statement. */
    public Access access() {
        return new Access(login);
    }

    /** A header that names media types, in lower case, because their case has no meaning. Empty if the request lacks it. */
    public String mediaTypes(HttpHeader name) {
        return Objects.requireNonNullElse(request.getHeaders().get(name), "").toLowerCase(Locale.ROOT);
    }

    public InputStream input() {
        return Content.Source.asInputStream(request);
    }

    public byte[] body() throws IOException, Refusal {
        byte[] bytes = input().readNBytes(BODY_BYTES_MAX + 1);
        if (bytes.length > BODY_BYTES_MAX) {
            throw new Refusal(HttpStatus.PAYLOAD_TOO_LARGE_413, "the request is larger than 1 MiB; split the script");
        }
        return bytes;
    }

    /** Has no effect once output was sent. */
    public void respond(int status, String contentType) {
        if (!response.isCommitted()) {
            response.setStatus(status);
            response.getHeaders().put(HttpHeader.CONTENT_TYPE, contentType);
        }
    }

    /** For a response that cannot have heartbeats: it may be silent for any time, and {@link #requireConnected} watches the client. */
    public void allowSilence() {
        request.addIdleTimeoutListener(timeout -> false);
        request.addFailureListener(reset -> failed = true);
        if (!isMultiplexed()) {
            // The check would swallow the start of a following request.
            response.getHeaders().put(HttpHeader.CONNECTION, HttpHeaderValue.CLOSE);
        }
    }

    /** Call it only after reading the body. Jetty does not watch an HTTP/1 connection during a request. */
    public void requireConnected() throws Disconnected {
        guarded(() -> failed |= !isMultiplexed() && endPoint().fill(BufferUtil.allocate(1)) < 0);
        if (failed) {
            throw new Disconnected(null);
        }
    }

    private boolean isMultiplexed() {
        return request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2;
    }

    public void write(byte[]... parts) throws Disconnected {
        guarded(() -> {
            for (byte[] part : parts) {
                out().write(part);
            }
        });
    }

    public void flush() throws Disconnected {
        guarded(out());
    }

    /** Disconnects a client on which a write is blocked. May be called from any thread. */
    public synchronized void abortIfStalled() {
        Thread blocked = writer;
        if (blocked == null || System.nanoTime() - writingSinceNs < STALL.toNanos()) {
            return;
        }
        if (isMultiplexed()) {
            // The connection also carries the client's other requests.
            aborted = true;
            blocked.interrupt();
        } else {
            endPoint().close();
        }
    }

    private EndPoint endPoint() {
        return request.getConnectionMetaData().getConnection().getEndPoint();
    }

    private OutputStream out() {
        if (out == null) {
            out = Response.asBufferedOutputStream(request, response);
        }
        return out;
    }

    private void guarded(Flushable action) throws Disconnected {
        if (aborted) {
            throw new Disconnected(null);
        }
        writingSinceNs = System.nanoTime();
        writer = Thread.currentThread();
        try {
            action.flush();
        } catch (IOException failure) {
            throw new Disconnected(failure);
        } finally {
            synchronized (this) {
                writer = null;
                if (aborted) {
                    var unused = Thread.interrupted();
                }
            }
        }
    }

    /** Ends the response, unless nothing was written: a refusal can then still be sent. */
    @Override
    public void close() throws IOException {
        if (aborted) {
            throw new Disconnected(null);
        }
        if (out != null) {
            out.close();
        }
    }
}
