package io.lograft.features.api;

import com.google.protobuf.Message;
import io.lograft.base.CallType;
import io.lograft.base.NetServer;
import io.lograft.broker.BrokerCore;
import io.lograft.broker.BrokerExtensions;
import io.lograft.dataplane.api.MirrorLogs;
import io.lograft.features.api.monitoring.Monitoring;
import io.lograft.kafka.request.Route;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The broker, as a feature may use it. Registrations are accepted only during {@link Feature#install}. */
public interface FeatureHost {
    int brokerId();

    BrokerCore core();

    /** Appends batches of another cluster to the partitions that this broker leads. */
    MirrorLogs mirrorLogs();

    /** Takes the calls and streams of the gRPC API, and checks of the broker's own requests. */
    BrokerExtensions requests();

    /** Adds APIs of the Kafka protocol. The supplier is asked when they are first needed. */
    void serveKafka(Supplier<List<Route<?>>> routes);

    /** Takes the calls that {@link Feature#nodePortCalls} has announced. They do not pass the request chain. */
    NetServer nodePort();

    Monitoring monitoring();

    /**
     * Makes a call of this broker's public API with the rights of a node. That is how one feature uses another. From any thread; it completes on
     * any thread, and an error in the response fails it.
     */
    <Q extends Message, P extends Message> CompletableFuture<P> call(String clientId, CallType<Q, P> type, Q request);
}
