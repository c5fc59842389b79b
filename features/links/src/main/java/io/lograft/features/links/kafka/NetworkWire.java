package io.lograft.features.links.kafka;

import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Kafka's own network client, with its TLS and SASL, on a thread that it keeps until it is closed. Thread-safe. */
public final class NetworkWire implements Wire {
    private static final int CONNECT_TIMEOUT_MS = 5_000;
    private static final int REQUEST_TIMEOUT_MS = 15_000;
    private static final int IN_FLIGHT_MAX = 64;
    private static final long BACKOFF_MIN_MS = 50;
    private static final long BACKOFF_MAX_MS = 1_000;
    private static final long IDLE_MAX_MS = 300_000;
    private static final long POLL_MS = 100;

    private record Lane(Address broker, boolean waits) {}

    private record Pending(
            Lane lane, AbstractRequest.Builder<?> request, long deadlineMs, CompletableFuture<ApiMessage> response) {}

    private final SourceProperties properties;
    private final Executor threads;
    private final EventLoop loop;
    private final ResponseMemory memory;
    private final Queue<Pending> submitted = new ConcurrentLinkedQueue<>();
    private final Set<Pending> unanswered = ConcurrentHashMap.newKeySet();
    private final Map<Lane, Node> nodes = new HashMap<>();
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile @Nullable NetworkClient polling;
    private volatile boolean closed;

    /** {@code threads} runs a task that blocks. */
    public NetworkWire(SourceProperties properties, Executor threads, EventLoop loop, ResponseMemory memory) {
        this.properties = properties;
        this.threads = threads;
        this.loop = loop;
        this.memory = memory;
    }

    @Override
    public CompletableFuture<ApiMessage> send(
            Address broker, ApiMessage request, int oldestVersion, int newestVersion, boolean waits) {
        CompletableFuture<ApiMessage> response = new CompletableFuture<>();
        Pending pending = new Pending(
                new Lane(broker, waits),
                new Builder(request, oldestVersion, newestVersion),
                Time.SYSTEM.hiResClockMs() + REQUEST_TIMEOUT_MS,
                response);
        unanswered.add(pending);
        submitted.add(pending);
        startOrWake();
        return response;
    }

    private void startOrWake() {
        NetworkClient client = polling;
        if (running.compareAndSet(false, true)) {
            threads.execute(this::run);
        } else if (client != null) {
            client.wakeup();
        }
    }

    @Override
    public void close() {
        closed = true;
        startOrWake();
    }

    /** After a failure, the next request starts over with a new client. */
    private void run() {
        String ended = "the connection to the source was closed";
        try (Metrics metrics = new Metrics()) {
            if (!closed) {
                poll(metrics);
            }
        } catch (RuntimeException failed) {
            ended = "the connection to the source cannot be set up: " + properties.explain(failed);
            Time.SYSTEM.sleep(BACKOFF_MAX_MS);
        } catch (Error fatal) {
            loop.execute(() -> {
                throw fatal;
            });
        }
        properties.release();
        running.set(false);
        for (Pending pending : unanswered) {
            fail(pending, ended);
        }
        submitted.removeIf(pending -> !unanswered.contains(pending));
    }

    private void poll(Metrics metrics) {
        LogContext log = new LogContext("[link] ");
        Selector selector = new Selector(
                memory.responseBytesMax(),
                IDLE_MAX_MS,
                metrics,
                Time.SYSTEM,
                "link",
                Map.of(),
                false,
                false,
                ClientUtils.createChannelBuilder(properties.acquire(), Time.SYSTEM, log),
                memory,
                log);
        try (NetworkClient client = new NetworkClient(
                selector,
                new ManualMetadataUpdater(),
                "lograft-link",
                IN_FLIGHT_MAX,
                BACKOFF_MIN_MS,
                BACKOFF_MAX_MS,
                Selectable.USE_DEFAULT_BUFFER_SIZE,
                Selectable.USE_DEFAULT_BUFFER_SIZE,
                REQUEST_TIMEOUT_MS,
                CONNECT_TIMEOUT_MS,
                CONNECT_TIMEOUT_MS,
                Time.SYSTEM,
                true,
                new ApiVersions(),
                log,
                MetadataRecoveryStrategy.NONE)) {
            polling = client;
            while (!closed) {
                submitted.removeIf(pending -> !unanswered.contains(pending) || send(client, pending));
                try {
                    client.poll(POLL_MS, Time.SYSTEM.milliseconds());
                } finally {
                    releaseOnceHandled(List.copyOf(selector.completedReceives()));
                }
            }
        } finally {
            polling = null;
        }
    }

    /** The loop runs this after the responses' handlers. */
    private void releaseOnceHandled(List<NetworkReceive> responses) {
        if (!responses.isEmpty()) {
            loop.execute(() -> responses.forEach(response -> Utils.closeQuietly(response, "a response")));
        }
    }

    /** False while the request must wait for its connection. */
    private boolean send(NetworkClient client, Pending pending) {
        Address broker = pending.lane().broker();
        Node node = nodes.computeIfAbsent(pending.lane(), lane -> new Node(nodes.size(), broker.host(), broker.port()));
        long nowMs = Time.SYSTEM.milliseconds();
        if (client.ready(node, nowMs)) {
            client.send(
                    client.newClientRequest(
                            node.idString(),
                            pending.request(),
                            nowMs,
                            true,
                            REQUEST_TIMEOUT_MS,
                            response -> complete(pending, response)),
                    nowMs);
            return true;
        }
        if (!client.connectionFailed(node) && Time.SYSTEM.hiResClockMs() < pending.deadlineMs()) {
            return false;
        }
        AuthenticationException refusal = client.authenticationException(node);
        fail(
                pending,
                refusal != null
                        ? "the login at the source's broker " + broker + " failed: " + properties.explain(refusal)
                        : "cannot connect to the source's broker " + broker
                                + "; check the address, that this cluster's brokers reach it, and security.protocol");
        return true;
    }

    private void complete(Pending pending, ClientResponse response) {
        String broker = "the source's broker " + pending.lane().broker();
        if (response.versionMismatch() != null) {
            fail(
                    pending,
                    ErrorCode.UNSUPPORTED_VERSION,
                    broker + " lacks a needed version of " + pending.request().apiKey().name
                            + "; links need Kafka 2.4 or newer");
        } else if (!response.hasResponse()) {
            fail(
                    pending,
                    broker
                            + (response.wasTimedOut()
                                    ? " did not respond in time"
                                    : " closed the connection; if that lasts, check security.protocol"));
        } else if (unanswered.remove(pending)) {
            loop.execute(
                    () -> pending.response().complete(response.responseBody().data()));
        }
    }

    private void fail(Pending pending, String why) {
        fail(pending, ErrorCode.UNREACHABLE, why);
    }

    private void fail(Pending pending, ErrorCode code, String why) {
        if (unanswered.remove(pending)) {
            loop.execute(() -> pending.response().completeExceptionally(new LograftException(code, why)));
        }
    }

    /** A request of any API. */
    private static final class Builder extends AbstractRequest.Builder<AbstractRequest> {
        private final ApiMessage message;

        Builder(ApiMessage message, int oldestVersion, int newestVersion) {
            super(ApiKeys.forId(message.apiKey()), (short) oldestVersion, (short) newestVersion);
            this.message = message;
        }

        @Override
        public AbstractRequest build(short version) {
            return new AbstractRequest(apiKey(), version) {
                @Override
                public ApiMessage data() {
                    return message;
                }

                @Override
                public AbstractResponse getErrorResponse(int throttleTimeMs, Throwable failure) {
                    throw new UnsupportedOperationException("only brokers answer requests");
                }
            };
        }
    }
}
