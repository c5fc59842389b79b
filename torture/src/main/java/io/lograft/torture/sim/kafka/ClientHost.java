package io.lograft.torture.sim.kafka;

import io.lograft.base.Address;
import io.lograft.base.Net;
import io.lograft.base.sim.SimFailure;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNetwork;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;

/** The process of an application, on a machine of its own. Broker IDs count from 1. */
public final class ClientHost {
    private final SimScheduler scheduler;
    private final SimNode node;
    private final SimLoop loop;
    private final Net net;
    private final SimRng rng;
    private final List<Address> brokers;
    private final ClientRelease release;
    private final String rack;
    private final List<BrokerConnection> connections = new ArrayList<>();

    public ClientHost(
            SimScheduler scheduler,
            SimNetwork network,
            List<Address> brokers,
            SimNode node,
            ClientRelease release,
            String rack) {
        this.rack = rack;
        this.scheduler = scheduler;
        this.node = node;
        this.loop = node.newDataLoop("client");
        this.net = network.net(node);
        this.rng = node.rng("kafka client");
        this.brokers = brokers;
        this.release = release;
    }

    public SimNode node() {
        return node;
    }

    public SimLoop loop() {
        return loop;
    }

    public SimRng rng() {
        return rng;
    }

    public ClientRelease release() {
        return release;
    }

    public long nowMs() {
        return scheduler.nowMs();
    }

    /** Whether a request to this broker is unanswered. */
    public boolean awaits(int broker) {
        return connections.stream().anyMatch(connection -> connection.broker() == broker && connection.inFlight() > 0);
    }

    String rack() {
        return rack;
    }

    int anyBroker() {
        return 1 + rng.nextInt(brokers.size());
    }

    BrokerConnection connect(int broker) {
        connections.removeIf(BrokerConnection::isClosed);
        BrokerConnection connection = new BrokerConnection(
                this, broker, handler -> net.open(brokers.get(broker - 1), AcceptedConnection.FRAMES, handler, loop));
        connections.add(connection);
        return connection;
    }

    void note(String text) {
        scheduler.note(node + " " + text);
    }

    SimFailure violated(String invariant, String what) {
        return scheduler.failure(invariant + " violated for " + node + " (" + release + "): " + what, null);
    }

    /** Fails the run unless the Java client retries after this error. */
    void requireRetriable(Errors error, Object request) {
        if (!(error.exception() instanceof RetriableException)) {
            throw violated("NoFatalError", error + " for " + request);
        }
    }
}
