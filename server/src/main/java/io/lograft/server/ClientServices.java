package io.lograft.server;

import io.grpc.BindableService;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionService;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.lograft.base.NetServer;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.request.Listener;
import io.lograft.client.grpc.MethodTable;
import io.lograft.kafka.KafkaFrontEnd;
import io.lograft.proto.Rpc;
import io.lograft.server.console.Backend;
import io.lograft.server.grpc.GrpcServer;
import io.lograft.server.grpc.PortGuard;
import io.lograft.server.kafka.KafkaPort;
import io.lograft.server.metrics.KafkaMetrics;
import io.lograft.server.options.LimitOptions;
import io.lograft.server.security.PortTls;
import io.lograft.server.service.GrpcFrontEnd;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** The table of what is served on the client port, and to the gateways of other nodes on the node port. */
@NullMarked
final class ClientServices {
    private final HealthStatusManager health = new HealthStatusManager();
    private final BrokerApi broker;

    private final NodeParts parts;
    private final KafkaMetrics kafkaMetrics;

    ClientServices(BrokerApi broker, NodeParts parts) {
        this.broker = broker;
        this.parts = parts;
        this.kafkaMetrics = parts.metrics().kafka();
        setServing(() -> false);
    }

    /** Registers everything with a client port. */
    void serve(GrpcServer port, Listener listener) {
        serveApi(port, listener);
        port.serve(health.getHealthService());
        port.serve(ProtoReflectionServiceV1.newInstance());
        port.serve(reflectionForOldTools());
        KafkaFrontEnd kafka = new KafkaFrontEnd(broker, parts.options().nodeId().value(), listener, kafkaMetrics);
        KafkaPort kafkaPort = new KafkaPort(
                kafka,
                parts.threads().data(),
                parts.memory(),
                parts.options().get(LimitOptions.CONNECTION_IDLE_MAX),
                port::onRejected);
        port.serveOtherProtocol(kafkaPort);
        parts.security().ifPresent(security -> {
            PortTls tls = security.clientPort(listener);
            port.secure(PortGuard.ofClients(tls, security.logins(), broker::onAccessChange));
            kafkaPort.secure(tls, security.logins());
        });
    }

    private void serveApi(NetServer port, Listener listener) {
        GrpcFrontEnd frontEnd = new GrpcFrontEnd(broker, listener);
        frontEnd.serveClients(port);
        parts.gateway()
                .orElseThrow()
                .serve(
                        frontEnd.withQuotas(port),
                        frontEnd.acceptor(Rpc.INIT_PRODUCER),
                        broker.partitions().schemas()::check,
                        frontEnd::reserveState);
    }

    Backend forConsole() {
        return new Backend(
                broker,
                port -> serveApi(port, Listener.DEFAULT),
                parts.net().clients(),
                parts.options().nodeAddress());
    }

    @SuppressWarnings("deprecation") // Tools of before 2023 know no other version.
    private static BindableService reflectionForOldTools() {
        return ProtoReflectionService.newInstance();
    }

    /** Registers with the node port what gateways and transaction coordinators use. */
    void serveGateways(NetServer nodePort) {
        new GrpcFrontEnd(broker, Listener.NODE).serveGateways(nodePort);
        broker.servePeers(nodePort);
    }

    /** What {@code grpc.health.v1} answers, for the node as a whole and for each of its services. A later call sees a later state. */
    synchronized void setServing(BooleanSupplier serving) {
        ServingStatus status = serving.getAsBoolean() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
        health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
        MethodTable.publicServices().forEach(service -> health.setStatus(service.getName(), status));
    }
}
