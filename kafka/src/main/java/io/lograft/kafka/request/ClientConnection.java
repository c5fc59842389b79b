package io.lograft.kafka.request;

import io.lograft.base.EventLoop;
import io.lograft.broker.BrokerApi;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** A connection, as handlers see it. Owned by its loop. */
public final class ClientConnection {
    /** Whether the connection takes further requests, and keeps the memory of their frames. */
    public enum Intake {
        /** A frame's memory is released once it is parsed. */
        OPEN,
        /** Requests are not charged to another pool yet: frames stay charged, and a limited number more are taken. */
        HOLDING,
        /** Frames stay charged, and no more are taken. */
        PAUSED
    }

    private final BrokerApi broker;
    private final int nodeId;
    private final EventLoop loop;
    private final Runnable onIntakeChanged;
    private final Consumer<Runnable> afterSent;
    private final Map<Class<?>, ConnectionState> states = new LinkedHashMap<>();
    private boolean javaClient;
    private boolean identified;
    private long doubtedVersion = -1;
    private Intake intake = Intake.OPEN;

    public ClientConnection(
            BrokerApi broker, int nodeId, EventLoop loop, Runnable onIntakeChanged, Consumer<Runnable> afterSent) {
        this.afterSent = afterSent;
        this.broker = broker;
        this.nodeId = nodeId;
        this.loop = loop;
        this.onIntakeChanged = onIntakeChanged;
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

    /** As {@link io.lograft.base.Link#afterSent}, for the responses so far. */
    public void afterSent(Runnable task) {
        afterSent.accept(task);
    }

    /** Takes the software name from ApiVersions. */
    public void identify(String software) {
        javaClient = software.equals("apache-kafka-java");
        identified = !software.isEmpty();
    }

    /** Whether the client has named its software (KIP-511). */
    public boolean isIdentified() {
        return identified;
    }

    public boolean isJavaClient() {
        return javaClient;
    }

    /** This node refused a write to a partition that its metadata says it leads, as it does when it has lost the controller. */
    public void doubtLeadership() {
        doubtedVersion = broker.metadata().image().version();
    }

    /** Whether that happened since the last call, and no newer metadata has arrived. */
    public boolean takeLeadershipDoubt() {
        boolean doubted = doubtedVersion == broker.metadata().image().version();
        doubtedVersion = -1;
        return doubted;
    }

    public void setIntake(Intake next) {
        if (intake != next) {
            intake = next;
            onIntakeChanged.run();
        }
    }

    public Intake intake() {
        return intake;
    }

    public void close() {
        states.values().forEach(ConnectionState::close);
    }
}
