package io.lograft.server;

import io.grpc.BindableService;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionService;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.lograft.broker.request.Listener;
import io.lograft.client.grpc.MethodTable;
import io.lograft.gateway.Forwarding;
import io.lograft.server.assembly.OpenBroker;
import io.lograft.server.console.Backend;
import io.lograft.server.grpc.GrpcServer;
import io.lograft.server.grpc.PortGuard;
import io.lograft.server.kafka.KafkaPort;
import io.lograft.server.options.LimitOptions;
import io.lograft.server.security.PortTls;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** The table of what is served on the client port. */
@NullMarked
final class ClientServices {
    private final HealthStatusManager health = new HealthStatusManager();
    private final OpenBroker broker;
    private final NodeParts parts;

    ClientServices(OpenBroker broker, NodeParts parts) {
        this.broker = broker;
        this.parts = parts;

        setServing(() -> false);
    }

    /** Registers everything with a client port. */
    void serve(GrpcServer port, Listener listener) {
        port.serveStubs(new Forwarding(broker.gateway(), broker.requests().metadata()::image)::route);
        broker.serveGrpc(port, listener);
        port.serve(health.getHealthService());
        port.serve(ProtoReflectionServiceV1.newInstance());
        port.serve(reflectionForOldTools());

        KafkaPort kafkaPort = new KafkaPort(
                broker.kafka().apply(listener),
                parts.threads().data(),
                parts.memory(),
                parts.options().get(LimitOptions.CONNECTION_IDLE_MAX),
                port::onRejected);
        port.serveOtherProtocol(kafkaPort);
        parts.security().ifPresent(security -> {
            PortTls tls = security.clientPort(listener);
            port.secure(PortGuard.ofClients(tls, security.logins(), broker.requests()::onAccessChange));
            kafkaPort.secure(tls, security.logins());
        });
    }

    Backend forConsole() {
        return new Backend(
                broker.requests(),
                port -> broker.serveGrpc(port, Listener.DEFAULT),
                parts.net().clients(),
                parts.options().nodeAddress());
    }

    @SuppressWarnings("deprecation") // Tools of before 2023 know no other version.
    private static BindableService reflectionForOldTools() {
        return ProtoReflectionService.newInstance();
    }

    /** What {@code grpc.health.v1} answers, for the node as a whole and for each of its services. A later call sees a later state. */
    synchronized void setServing(BooleanSupplier serving) {
        ServingStatus status = serving.getAsBoolean() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
        health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
        MethodTable.publicServices().forEach(service -> health.setStatus(service.getName(), status));
    }
}
