package io.lograft.broker;

import com.google.protobuf.Message;
import io.lograft.base.CallReply;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.NetServer;
import io.lograft.base.Timer;
import io.lograft.base.TopicId;
import io.lograft.broker.access.AccessChanges;
import io.lograft.broker.admin.AdminCalls;
import io.lograft.broker.admin.BrokerCalls;
import io.lograft.broker.admin.PlanCalls;
import io.lograft.broker.admin.SecurityCalls;
import io.lograft.broker.coordinator.Coordinators;
import io.lograft.broker.group.GroupApi;
import io.lograft.broker.group.OffsetReceiver;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.InternalTopicCreation;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.metadata.TopicCreation;
import io.lograft.broker.partition.InitProducerService;
import io.lograft.broker.partition.PartitionApi;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Quotas;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestChain;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.broker.request.StreamCall;
import io.lograft.broker.transaction.TransactionApi;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.proto.internal.v1.StateReservation;
import io.lograft.proto.internal.v1.TransactionStep;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.Error;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Everything that a front end can ask of a broker. Each request passes the {@link RequestChain}. Thread-safe. */
public final class BrokerApi {
    private final RequestChain chain;
    private final MetadataView view;
    private final PartitionApi partitions;
    private final GroupApi groups;
    private final TransactionApi transactions;
    private final OffsetReceiver copiedOffsets;
    private final List<StreamCall<?, ?>> streams;
    private final List<BrokerExtensions.ComputedSettings> computedSettings;
    private final Barrier barrier;
    private final Coordinators coordinators;
    private final TopicCreation topicCreation;
    private final AccessChanges accessChanges;
    private final Map<CallType<?, ?>, Call<?, ?>> calls = new LinkedHashMap<>();

    /** Builds the table of calls. */
    public BrokerApi(BrokerCore core, BrokerExtensions extensions) {
        DataPlane dataPlane = core.dataPlane();
        ClusterAccess cluster = core.cluster();
        EventLoop intake = core.intake();
        EventLoop planner = core.planner();
        this.chain = core.chain();
        this.view = core.view();

        this.groups = new GroupApi(chain, dataPlane.groups(), view);
        this.topicCreation = new TopicCreation(cluster.topicDefaults(), view);
        this.barrier = core.changes().barrier();
        this.accessChanges = new AccessChanges(intake);
        view.watch(accessChanges, from -> {});
        if (chain.authorizer().enforcesAcls()) {
            groups.onAccessChange();
            accessChanges.watch(intake, groups::onAccessChange);
        }
        InitProducerService producerIds = new InitProducerService(cluster.controller(), intake);
        InternalTopicCreation internalTopics = core.background().internalTopics();
        this.coordinators = core.coordinators();
        this.transactions = new TransactionApi(dataPlane, view, coordinators, internalTopics, producerIds);

        this.partitions =
                new PartitionApi(chain, dataPlane, view, barrier, transactions.traffic(), extensions.produceCheck);
        dataPlane.transactions().start(transactions.traffic(), cluster.transactionLimits());
        AdminCalls admin = new AdminCalls(
                cluster.controller(),
                view,
                barrier,
                new BrokerCalls(cluster.net(), view),
                new PlanCalls(barrier, view, cluster.disks(), planner),
                cluster.voters(),
                () -> dataPlane.groups().kafkaTimeouts());
        this.copiedOffsets = new OffsetReceiver(core.background(), List.copyOf(extensions.offsetFilters));
        this.streams = List.copyOf(extensions.streams);
        this.computedSettings = List.copyOf(extensions.computedSettings);
        Stream.of(
                        admin.calls(),
                        new SecurityCalls(cluster.controller(), view, barrier, chain.authorizer(), planner).calls(),
                        partitions.calls(producerIds),
                        groups.calls(internalTopics, extensions.shareGroups),
                        transactions.calls(planner))
                .flatMap(List::stream)
                .forEach(this::add);
        extensions.guards.forEach(guard -> calls.replaceAll((type, call) -> guard.apply(call)));
        extensions.calls.forEach(this::add);
    }

    private void add(Call<?, ?> call) {
        if (calls.put(call.type(), call) != null) {
            throw new IllegalArgumentException(call.type().name() + " is served twice");
        }
    }

    /** The calls that {@link #call} serves. */
    public List<CallType<? extends Message, ? extends Message>> callTypes() {
        return calls.values().stream()
                .<CallType<? extends Message, ? extends Message>>map(Call::type)
                .toList();
    }

    /** Runs a call with one response. On {@code loop}; the reply comes on any thread. */
    public <Q extends Message, P extends Message> void call(
            Caller caller, CallType<Q, P> type, Q message, EventLoop loop, CallReply<P> reply) {
        Call<Q, P> call = Objects.requireNonNull(calls.get(type), type.name()).as(type);
        chain.run(call, caller, message, loop, reply);
    }

    /** Registers with the node port what other brokers call. They have run the chain themselves. */
    public void servePeers(NetServer nodePort) {
        coordinators.servePeers(nodePort);
        copiedOffsets.servePeers(nodePort);
    }

    public PartitionApi partitions() {
        return partitions;
    }

    /** The streams that features have added. */
    public List<StreamCall<?, ?>> featureStreams() {
        return streams;
    }

    /** Those of the keys that features compute for the topic. The caller has been authorized to describe its settings. */
    public Map<String, String> computedSettings(String topic, List<String> keys) {
        Map<String, String> found = new TreeMap<>();
        computedSettings.forEach(source -> found.putAll(source.of(view.image(), topic, keys)));
        return found;
    }

    public GroupApi groups() {
        return groups;
    }

    public TopicCreation topicCreation() {
        return topicCreation;
    }

    /** Admits a request for the brokers and these topics. The brokers alone need no permission. */
    public Request admitMetadata(Caller caller, Collection<String> topics, EventLoop loop) {
        return chain.admit(caller, RequestKind.WATCH_METADATA, Resource.topics(topics), 0, loop);
    }

    /** Counts a request to the gateway against the caller's quota; null if it may run. Leaders authorize what the gateway forwards. */
    public @Nullable Refusal admitToGateway(Caller caller, RequestKind kind, long publishedBytes, EventLoop loop) {
        return chain.admit(caller, kind, List.of(), publishedBytes, loop).refusal();
    }

    /**
     * Reserves a producer's state for one request of the gateway. Calls back on the loop, with the default error if the request may
     * be written. A caller without the right to write reserves nothing, so that it cannot stop another's producer.
     */
    public void reserveState(Caller caller, StateReservation reservation, EventLoop loop, Consumer<Error> then) {
        if (view.image().level().number() < FeatureLevel.STATE_RESERVATIONS) {
            then.accept(Error.getDefaultInstance());
            return;
        }
        TopicId topic = TopicId.fromBytes(reservation.getTopicId().toByteArray());
        Refusal denied = view.image().topic(topic) == null
                ? new Refusal(ErrorCode.NOT_READY, "the topic is not in this node's metadata; retry")
                : authorize(caller, RequestKind.PRODUCE, new Resource.TopicById(topic));
        if (denied != null) {
            then.accept(TransactionResponses.refused(denied.code(), denied.message())
                    .getError());
            return;
        }
        TransactionStep step =
                TransactionStep.newBuilder().setReserve(reservation).build();
        transactions.traffic().send(step, loop, response -> then.accept(response.getError()));
    }

    public Quotas quotas() {
        return chain.quotas();
    }

    /** Authorizes a resource that a request names, and audits a denial; null if the caller is allowed. */
    public @Nullable Refusal authorize(Caller caller, RequestKind kind, Resource resource) {
        return chain.authorize(caller, kind, resource);
    }

    public boolean enforcesAcls() {
        return chain.authorizer().enforcesAcls();
    }

    /** For reporting permissions. */
    public boolean allows(Caller caller, AclOperation operation, Resource resource) {
        return chain.authorizer().allows(caller, operation, resource);
    }

    /** Runs the task on the loop shortly after each change of users or ACLs, until the result is cancelled there. */
    public Timer onAccessChange(EventLoop loop, Runnable task) {
        return accessChanges.watch(loop, task);
    }

    /** Whether the chain would authorize the request; for filtering lists and reporting permissions. */
    public boolean allows(Caller caller, RequestKind kind, Resource resource) {
        return chain.authorizer().allows(caller, kind, resource);
    }

    /** Runs the task once {@link #metadata} holds all committed changes, or the time is up. On {@code loop}. */
    public void whenMetadataIsCurrent(long timeoutMs, EventLoop loop, Runnable task) {
        barrier.pass(timeoutMs, loop, task);
    }

    /** The metadata, for translating names and IDs and for requests that {@link #admitMetadata} has admitted. */
    public MetadataView metadata() {
        return view;
    }

    /** The pools to which a front end charges its own state and buffers. */
    public NodeMemory memory() {
        return chain.memory();
    }
}
