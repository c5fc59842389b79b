/**
 * The gRPC front end: translates calls and streams to {@link io.lograft.broker.BrokerApi}, and runs the streams' flow control.
 * Reached only through {@code base}'s network, so that it also runs in the simulator.
 */
package io.lograft.server.service;
