package io.lograft.cli.common;

import io.lograft.base.Address;
import io.lograft.client.BrokerDescription;
import picocli.CommandLine.Option;

/** Where nodes answer over HTTP, which the cluster does not tell. */
public final class HttpPortOption {
    private static final int ABOVE_CLIENT_PORT = 3;

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            description = "The http.port of all nodes. Default: each node's client.port + 3.")
    private Integer port;

    public Address of(BrokerDescription broker) {
        Address clients = broker.address();
        return new Address(clients.host(), port == null ? clients.port() + ABOVE_CLIENT_PORT : port);
    }
}
