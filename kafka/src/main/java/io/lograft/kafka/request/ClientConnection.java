package io.lograft.kafka.request;

import io.lograft.base.EventLoop;
import io.lograft.broker.BrokerApi;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** A connection, as handlers see it. Owned by its loop. */
public final class ClientConnection {
    private final BrokerApi broker;
    private final int nodeId;
    private final EventLoop loop;
    private final Runnable onResumed;
    private final Map<Class<?>, ConnectionState> states = new LinkedHashMap<>();
    private boolean javaClient;
    private boolean paused;

    public ClientConnection(BrokerApi broker, int nodeId, EventLoop loop, Runnable onResumed) {
        this.broker = broker;
        this.nodeId = nodeId;
        this.loop = loop;
        this.onResumed = onResumed;
    }

    public BrokerApi broker() {
        return broker;
    }

    public int nodeId() {
        return nodeId;
    }

    public EventLoop loop() {
        return loop;
    }

    /** The connection's state of this type, created on first use. */
    public <S extends ConnectionState> S state(Class<S> type, Function<ClientConnection, S> create) {
        return type.cast(states.computeIfAbsent(type, absent -> create.apply(this)));
    }

    /** Takes the software name from ApiVersions. */
    public void identify(String software) {
        javaClient = software.equals("apache-kafka-java");
    }

    public boolean isJavaClient() {
        return javaClient;
    }

    /** Takes no further requests, and keeps the current frame's memory, until {@link #resume}. */
    public void pause() {
        paused = true;
    }

    public void resume() {
        paused = false;
        onResumed.run();
    }

    public boolean isPaused() {
        return paused;
    }

    public void close() {
        states.values().forEach(ConnectionState::close);
    }
}
