package io.lograft.broker.admin;

import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Request;
import io.lograft.metadata.balance.Balancing;
import io.lograft.metadata.balance.BrokerLoad;
import io.lograft.metadata.balance.DiskSurvey;
import io.lograft.metadata.balance.DiskUse;
import io.lograft.metadata.balance.Evacuation;
import io.lograft.metadata.balance.Plan;
import io.lograft.metadata.balance.PlannedChange;
import io.lograft.metadata.balance.Relocation;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.Maintenance;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.PlanBalanceRequest;
import io.lograft.proto.v1.PlanBalanceResponse;
import io.lograft.proto.v1.PlanReassignmentRequest;
import io.lograft.proto.v1.PlanReassignmentResponse;
import io.lograft.proto.v1.PlannedPartition;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Works out who should hold and lead what, on a loop of its own, as of everything committed and what brokers tell of their
 * disks. Thread-safe.
 */
public final class PlanCalls {
    /** Of either kind; a request for reassignments takes 10,000 partitions. */
    private static final int MOVES_MAX = 5_000;

    /** Plans that are worked out or wait for it: each may take seconds, and nobody waits for long. */
    public static final int WAITING_MAX = 8;

    private final AtomicInteger waiting = new AtomicInteger();
    private final Barrier barrier;
    private final MetadataView view;
    private final DiskSurvey survey;
    private final EventLoop planner;

    /** @param planner may be busy for seconds where there are very many partitions */
    public PlanCalls(Barrier barrier, MetadataView view, DiskSurvey survey, EventLoop planner) {
        this.barrier = barrier;
        this.view = view;
        this.survey = survey;
        this.planner = planner;
    }

    void planBalance(PlanBalanceRequest request, Request context, CallReply<PlanBalanceResponse> reply) {
        answer(
                context.loop(),
                told -> balance(view.image(), told, request),
                error -> PlanBalanceResponse.newBuilder().setError(error).build(),
                reply);
    }

    void planReassignment(PlanReassignmentRequest request, Request context, CallReply<PlanReassignmentResponse> reply) {
        answer(
                context.loop(),
                told -> reassignment(view.image(), told, request),
                error -> PlanReassignmentResponse.newBuilder().setError(error).build(),
                reply);
    }

    private <P> void answer(
            EventLoop loop, Function<Map<Integer, DiskUse>, P> plan, Function<Error, P> refusal, CallReply<P> reply) {

        if (waiting.incrementAndGet() > WAITING_MAX) {
            waiting.decrementAndGet();
            reply.reply(refusal.apply(Messages.error(
                    ErrorCode.THROTTLED, "this node is already computing " + WAITING_MAX + " plans; try again later")));
            return;
        }
        barrier.pass(
                loop,
                () -> survey.ask(view.image(), planner, told -> {
                    P response = plan.apply(told);
                    waiting.decrementAndGet();
                    reply.reply(response);
                }));
    }

    private static PlanBalanceResponse balance(
            ClusterImage image, Map<Integer, DiskUse> told, PlanBalanceRequest request) {
        Set<Integer> leaving = new TreeSet<>(request.getLeavingBrokersList());
        Optional<Error> unknown = unknown(image, leaving);
        if (unknown.isPresent()) {
            return PlanBalanceResponse.newBuilder().setError(unknown.get()).build();
        }
        Plan plan = leaving.isEmpty()
                ? Balancing.of(image, told, MOVES_MAX)
                : Evacuation.of(image, told, leaving, Set.of(), MOVES_MAX);
        PlanBalanceResponse.Builder response = PlanBalanceResponse.newBuilder().addAllBlocked(plan.blocked());
        plan.changes().forEach(change -> response.addPartitions(partition(change)));
        plan.brokers().forEach(load -> response.addBrokers(broker(load)));
        return response.build();
    }

    private static Optional<Error> unknown(ClusterImage image, Collection<Integer> brokers) {
        return brokers.stream()
                .filter(broker -> image.broker(broker) == null)
                .findFirst()
                .map(broker -> Messages.error(
                        ErrorCode.UNKNOWN_BROKER,
                        "no broker " + broker + " is registered; describe the cluster to see which are"));
    }

    private static PlanReassignmentResponse reassignment(
            ClusterImage image, Map<Integer, DiskUse> told, PlanReassignmentRequest request) {
        Set<String> topics = new TreeSet<>(request.getTopicsList());
        Set<Integer> brokers = new TreeSet<>(request.getBrokersList());
        if (brokers.isEmpty()) {
            image.brokers().stream()
                    .filter(broker -> Maintenance.takesPartitions(image, broker))
                    .forEach(broker -> brokers.add(broker.id()));
        }
        Optional<Error> refused = unknown(image, brokers).or(() -> unfit(image, topics, brokers));
        if (refused.isPresent()) {
            return PlanReassignmentResponse.newBuilder().setError(refused.get()).build();
        }
        PlanReassignmentResponse.Builder response = PlanReassignmentResponse.newBuilder();
        Plan plan = Relocation.of(image, told, topics, brokers);
        if (!plan.blocked().isEmpty()) {
            return response.setError(Messages.error(
                            ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                            plan.blocked().get(0) + "; choose more brokers, or free space"))
                    .build();
        }
        plan.changes().forEach(change -> response.addPartitions(partition(change)));
        return response.build();
    }

    private static Optional<Error> unfit(ClusterImage image, Collection<String> topics, Set<Integer> brokers) {
        for (String name : topics) {
            TopicImage topic = image.topic(name);
            if (topic == null) {
                return Optional.of(Messages.error(
                        ErrorCode.UNKNOWN_TOPIC, "there is no topic '" + name + "'; list the topics to see which are"));
            }
            int copies = topic.partitions().stream()
                    .map(PartitionImage::targetReplicas)
                    .mapToInt(List::size)
                    .max()
                    .orElse(0);
            if (copies > brokers.size()) {
                return Optional.of(Messages.error(
                        ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                        "topic '" + name + "' has " + copies
                                + " replicas of each partition, which do not fit on the brokers " + brokers
                                + "; name at least " + copies));
            }
        }
        return Optional.empty();
    }

    private static PlannedPartition partition(PlannedChange change) {
        return PlannedPartition.newBuilder()
                .setTopic(change.topic())
                .setPartition(change.partition())
                .addAllReplicas(change.replicas())
                .addAllTarget(change.target())
                .setLeader(change.leader())
                .setReason(change.reason())
                .setBytes(change.bytes())
                .build();
    }

    private static io.lograft.proto.v1.BrokerLoad broker(BrokerLoad load) {
        io.lograft.proto.v1.BrokerLoad.Builder broker = io.lograft.proto.v1.BrokerLoad.newBuilder()
                .setBroker(load.broker())
                .setReplicas(load.replicasBefore())
                .setReplicasAfter(load.replicasAfter())
                .setLeaders(load.leadersBefore())
                .setLeadersAfter(load.leadersAfter());
        load.disks().ifPresent(disks -> {
            broker.setBytes(disks.bytesBefore()).setBytesAfter(disks.bytesAfter());
            if (disks.roomBytes() >= 0) {
                broker.setRoomBytes(disks.roomBytes());
            }
        });
        return broker.build();
    }
}
