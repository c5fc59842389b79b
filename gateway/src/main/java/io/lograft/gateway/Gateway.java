package io.lograft.gateway;

import io.lograft.base.CallAcceptor;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.NetServer;
import io.lograft.base.Peer;
import io.lograft.base.Rng;
import io.lograft.base.StreamAcceptor;
import io.lograft.base.StreamType;
import io.lograft.broker.memory.InFlightBudget;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.request.RequestListener;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.InitProducerRequest;
import io.lograft.proto.v1.InitProducerResponse;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Serves {@code MessagingService}. Each data loop has a client of its own for each identity that calls on it, so that
 * nothing of a caller changes threads. Thread-safe.
 */
public final class Gateway {
    private final GatewaySettings settings;
    /** Makes the network on which this node calls others for a caller. The subject and the host may be empty. */
    public interface CallerNets {
        Net onBehalfOf(String principal, String subject, String host);
    }

    private final CallerNets netOnBehalfOf;
    private final boolean tellsHosts;
    private final Rng rng;

    private final RequestListener listener;
    private final InFlightBudget published;
    private final InFlightBudget fetched;
    private final InFlightBudget pullWorkers;
    private final OpenWork work = new OpenWork();
    private final Map<EventLoop, LoopGateways> loops = new ConcurrentHashMap<>();

    /**
     * @param netOnBehalfOf a network that reaches node ports, on behalf of a principal at an IP address
     * @param tellsHosts whether leaders need that address; if not, it is empty
     */
    public Gateway(
            GatewaySettings settings, CallerNets netOnBehalfOf, boolean tellsHosts, Rng rng, RequestListener listener) {
        this.tellsHosts = tellsHosts;

        this.settings = settings;
        this.netOnBehalfOf = netOnBehalfOf;
        this.rng = rng;

        this.listener = listener;
        this.published = new InFlightBudget(settings.bytesMax());
        this.fetched = new InFlightBudget(settings.bytesMax());
        this.pullWorkers = new InFlightBudget(settings.bytesMax() / 2);
    }

    /** Registers with the client port. */
    public void serve(
            NetServer port,
            CallAcceptor<InitProducerRequest, InitProducerResponse> producerIds,
            SchemaCheck schemas,
            StateReservations reservations,
            NodeMetadata metadata) {
        serve(port, Rpc.PUBLISH, new PublishService(this, new PublishCall.Node(schemas, reservations, metadata)));
        serve(port, Rpc.PUBLISH_STREAM, (link, peer, loop) -> new PublishStream(this, metadata, of(loop, peer), link));
        serve(port, Rpc.READ_KEY, new KeyCalls(this, metadata));
        serve(port, Rpc.SUBSCRIBE, new SubscribeService(this));
        serve(port, Rpc.RECEIVE, (link, peer, loop) -> new ReceiveStream(this, of(loop, peer), link, peer.address()));
        PullService pulls = new PullService(this);
        serve(port, Rpc.PULL, pulls::pull);
        serve(port, Rpc.ACKNOWLEDGE, pulls::acknowledge);
        serve(port, Rpc.OPEN_PRODUCER, new OpenProducerService(this, producerIds));
        serve(port, Rpc.OPEN_TRANSACTIONAL_PRODUCER, new OpenTransactionalProducerService(this));
        serve(port, Rpc.PUBLISH_TRANSACTION, new PublishTransactionService(this, metadata));
    }

    private <Q, P> void serve(NetServer port, CallType<Q, P> type, CallAcceptor<Q, P> service) {
        port.serve(type, (request, peer, loop, reply) -> {
            String full = refusal(loop, peer);
            if (full == null) {
                service.accept(request, peer, loop, reply);
            } else {
                reply.fail(ErrorCode.THROTTLED, full);
            }
        });
    }

    private <Q, P> void serve(NetServer port, StreamType<Q, P> type, StreamAcceptor<Q, P> service) {
        port.serve(type, (link, peer, loop) -> {
            String full = refusal(loop, peer);
            return full == null
                    ? service.accept(link, peer, loop)
                    : LinkHandler.refusing(link, ErrorCode.THROTTLED, full);
        });
    }

    /** Why this caller cannot have a client on this loop; null if it can. On the loop. */
    String refusal(EventLoop loop, Peer peer) {
        return on(loop).refusal(identity(peer));
    }

    /** The client of this loop and this caller's identity. On the loop. */
    LoopGateway of(EventLoop loop, Peer peer) {
        return on(loop).of(identity(peer));
    }

    private LoopGateways.Identity identity(Peer peer) {
        return new LoopGateways.Identity(peer.principal(), peer.subject(), tellsHosts ? peer.host() : "");
    }

    private LoopGateways on(EventLoop loop) {
        return loops.computeIfAbsent(
                loop,
                own -> new LoopGateways(
                        identity -> new LoopGateway(
                                settings,
                                netOnBehalfOf.onBehalfOf(identity.principal(), identity.subject(), identity.host()),
                                own,
                                rng),
                        own.clock()));
    }

    /** Runs a request, charged to the pool of published records until it completes, unless the node is stopping or full. */
    <T> CompletableFuture<T> admit(long requestBytes, Supplier<CompletableFuture<T>> request) {
        work.begin();
        boolean fits = published.take(requestBytes);
        CompletableFuture<T> result;
        if (work.isStopping()) {
            result = CompletableFuture.failedFuture(new LograftException(
                    ErrorCode.SHUTTING_DOWN, "the node is stopping; send the request to another node"));
        } else if (!fits) {
            result = CompletableFuture.failedFuture(new LograftException(
                    ErrorCode.THROTTLED,
                    "pending requests take " + publishedBytes() + " bytes, more than gateway.bytes.max="
                            + published.bytesMax() + "; retry later"));
        } else {
            result = request.get();
        }
        return result.whenComplete((done, failed) -> {
            published.release(requestBytes);
            work.end();
        });
    }

    RequestListener listener() {
        return listener;
    }

    /** What published records take until their outcome is known. */
    InFlightBudget published() {
        return published;
    }

    /** What fetched records take that cannot be delivered. */
    InFlightBudget fetched() {
        return fetched;
    }

    /** The part of {@link #published} that {@link PullWorker}s take. The other half stays for publishers. */
    InFlightBudget pullWorkers() {
        return pullWorkers;
    }

    MemoryPool responses() {
        return settings.responses();
    }

    OpenWork work() {
        return work;
    }

    /** Bytes of published records that wait for their outcome. */
    public long publishedBytes() {
        return published.bytesInFlight();
    }

    /** Bytes of fetched records that wait for their subscribers. */
    public long fetchedBytes() {
        return fetched.bytesInFlight();
    }

    /** Requests and streams that are open. */
    public long openWork() {
        return work.open();
    }

    /** Takes no more work and ends the streams; completes when all that was taken is answered. From any thread. */
    public CompletableFuture<Void> drain() {
        CompletableFuture<Void> idle = work.stop();
        loops.forEach((loop, gateways) -> loop.run(() -> gateways.forEach(LoopGateway::drain)));
        return idle;
    }

    /** Ends everything at once; what is not answered fails. From any thread. */
    public void close() {
        var unused = work.stop();
        loops.forEach((loop, gateways) -> loop.run(() -> gateways.forEach(LoopGateway::close)));
    }
}
