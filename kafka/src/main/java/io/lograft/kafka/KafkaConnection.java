package io.lograft.kafka;

import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.Peer;
import io.lograft.broker.login.Logins;
import io.lograft.broker.login.Transport;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.QuotaPause;
import io.lograft.kafka.metadata.ApiVersionsHandler;
import io.lograft.kafka.request.ClientConnection;
import io.lograft.kafka.request.ClientConnection.Intake;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.Route;
import io.lograft.kafka.sasl.SaslSession;
import io.lograft.kafka.wire.Frame;
import io.lograft.kafka.wire.KafkaApi;
import io.lograft.kafka.wire.RequestReader;
import io.lograft.kafka.wire.ResponseWriter;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one connection, answered in order. Consecutive produce requests run at the same time, so that they share a sync;
 * any other request runs alone. A request that cannot be parsed or translated closes this connection only. Owned by its loop.
 */
final class KafkaConnection implements KafkaSession {
    private static final Logger LOG = LogManager.getLogger(KafkaConnection.class);
    private static final int PIPELINED_MAX = 1_024;

    private static final Set<KafkaApi> SENT_BY_PRODUCERS =
            EnumSet.of(KafkaApi.PRODUCE, KafkaApi.METADATA, KafkaApi.API_VERSIONS);

    private static final int EXCHANGE_BYTES = 256;
    private static final int SMALL_PRODUCE_BYTES = 16 << 10;
    private static final int LOGIN_FRAME_BYTES_MAX = 64 << 10;

    private final KafkaFrontEnd frontEnd;
    private final Link<List<ByteBuffer>> link;
    private final SaslSession sasl;
    private final boolean loginOptional;
    private final QuotaPause pause;
    private final EventLoop loop;
    private final ClientConnection client;
    private final ConnectionMemory memory;
    private final ArrayDeque<Exchange> exchanges = new ArrayDeque<>(2);
    private boolean advanceScheduled;
    private boolean halfClosed;
    private boolean closed;

    private final class Exchange {
        final KafkaApi api;
        final int correlationId;
        final KafkaRequest request;
        final long bytes;

        /** A SASL message without headers. */
        boolean bare;

        final long arrivedNs = loop.clock().monotonicNs();

        /** Null once it has been called. */
        @Nullable
        Supplier<CompletableFuture<? extends ApiMessage>> handler;

        /** Null before the handler is called, and once the response is queued. */
        @Nullable
        CompletableFuture<? extends ApiMessage> response;

        Exchange(KafkaApi api, int correlationId, KafkaRequest request, long bytes) {
            this.api = api;
            this.correlationId = correlationId;
            this.request = request;
            this.bytes = bytes;
        }
    }

    KafkaConnection(
            KafkaFrontEnd frontEnd,
            Link<List<ByteBuffer>> link,
            Transport transport,
            @Nullable Logins logins,
            EventLoop loop) {
        this.frontEnd = frontEnd;
        this.link = link;

        this.loop = loop;
        this.client =
                new ClientConnection(frontEnd.broker(), frontEnd.nodeId(), loop, this::gateReading, link::afterSent);
        this.memory = new ConnectionMemory(frontEnd.broker().memory().connections());
        this.sasl = client.state(SaslSession.class, own -> new SaslSession(own, logins, transport, this::close));
        this.loginOptional = logins == null || logins.admitsWithoutCredentials(transport);
        this.pause = new QuotaPause(loop, this::gateReading);
    }

    @Override
    public int frameBytesMax() {
        return loginOptional || sasl.isLoggedIn()
                ? Frame.bytesMax(frontEnd.broker().memory().batchBytesMax())
                : LOGIN_FRAME_BYTES_MAX;
    }

    @Override
    public void onMessage(Frame frame) {
        memory.addFrame(frame.memory());
        Exchange exchange;
        try {
            requireFeatureLevel();
            exchange = sasl.expectsBareToken() ? bareToken(frame.bytes()) : parse(frame.bytes());
        } catch (LograftException refused) {
            close(refused.code(), String.valueOf(refused.getMessage()));
            return;
        } catch (RuntimeException malformed) {
            close(
                    ErrorCode.INVALID_REQUEST,
                    "a request is malformed or too large (" + malformed + "); check the client");
            return;
        }
        exchanges.add(exchange);
        // A small produce request that does not fit ends the pipelining instead: the produce pool bounds how many are
        // in progress.
        if (!memory.hold(exchange.bytes)
                && (exchange.api != KafkaApi.PRODUCE || exchange.bytes > SMALL_PRODUCE_BYTES)) {
            close(ErrorCode.THROTTLED, frontEnd.broker().memory().connectionsFull());
            return;
        }
        if (exchange.api == KafkaApi.PRODUCE || exchanges.size() == 1) {
            start(exchange);
        }
        gateReading();
    }

    /** Below the level, Metadata could name brokers that do not speak this protocol. */
    private void requireFeatureLevel() {
        ClusterImage image = frontEnd.broker().metadata().image();
        if (image.broker(frontEnd.nodeId()) == null) {
            throw new LograftException(ErrorCode.NOT_READY, "the broker has not joined its cluster yet");
        }
        if (image.level().number() < FeatureLevel.KAFKA_PROTOCOL) {
            throw new LograftException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "the Kafka protocol needs feature level " + FeatureLevel.KAFKA_PROTOCOL + ", and the cluster is at "
                            + image.level().number() + "; upgrade all nodes, then run `lograft feature upgrade`");
        }
    }

    private Exchange bareToken(ByteBuffer frame) {
        byte[] token = new byte[frame.remaining()];
        frame.get(token);
        KafkaRequest request = newRequest(sasl.peerFor(KafkaApi.SASL_AUTHENTICATE), "", (short) 0);
        Exchange exchange = new Exchange(KafkaApi.SASL_AUTHENTICATE, 0, request, EXCHANGE_BYTES + token.length);
        exchange.bare = true;
        exchange.handler = () -> sasl.authenticate(new SaslAuthenticateRequestData().setAuthBytes(token), request);
        return exchange;
    }

    private Exchange parse(ByteBuffer frame) {
        short key = frame.getShort(frame.position());
        short version = frame.getShort(frame.position() + 2);
        Route<?> route = frontEnd.routes().of(key);
        if (route != null && route.api().supports(version)) {
            return parse(route, version, new RequestReader(frame));
        }
        if (key != KafkaApi.API_VERSIONS.key()) {
            throw new LograftException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "API " + key + " version " + version
                            + " is not supported; see docs/reference/kafka-compatibility.md");
        }
        KafkaRequest request = newRequest(sasl.peerFor(KafkaApi.API_VERSIONS), "", (short) 0);
        Exchange exchange =
                new Exchange(KafkaApi.API_VERSIONS, frame.getInt(frame.position() + 4), request, EXCHANGE_BYTES);
        exchange.handler = () -> CompletableFuture.completedFuture(
                ApiVersionsHandler.unsupportedVersion(frontEnd.routes().apis(), request));
        return exchange;
    }

    private <Q extends ApiMessage> Exchange parse(Route<Q> route, short version, RequestReader reader) {
        Peer peer = sasl.peerFor(route.api());
        RequestHeaderData header = new RequestHeaderData(reader, route.api().requestHeaderVersion(version));
        Q message = route.newMessage().get();
        message.read(reader, version);
        KafkaRequest request = newRequest(peer, Objects.requireNonNullElse(header.clientId(), ""), version);
        long bytes = reader.parsedBytes() - (route.api() == KafkaApi.PRODUCE ? reader.recordBytes() : 0);
        Exchange exchange = new Exchange(route.api(), header.correlationId(), request, EXCHANGE_BYTES + bytes);
        exchange.handler = () -> route.handler().handle(message, request);
        return exchange;
    }

    private KafkaRequest newRequest(Peer peer, String clientId, short version) {
        return new KafkaRequest(client, new Caller(peer, frontEnd.listener(), clientId, pause), version);
    }

    private void start(Exchange exchange) {
        var handler = Objects.requireNonNull(exchange.handler);
        exchange.handler = null;
        CompletableFuture<? extends ApiMessage> response;
        try {
            response = handler.get();
        } catch (RuntimeException failure) {
            response = CompletableFuture.failedFuture(failure);
        }
        exchange.response = response;
        var unused = response.whenComplete((message, failure) -> onCompleted(exchange));
    }

    /**
     * A response that no pool covers is queued, and so charged, in the task that built it. Otherwise every connection of the loop could
     * hold one, for example with the metadata of all topics. Its request ran alone, so it is the next in order.
     */
    private void onCompleted(Exchange exchange) {
        scheduleAdvance();
        if (!closed && exchange.api != KafkaApi.PRODUCE && exchange.api != KafkaApi.FETCH) {
            try {
                respond(exchange);
            } catch (RuntimeException | Error failure) {
                // The future that calls this would swallow it.
                loop.execute(() -> {
                    throw failure;
                });
            }
        }
    }

    private void scheduleAdvance() {
        if (!advanceScheduled) {
            advanceScheduled = true;
            loop.execute(this::advance);
        }
    }

    private void advance() {
        advanceScheduled = false;
        while (!exchanges.isEmpty()) {
            Exchange first = exchanges.element();
            if (first.handler != null) {
                start(first);
            } else if (first.response == null || first.response.isDone()) {
                exchanges.remove();
                memory.hold(-first.bytes);
                respond(first);
                first.request.finish();
            } else {
                break;
            }
        }
        gateReading();
    }

    private void respond(Exchange exchange) {
        CompletableFuture<? extends ApiMessage> response = exchange.response;
        if (response == null) {
            return;
        }
        exchange.response = null;
        KafkaRequest request = exchange.request;
        List<ByteBuffer> frame;
        try {
            ApiMessage body = response.join();
            if (exchange.bare) {
                sendBareToken((SaslAuthenticateResponseData) body);
                return;
            }
            if (body instanceof ProduceResponseData produced) {
                produced.setThrottleTimeMs(pause.remainingMs());
            } else if (body instanceof FetchResponseData fetched) {
                fetched.setThrottleTimeMs(pause.remainingMs());
            } else if (body instanceof ShareFetchResponseData shared) {
                shared.setThrottleTimeMs(pause.remainingMs());
            }
            frame = request.isResponseExpected()
                    ? ResponseWriter.write(exchange.api, request.version(), exchange.correlationId, body)
                    : List.of();
        } catch (RuntimeException failure) {
            onFailed(exchange, LoopFutures.unwrap(failure));
            return;
        }
        Errors error = request.firstError();
        frontEnd.observer()
                .onAnswered(
                        exchange.api,
                        loop.clock().monotonicNs() - exchange.arrivedNs,
                        error == Errors.NONE ? null : error.name());
        if (request.isResponseExpected()) {
            link.send(frame);
        } else if (error != Errors.NONE && !halfClosed) {
            close(
                    ErrorCode.INVALID_REQUEST,
                    "a produce request with acks=0 failed with " + error
                            + "; closing the connection to notify the producer");
        }
    }

    /** That form has no errors: the client sees only the disconnect. */
    private void sendBareToken(SaslAuthenticateResponseData response) {
        if (response.errorCode() == Errors.NONE.code()) {
            byte[] token = response.authBytes();
            link.send(List.of(ByteBuffer.allocate(Integer.BYTES + token.length)
                    .putInt(token.length)
                    .put(token)
                    .flip()));
        }
    }

    private void onFailed(Exchange exchange, Throwable failure) {
        if (failure instanceof LograftException refused) {
            close(refused.code(), String.valueOf(refused.getMessage()));
            return;
        }
        LOG.debug("{} failed.", exchange.api, failure);
        loop.onContainedDefect(failure);
        close(
                ErrorCode.UNKNOWN,
                exchange.api + " version " + exchange.request.version() + " failed (" + failure
                        + "); report this as a bug");
    }

    private void gateReading() {
        if (closed) {
            return;
        }
        if (client.intake() == Intake.OPEN) {
            memory.releaseFrames();
        }
        boolean pipelining = !exchanges.isEmpty() && exchanges.getLast().api == KafkaApi.PRODUCE;
        if (halfClosed && !exchanges.isEmpty() && !SENT_BY_PRODUCERS.contains(exchanges.element().api)) {
            close(ErrorCode.NONE, "");
            return;
        }
        boolean space = exchanges.size() < PIPELINED_MAX && memory.mayPipeline();
        // A half-closed connection ends when it reads and finds nothing, which would drop the requests that it holds.
        boolean taking = client.intake() == Intake.OPEN
                || (client.intake() == Intake.HOLDING && !halfClosed && memory.mayHoldAnotherFrame());
        link.setReading(
                taking && !pause.isActive() && link.isReady() && (exchanges.isEmpty() || (pipelining && space)));
    }

    @Override
    public void onReady() {
        gateReading();
    }

    /** A producer with {@code acks=0} closes as soon as it has sent: the requests that have arrived must still be appended. */
    @Override
    public boolean onHalfClosed() {
        halfClosed = true;
        gateReading();
        return !closed;
    }

    @Override
    public void onClosed(Closed cause) {
        if (closed) {
            return;
        }
        closed = true;
        memory.releaseAll();
        client.close();
        pause.cancel();
        exchanges.forEach(exchange -> exchange.request.finish());
        exchanges.clear();
    }

    private void close(ErrorCode code, String why) {
        if (closed) {
            return;
        }
        onClosed(Closed.normally());
        link.closeWithError(code, why);
    }
}
