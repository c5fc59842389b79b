package io.lograft.server.console;

import io.lograft.base.Address;
import io.lograft.base.NetServer;
import io.lograft.broker.BrokerApi;
import io.lograft.client.grpc.GrpcNet;
import java.util.function.Consumer;

/**
 * What the console needs of a broker.
 *
 * @param services registers the calls and streams of the client port
 * @param nodes reaches node ports
 */
public record Backend(BrokerApi broker, Consumer<NetServer> services, GrpcNet nodes, Address nodeAddress) {}
