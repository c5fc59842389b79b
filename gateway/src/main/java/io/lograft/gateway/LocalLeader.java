package io.lograft.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Net;
import io.lograft.base.Peer;
import io.lograft.base.StreamAcceptor;
import io.lograft.base.StreamType;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.FetchRequest;
import io.lograft.proto.v1.FetchResponse;
import io.lograft.proto.v1.ProduceRequest;
import io.lograft.proto.v1.ProduceResponse;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Opens a gateway's produce and fetch streams to its own node within the process. They reach the node port's services under the caller's
 * name, and are charged to the same pools as streams over a connection. Everything else uses the network. Thread-safe.
 *
 * @param self the address of this node's node port
 */
@NullMarked
public record LocalLeader(
        Address self,
        StreamAcceptor<ProduceRequest, ProduceResponse> produce,
        StreamAcceptor<FetchRequest, FetchResponse> fetch,
        NodeMemory memory,
        Gateway.CallerNets network)
        implements Gateway.CallerNets {
    /** The estimated state of a stream. */
    private static final int STREAM_BYTES = 4 << 10;

    @Override
    public Net onBehalfOf(String principal, String subject, String host) {
        Peer caller = new Peer("/[" + (host.isEmpty() ? self.host() : host) + "]", principal, "", subject);
        Net remote = network.onBehalfOf(principal, subject, host);
        return new Net() {
            @Override
            @SuppressWarnings("unchecked") // The type decides both type arguments.
            public <Q, P> Link<Q> open(Address peer, StreamType<Q, P> type, LinkHandler<P> handler, EventLoop loop) {
                if (peer.equals(self) && type.equals(Rpc.PRODUCE)) {
                    return (Link<Q>) connect(
                            produce,
                            LocalLeader::copy,
                            UnaryOperator.identity(),
                            caller,
                            (LinkHandler<ProduceResponse>) handler,
                            loop);
                }
                if (peer.equals(self) && type.equals(Rpc.FETCH)) {
                    return (Link<Q>) connect(
                            fetch,
                            UnaryOperator.identity(),
                            LocalLeader::copy,
                            caller,
                            (LinkHandler<FetchResponse>) handler,
                            loop);
                }
                return remote.open(peer, type, handler, loop);
            }

            @Override
            public <Q, P> void call(
                    Address peer,
                    CallType<Q, P> type,
                    Q request,
                    long timeoutMs,
                    EventLoop loop,
                    CallHandler<P> handler) {
                remote.call(peer, type, request, timeoutMs, loop, handler);
            }
        };
    }

    private <Q extends Message, P extends Message> Link<Q> connect(
            StreamAcceptor<Q, P> service,
            UnaryOperator<Q> copyRequest,
            UnaryOperator<P> copyResponse,
            Peer caller,
            LinkHandler<P> handler,
            EventLoop loop) {
        boolean admitted = memory.connections().tryTake(STREAM_BYTES);
        LocalStream<Q, P> stream = new LocalStream<>(
                loop,
                memory,
                copyRequest,
                copyResponse,
                () -> memory.connections().release(admitted ? STREAM_BYTES : 0));
        return stream.start(
                handler,
                link -> admitted
                        ? service.accept(link, caller, loop)
                        : LinkHandler.refusing(link, ErrorCode.THROTTLED, memory.connectionsFull()));
    }

    /** The leader writes into a batch and keeps it, while the producer may send its own to another leader. */
    private static ProduceRequest copy(ProduceRequest request) {
        ProduceRequest.Builder copy = request.toBuilder();
        copy.getBatchesBuilderList().forEach(batch -> batch.setBatch(copy(batch.getBatch())));
        return copy.build();
    }

    /** The leader reuses its read buffers, and a part of one of its arrays would keep more memory than is charged for it. */
    private static FetchResponse copy(FetchResponse response) {
        FetchResponse.Builder copy = response.toBuilder();
        copy.getDataBuilderList().forEach(data -> data.setBatches(copy(data.getBatches())));
        return copy.build();
    }

    private static ByteString copy(ByteString bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.toByteArray());
    }
}
