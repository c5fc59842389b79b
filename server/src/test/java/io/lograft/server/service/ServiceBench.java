package io.lograft.server.service;

import com.google.protobuf.MessageLite;
import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.NetServer;
import io.lograft.base.StreamType;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNetServer;
import io.lograft.base.sim.SimNetwork;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.BrokerCore;
import io.lograft.broker.BrokerExtensions;
import io.lograft.broker.ClusterAccess;
import io.lograft.broker.audit.ChangeLog;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Authorizer;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Quotas;
import io.lograft.broker.request.RequestChain;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.RequestListener;
import io.lograft.server.FakeController;
import io.lograft.server.FakeCoordinator;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** A node with fake partitions and controller, and a client that talks to it, over the simulated network. */
final class ServiceBench implements RequestListener {
    static final TopicId TOPIC = new TopicId(7, 11);

    final SimScheduler scheduler = new SimScheduler(20_261_122);
    final SimNetwork network = new SimNetwork(scheduler, message -> ((MessageLite) message).getSerializedSize());
    final SimNode node = new SimNode(scheduler, "node");
    final SimLoop nodeLoop = node.newLoop("data-0");
    final SimLoop intake = node.newLoop("intake");
    final FakeCoordinator coordinator = new FakeCoordinator();
    final FakeDataPlane dataPlane = new FakeDataPlane(coordinator);
    final FakeController controller = new FakeController();
    final MetadataView view = new MetadataView(intake);
    Authorizer authorizer = Authorizer.ALLOW_ALL;
    Quotas quotas = Quotas.UNLIMITED;
    Consumer<NetServer> gateway = port -> {};
    Function<BrokerCore, BrokerApi> api = core -> new BrokerApi(core, new BrokerExtensions());
    final Map<RequestKind, List<ErrorCode>> answered = new EnumMap<>(RequestKind.class);
    private final SimNode client = new SimNode(scheduler, "client");
    private final SimLoop clientLoop = client.newLoop("client");
    private final Address address = new Address("node", 9092);

    void serve() {
        serve(new NodeMemory(1 << 20, 1 << 20, 1 << 20, 1 << 20));
    }

    void serve(NodeMemory memory) {
        RequestChain chain = new RequestChain(authorizer, quotas, memory, new ChangeLog(view), this);
        ClusterAccess cluster = new ClusterAccess(
                view,
                controller,
                network.net(node),
                (image, loop, then) -> then.accept(Map.of()),
                () -> List.of(1, 2, 3),
                () -> List.of(1, 2, 3));
        SimNetServer server = network.server(node, address, List.of(nodeLoop));
        GrpcFrontEnd frontEnd = new GrpcFrontEnd(
                api.apply(BrokerCore.of(chain, dataPlane, cluster, intake, intake, intake)), Listener.DEFAULT);
        frontEnd.serveClients(server);
        gateway.accept(frontEnd.withQuotas(server));
        server.start();
    }

    static TopicIdPartition partition(int index) {
        return new TopicIdPartition(TOPIC, index);
    }

    <Q, P> Conversation<Q, P> open(StreamType<Q, P> type) {
        Conversation<Q, P> conversation = new Conversation<>();
        clientLoop.execute(() -> conversation.link = network.net(client).open(address, type, conversation, clientLoop));
        settle();
        return conversation;
    }

    <Q, P> P call(CallType<Q, P> type, Q request) {
        List<P> replies = ask(type, request);
        scheduler.runUntil(() -> !replies.isEmpty(), 60_000);
        return replies.get(0);
    }

    /** Does not wait for the answer, which appears in the list. */
    <Q, P> List<P> ask(CallType<Q, P> type, Q request) {
        List<P> replies = new ArrayList<>();
        clientLoop.execute(() -> network.net(client)
                .call(address, type, request, 60_000, clientLoop, new CallHandler<>() {
                    @Override
                    public void onReply(P reply) {
                        replies.add(reply);
                    }

                    @Override
                    public void onFailure(Closed cause) {
                        throw new AssertionError(cause);
                    }
                }));
        return replies;
    }

    /** The status of a call that ends without a response; NONE if there is a response. */
    <Q, P> ErrorCode status(CallType<Q, P> type, Q request) {
        List<ErrorCode> status = new ArrayList<>();
        clientLoop.execute(() -> network.net(client)
                .call(address, type, request, 60_000, clientLoop, new CallHandler<>() {
                    @Override
                    public void onReply(P reply) {
                        status.add(ErrorCode.NONE);
                    }

                    @Override
                    public void onFailure(Closed cause) {
                        status.add(cause.code());
                    }
                }));
        scheduler.runUntil(() -> !status.isEmpty(), 70_000);
        return status.get(0);
    }

    /** Runs on the node's loop, and lets everything come to rest. */
    void onNode(Runnable task) {
        nodeLoop.execute(task);
        settle();
    }

    void settle() {
        scheduler.runFor(50);
    }

    @Override
    public void onAnswered(RequestKind kind, long latencyNs, ErrorCode error) {
        answered.computeIfAbsent(kind, fresh -> new ArrayList<>()).add(error);
    }

    @Override
    public void onBytes(RequestKind kind, long bytes) {
        if (bytes < 0) {
            throw new AssertionError(kind + " of " + bytes + " bytes");
        }
    }

    /** The client's end. */
    final class Conversation<Q, P> implements LinkHandler<P> {
        final List<P> heard = new ArrayList<>();
        Closed closed;
        private Link<Q> link;

        void say(Q message) {
            clientLoop.execute(() -> link.send(message));
            settle();
        }

        void setReading(boolean reading) {
            clientLoop.execute(() -> link.setReading(reading));
            settle();
        }

        void close() {
            clientLoop.execute(link::close);
            settle();
        }

        @Override
        public void onMessage(P message) {
            heard.add(message);
        }

        @Override
        public void onClosed(Closed cause) {
            closed = cause;
        }
    }
}
