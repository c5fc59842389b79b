package io.lograft.server.grpc;

import io.lograft.broker.memory.NodeMemory;

/**
 * What the peers of one port may take.
 *
 * @param connectionsMax connections open at once
 * @param connectionsPerIpMax connections open at once from one IP address
 * @param connectionIdleMaxMs a connection without a call is closed after this many ms
 * @param callsPerConnectionMax calls and streams open at once on a connection
 * @param messageBytesMax largest message taken
 * @param memory the pools that connections, requests and responses are charged to
 */
public record PortLimits(
        int connectionsMax,
        int connectionsPerIpMax,
        long connectionIdleMaxMs,
        int callsPerConnectionMax,
        int messageBytesMax,
        NodeMemory memory) {}
