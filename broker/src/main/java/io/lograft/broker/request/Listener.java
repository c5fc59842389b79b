package io.lograft.broker.request;

import io.lograft.base.Address;
import io.lograft.metadata.image.BrokerImage;

/** The port on which a caller connected. Responses name brokers by their address on the same listener. */
public record Listener(String name) {
    /** The client port. */
    public static final Listener DEFAULT = new Listener("default");

    /** The node port, on which gateways forward their callers' requests. */
    public static final Listener NODE = new Listener("node");

    /** A broker that has not published this listener is named by its default address. */
    public Address addressOf(BrokerImage broker) {
        return equals(NODE) ? broker.nodeAddress() : broker.listeners().getOrDefault(name, broker.clientAddress());
    }
}
