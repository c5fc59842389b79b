package io.lograft.server.assembly;

import io.lograft.base.NetServer;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.request.Listener;
import io.lograft.dataplane.NodeDataPlane;
import io.lograft.gateway.Gateway;
import io.lograft.gateway.NodeMetadata;
import io.lograft.kafka.KafkaFrontEnd;
import io.lograft.proto.Rpc;
import io.lograft.server.bridge.DirectoryMarks;
import io.lograft.server.service.GrpcFrontEnd;
import java.util.function.Function;

/**
 * The parts of a broker that exist once its logs are recovered.
 *
 * @param kafka returns the Kafka front end of a listener
 */
public record OpenBroker(
        NodeDataPlane dataPlane,
        BrokerApi requests,
        Gateway gateway,
        Function<Listener, KafkaFrontEnd> kafka,
        BrokerMonitoring monitoring,
        DirectoryMarks marks) {
    /** Registers the whole gRPC API with a client port. */
    public void serveGrpc(NetServer port, Listener listener) {
        GrpcFrontEnd frontEnd = new GrpcFrontEnd(requests, listener);
        frontEnd.serveClients(port);
        gateway.serve(
                frontEnd.withQuotas(port),
                frontEnd.acceptor(Rpc.INIT_PRODUCER),
                requests.partitions().produceCheck()::check,
                frontEnd::reserveState,
                new NodeMetadata(
                        requests.metadata()::image,
                        (loop, task) -> requests.whenMetadataIsCurrent(NodeMetadata.WAIT_MS, loop, task)));
    }
}
