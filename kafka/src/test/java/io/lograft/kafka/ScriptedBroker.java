package io.lograft.kafka;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.BrokerCore;
import io.lograft.broker.BrokerExtensions;
import io.lograft.broker.ClusterAccess;
import io.lograft.broker.audit.ChangeLog;
import io.lograft.broker.login.Logins;
import io.lograft.broker.login.Transport;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Quotas;
import io.lograft.broker.request.RequestChain;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.RequestListener;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.transaction.TransactionCoordinator;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.proto.metadata.v1.MetadataRecord;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Node 1 of a cluster, in simulated time. It leads two partitions of {@link #TOPIC} and coordinates everything. The test plays its data
 * plane and coordinators: it takes their calls with {@link #next}, and answers them.
 */
public final class ScriptedBroker implements RequestListener {
    public static final String TOPIC = "orders";
    public static final TopicId TOPIC_ID = new TopicId(1, 1);

    public final SimScheduler scheduler = new SimScheduler(1);
    public final EventLoop loop = new SimNode(scheduler, "node").newLoop("data");
    public final NodeMemory memory = new NodeMemory(1 << 20, 1 << 20, 1 << 20, 1 << 20);
    public final Set<Resource> denied = new HashSet<>();
    public final ScriptedLogs logs = new ScriptedLogs();
    private final MetadataView view = new MetadataView(loop);
    private final ArrayDeque<Call> calls = new ArrayDeque<>();
    private final KafkaFrontEnd frontEnd;

    /** A call of the data plane or of a coordinator. */
    public record Call(String method, List<Object> arguments) {
        public <T> T argument(Class<T> type) {
            return arguments.stream()
                    .filter(type::isInstance)
                    .map(type::cast)
                    .findFirst()
                    .orElseThrow();
        }

        /** The last argument. */
        @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The test knows the method's signature.
        public <T> T callback() {
            return (T) arguments.get(arguments.size() - 1);
        }
    }

    public ScriptedBroker() {
        this(FeatureLevel.NEWEST.number());
    }

    public ScriptedBroker(int featureLevel) {
        DataPlane dataPlane = recording(
                DataPlane.class,
                Map.of(
                        "groups", recording(GroupCoordinator.class, Map.of()),
                        "transactions", recording(TransactionCoordinator.class, Map.of("brokerId", 1))));
        RequestChain chain = new RequestChain(
                (caller, kind, resource) -> !denied.contains(resource),
                Quotas.UNLIMITED,
                memory,
                new ChangeLog(view),
                this);
        ClusterAccess cluster =
                new ClusterAccess(view, (request, timeoutMs, on, handler) -> {}, null, null, List::of, List::of);
        frontEnd = new KafkaFrontEnd(
                new BrokerApi(BrokerCore.of(chain, dataPlane, cluster, loop, loop, loop), new BrokerExtensions()),
                new Routes(List::of),
                1,
                Listener.DEFAULT,
                (api, latencyNs, error) -> {});
        calls.clear();

        MetadataRecord.Builder level = MetadataRecord.newBuilder();
        level.getFeatureLevelBuilder().setLevel(featureLevel).setRelease("0.2.0");
        MetadataRecord.Builder broker = MetadataRecord.newBuilder();
        broker.getBrokerRegistrationBuilder().setBrokerId(1).setIncarnation("a");
        broker.getBrokerRegistrationBuilder()
                .getClientEndpointBuilder()
                .setHost("node")
                .setPort(9092);
        broker.getBrokerRegistrationBuilder()
                .getNodeEndpointBuilder()
                .setHost("node")
                .setPort(9093);
        publish(level);
        publish(broker);
        addTopic(TOPIC, TOPIC_ID);
        addTopic(TransactionCoordinator.TOPIC, new TopicId(2, 2));
    }

    private void addTopic(String name, TopicId id) {
        ByteString bytes = ByteString.copyFrom(id.toBytes());
        MetadataRecord.Builder topic = MetadataRecord.newBuilder();
        topic.getTopicBuilder().setTopicId(bytes).setName(name);
        MetadataRecord.Builder partitions = MetadataRecord.newBuilder();
        for (int i = 0; i < 2; i++) {
            partitions
                    .getPartitionsBuilder()
                    .setTopicId(bytes)
                    .addPartitionsBuilder()
                    .addReplicas(1)
                    .addIsr(1)
                    .setLeader(1);
        }
        publish(topic);
        publish(partitions);
    }

    private <T> T recording(Class<T> type, Map<String, Object> results) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    if (method.getName().equals("subscribe")) {
                        return logs.subscribe((TopicIdPartition) arguments[0], (long) arguments[2]);
                    }
                    if (method.getReturnType() == void.class) {
                        calls.add(new Call(method.getName(), List.of(arguments)));
                    } else if (!results.containsKey(method.getName())) {
                        throw new AssertionError("unexpected call of " + method);
                    }
                    return results.get(method.getName());
                }));
    }

    public void publish(MetadataRecord.Builder record) {
        run(() -> view.publish(image().step(List.of(record.build()), image().version() + 1, 1)));
    }

    public ClusterImage image() {
        return view.image();
    }

    /** Runs the task on the node's loop, and then all that follows from it at once. */
    public void run(Runnable task) {
        loop.execute(task);
        scheduler.runFor(10);
    }

    /** The oldest call that the test has not taken yet, which must be of this method. */
    public Call next(String method) {
        Call call = calls.poll();
        if (call == null || !call.method().equals(method)) {
            throw new AssertionError("expected a call of " + method + ", but got " + call);
        }
        return call;
    }

    public List<Call> pendingCalls() {
        return List.copyOf(calls);
    }

    public ScriptedClient connect() {
        return connect(Transport.plaintext("/10.0.0.1:1"), null);
    }

    public ScriptedClient connect(Transport transport, Logins logins) {
        return new ScriptedClient(this, link -> frontEnd.accept(link, transport, logins, loop));
    }

    @Override
    public void onAnswered(RequestKind kind, long latencyNs, ErrorCode error) {}

    @Override
    public void onBytes(RequestKind kind, long bytes) {}
}
