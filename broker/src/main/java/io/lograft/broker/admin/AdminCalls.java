package io.lograft.broker.admin;

import io.lograft.base.ErrorCode;
import io.lograft.base.text.Values;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.api.group.KafkaTimeouts;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.metadata.op.ListPartitionReassignments;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.v1.AddPartitionsResponse;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.AlterLogLevelsRequest;
import io.lograft.proto.v1.AlterLogLevelsResponse;
import io.lograft.proto.v1.AlterPartitionReassignmentsResponse;
import io.lograft.proto.v1.AlterQuorumResponse;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.CreateTopicResponse;
import io.lograft.proto.v1.DeleteTopicResponse;
import io.lograft.proto.v1.DescribeClusterResponse;
import io.lograft.proto.v1.DescribeConfigResponse;
import io.lograft.proto.v1.DescribeFeaturesResponse;
import io.lograft.proto.v1.DescribeLimitsRequest;
import io.lograft.proto.v1.DescribeLimitsResponse;
import io.lograft.proto.v1.DescribeLogLevelsRequest;
import io.lograft.proto.v1.DescribeLogLevelsResponse;
import io.lograft.proto.v1.DescribeProblemsRequest;
import io.lograft.proto.v1.DescribeProblemsResponse;
import io.lograft.proto.v1.DescribeStorageRequest;
import io.lograft.proto.v1.DescribeStorageResponse;
import io.lograft.proto.v1.DescribeTopicsResponse;
import io.lograft.proto.v1.ElectLeadersResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.ListPartitionReassignmentsResponse;
import io.lograft.proto.v1.PartitionReassignmentChange;
import io.lograft.proto.v1.PlanBalanceResponse;
import io.lograft.proto.v1.PlanReassignmentResponse;
import io.lograft.proto.v1.UnregisterBrokerResponse;
import io.lograft.proto.v1.UpgradeFeaturesResponse;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The table of calls about topics, configs and the cluster. */
public final class AdminCalls {
    private final ControllerAccess controller;
    private final MetadataView view;
    private final Barrier barrier;
    private final BrokerCalls brokers;
    private final PlanCalls plans;
    private final Supplier<List<Integer>> voters;
    private final Supplier<KafkaTimeouts> groupDefaults;

    public AdminCalls(
            ControllerAccess controller,
            MetadataView view,
            Barrier barrier,
            BrokerCalls brokers,
            PlanCalls plans,
            Supplier<List<Integer>> voters,
            Supplier<KafkaTimeouts> groupDefaults) {
        this.controller = controller;
        this.view = view;
        this.barrier = barrier;
        this.brokers = brokers;
        this.plans = plans;
        this.voters = voters;
        this.groupDefaults = groupDefaults;
    }

    public List<Call<?, ?>> calls() {
        return Stream.of(topics(), configs(), replicas(), cluster())
                .flatMap(List::stream)
                .toList();
    }

    private List<Call<?, ?>> topics() {
        return List.of(
                new Call<>(
                        Rpc.CREATE_TOPIC,
                        RequestKind.CREATE_TOPIC,
                        request -> Resource.topic(request.getName()),
                        CreateTopicResponse::getError,
                        forward(
                                ControlRequest.Builder::setCreateTopic,
                                ControlResponse::getCreateTopic,
                                error -> CreateTopicResponse.newBuilder()
                                        .setError(error)
                                        .build())),
                new Call<>(
                        Rpc.DELETE_TOPIC,
                        RequestKind.DELETE_TOPIC,
                        request -> Resource.topic(request.getName()),
                        DeleteTopicResponse::getError,
                        forward(
                                ControlRequest.Builder::setDeleteTopic,
                                ControlResponse::getDeleteTopic,
                                error -> DeleteTopicResponse.newBuilder()
                                        .setError(error)
                                        .build())),
                new Call<>(
                        Rpc.ADD_PARTITIONS,
                        RequestKind.ADD_PARTITIONS,
                        request -> Resource.topic(request.getName()),
                        AddPartitionsResponse::getError,
                        forward(
                                ControlRequest.Builder::setAddPartitions,
                                ControlResponse::getAddPartitions,
                                error -> AddPartitionsResponse.newBuilder()
                                        .setError(error)
                                        .build())),
                new Call<>(
                        Rpc.DESCRIBE_TOPICS,
                        RequestKind.DESCRIBE_TOPICS,
                        request -> Resource.topics(request.getNamesList()),
                        DescribeTopicsResponse::getError,
                        new DescribeTopicsService(barrier, view)));
    }

    private List<Call<?, ?>> configs() {
        return List.of(
                new Call<>(
                        Rpc.ALTER_CONFIG,
                        RequestKind.ALTER_CONFIG,
                        request -> resource(request.getResource()),
                        AlterConfigResponse::getError,
                        checkingDeadLetters(forward(
                                ControlRequest.Builder::setAlterConfig,
                                ControlResponse::getAlterConfig,
                                error -> AlterConfigResponse.newBuilder()
                                        .setError(error)
                                        .build()))),
                new Call<>(
                        Rpc.DESCRIBE_CONFIG,
                        RequestKind.DESCRIBE_CONFIG,
                        request -> resource(request.getResource()),
                        DescribeConfigResponse::getError,
                        new DescribeConfigService(barrier, view, brokers, groupDefaults)),
                new Call<>(
                        Rpc.DESCRIBE_LOG_LEVELS,
                        RequestKind.DESCRIBE_LOG_LEVELS,
                        request -> Resource.cluster(),
                        DescribeLogLevelsResponse::getError,
                        brokers.passedOn(
                                Rpc.DESCRIBE_LOG_LEVELS,
                                DescribeLogLevelsRequest::getBroker,
                                error -> DescribeLogLevelsResponse.newBuilder()
                                        .setError(error)
                                        .build())),
                new Call<>(
                        Rpc.ALTER_LOG_LEVELS,
                        RequestKind.ALTER_LOG_LEVELS,
                        request -> Resource.cluster(),
                        AlterLogLevelsResponse::getError,
                        brokers.passedOn(
                                Rpc.ALTER_LOG_LEVELS,
                                AlterLogLevelsRequest::getBroker,
                                error -> AlterLogLevelsResponse.newBuilder()
                                        .setError(error)
                                        .build())));
    }

    /** Brokers write dead letters with their own rights, so whoever names the topic needs Write on it. */
    private Handler<AlterConfigRequest, AlterConfigResponse> checkingDeadLetters(
            Handler<AlterConfigRequest, AlterConfigResponse> alter) {
        return (message, request, reply) -> {
            String topic = Values.strip(message.getSetOrDefault(QueueSettings.DEAD_LETTER_TOPIC, ""));
            if (copiesRecords(message) && !request.allows(RequestKind.ELECT_LEADERS, new Resource.Cluster())) {
                reply.fail(
                        ErrorCode.NOT_ALLOWED,
                        "dead letters with copies reveal the records of every topic that the queue reads, so setting them up needs Alter on the cluster; ask an administrator, or set "
                                + QueueSettings.DEAD_LETTER_COPY + "=false");
            } else if (topic.isEmpty() || request.allows(RequestKind.PRODUCE, new Resource.Topic(topic))) {
                alter.handle(withoutLateCopies(message, topic, request), request, reply);
            } else {
                reply.fail(
                        ErrorCode.NOT_ALLOWED,
                        "naming " + Values.shown(topic)
                                + " as a dead-letter topic needs Write on it; ask for that right, or choose another topic");
            }
        };
    }

    /** Copies may have been turned on, or a topic named, by a change that this node has not seen yet. */
    private static AlterConfigRequest withoutLateCopies(AlterConfigRequest change, String topic, Request request) {
        if ((topic.isEmpty() && !onlyRestoresCopies(change))
                || request.allows(RequestKind.ELECT_LEADERS, new Resource.Cluster())) {
            return change;
        }
        return topic.isEmpty()
                ? change.toBuilder().addRemove(QueueSettings.DEAD_LETTER_TOPIC).build()
                : change.toBuilder()
                        .putSet(QueueSettings.DEAD_LETTER_COPY, "false")
                        .build();
    }

    /** Whether the change returns copies to their default, and leaves the dead-letter topic as it is. */
    private static boolean onlyRestoresCopies(AlterConfigRequest change) {
        return change.getRemoveList().contains(QueueSettings.DEAD_LETTER_COPY)
                && !change.getRemoveList().contains(QueueSettings.DEAD_LETTER_TOPIC)
                && !change.containsSet(QueueSettings.DEAD_LETTER_TOPIC);
    }

    /** Whether the change turns copies on, or sends them to another topic. They are on by default. */
    private boolean copiesRecords(AlterConfigRequest change) {
        if (change.containsSet(QueueSettings.DEAD_LETTER_COPY)) {
            return Boolean.parseBoolean(Values.strip(change.getSetOrThrow(QueueSettings.DEAD_LETTER_COPY)));
        }
        boolean restoresDefault = change.getRemoveList().contains(QueueSettings.DEAD_LETTER_COPY);
        if (!change.containsSet(QueueSettings.DEAD_LETTER_TOPIC)) {
            return onlyRestoresCopies(change)
                    && !QueueSettings.of(view.image(), change.getResource().getGroup())
                            .deadLetterTopic()
                            .isEmpty();
        }
        return !Values.strip(change.getSetOrThrow(QueueSettings.DEAD_LETTER_TOPIC))
                        .isEmpty()
                && (restoresDefault
                        || change.getReplace()
                        || QueueSettings.of(view.image(), change.getResource().getGroup())
                                .copiesDeadLetters());
    }

    private List<Call<?, ?>> replicas() {
        return List.of(
                new Call<>(
                        Rpc.ELECT_LEADERS,
                        RequestKind.ELECT_LEADERS,
                        request -> Resource.cluster(),
                        ElectLeadersResponse::getError,
                        forward(
                                ControlRequest.Builder::setElectLeaders,
                                ControlResponse::getElectLeaders,
                                error -> ElectLeadersResponse.newBuilder()
                                        .setError(error)
                                        .build())),
                new Call<>(
                        Rpc.ALTER_PARTITION_REASSIGNMENTS,
                        RequestKind.ALTER_PARTITION_REASSIGNMENTS,
                        request -> Resource.cluster(),
                        AlterPartitionReassignmentsResponse::getError,
                        forward(
                                ControlRequest.Builder::setAlterPartitionReassignments,
                                ControlResponse::getAlterPartitionReassignments,
                                error -> AlterPartitionReassignmentsResponse.newBuilder()
                                        .setError(error)
                                        .build())),
                new Call<>(
                        Rpc.LIST_PARTITION_REASSIGNMENTS,
                        RequestKind.LIST_PARTITION_REASSIGNMENTS,
                        request -> Resource.cluster(),
                        ListPartitionReassignmentsResponse::getError,
                        (message, request, reply) -> barrier.pass(
                                request.loop(),
                                () -> reply.reply(ListPartitionReassignments.list(view.image(), message)))),
                new Call<>(
                        Rpc.PLAN_BALANCE,
                        RequestKind.PLAN_BALANCE,
                        request -> Resource.cluster(),
                        PlanBalanceResponse::getError,
                        plans::planBalance),
                new Call<>(
                        Rpc.PLAN_REASSIGNMENT,
                        RequestKind.PLAN_REASSIGNMENT,
                        request -> Resource.cluster(),
                        PlanReassignmentResponse::getError,
                        plans::planReassignment),
                new Call<>(
                        Rpc.DESCRIBE_STORAGE,
                        RequestKind.DESCRIBE_STORAGE,
                        request -> Resource.cluster(),
                        DescribeStorageResponse::getError,
                        brokers.passedOn(
                                Rpc.DESCRIBE_STORAGE,
                                DescribeStorageRequest::getBroker,
                                error -> DescribeStorageResponse.newBuilder()
                                        .setError(error)
                                        .build())),
                new Call<>(
                        Rpc.DESCRIBE_PROBLEMS,
                        RequestKind.DESCRIBE_PROBLEMS,
                        request -> Resource.cluster(),
                        DescribeProblemsResponse::getError,
                        brokers.passedOn(
                                Rpc.DESCRIBE_PROBLEMS,
                                DescribeProblemsRequest::getBroker,
                                error -> DescribeProblemsResponse.newBuilder()
                                        .setError(error)
                                        .build())),
                new Call<>(
                        Rpc.DESCRIBE_LIMITS,
                        RequestKind.DESCRIBE_LIMITS,
                        request -> Resource.cluster(),
                        DescribeLimitsResponse::getError,
                        brokers.passedOn(
                                Rpc.DESCRIBE_LIMITS,
                                DescribeLimitsRequest::getBroker,
                                error -> DescribeLimitsResponse.newBuilder()
                                        .setError(error)
                                        .build())));
    }

    private List<Call<?, ?>> cluster() {
        return List.of(
                new Call<>(
                        Rpc.DESCRIBE_CLUSTER,
                        RequestKind.DESCRIBE_CLUSTER,
                        request -> List.of(),
                        DescribeClusterResponse::getError,
                        new DescribeClusterService(barrier, view, voters)),
                new Call<>(
                        Rpc.DESCRIBE_FEATURES,
                        RequestKind.DESCRIBE_FEATURES,
                        request -> Resource.cluster(),
                        DescribeFeaturesResponse::getError,
                        forward(
                                ControlRequest.Builder::setDescribeFeatures,
                                ControlResponse::getDescribeFeatures,
                                error -> DescribeFeaturesResponse.newBuilder()
                                        .setError(ofOlderController(error))
                                        .build())),
                new Call<>(
                        Rpc.UPGRADE_FEATURES,
                        RequestKind.UPGRADE_FEATURES,
                        request -> Resource.cluster(),
                        UpgradeFeaturesResponse::getError,
                        forward(
                                ControlRequest.Builder::setUpgradeFeatures,
                                ControlResponse::getUpgradeFeatures,
                                error -> UpgradeFeaturesResponse.newBuilder()
                                        .setError(ofOlderController(error))
                                        .build())),
                new Call<>(
                        Rpc.ALTER_QUORUM,
                        RequestKind.ALTER_QUORUM,
                        request -> Resource.cluster(),
                        AlterQuorumResponse::getError,
                        forward(
                                ControlRequest.Builder::setAlterQuorum,
                                ControlResponse::getAlterQuorum,
                                error -> AlterQuorumResponse.newBuilder()
                                        .setError(error)
                                        .build())),
                new Call<>(
                        Rpc.UNREGISTER_BROKER,
                        RequestKind.UNREGISTER_BROKER,
                        request -> Resource.cluster(),
                        UnregisterBrokerResponse::getError,
                        forward(
                                ControlRequest.Builder::setUnregisterBroker,
                                ControlResponse::getUnregisterBroker,
                                error -> UnregisterBrokerResponse.newBuilder()
                                        .setError(error)
                                        .build())));
    }

    private static List<Resource> resource(ConfigResource resource) {
        if (resource.hasGroup()) {
            return Resource.group(resource.getGroup());
        }
        return resource.hasTopic() ? Resource.topic(resource.getTopic()) : Resource.cluster();
    }

    /** A controller without feature levels calls the question invalid, since it does not know it. */
    private static Error ofOlderController(Error error) {
        return Messages.code(error) != ErrorCode.INVALID_REQUEST
                ? error
                : Messages.error(
                        ErrorCode.UNSUPPORTED_VERSION,
                        "the feature level is 1, because the active controller runs an older release, which knows no"
                                + " other; upgrade its node too (`lograft cluster describe` names it)");
    }

    private <Q, P> Handler<Q, P> forward(
            BiFunction<ControlRequest.Builder, Q, ControlRequest.Builder> wrap,
            Function<ControlResponse, P> unwrap,
            Function<Error, P> refusal) {
        Handler<Q, P> call = new AdminCall<>(controller, barrier, wrap, unwrap, refusal);
        return (message, request, reply) -> {
            int level = view.image().level().number();
            if (level < FeatureLevel.KAFKA_PROTOCOL
                    && needsKafkaLevel(
                            wrap.apply(ControlRequest.newBuilder(), message).build())) {
                reply.reply(refusal.apply(Messages.error(
                        ErrorCode.UNSUPPORTED_VERSION,
                        "the request needs feature level " + FeatureLevel.KAFKA_PROTOCOL + ", and the cluster is at "
                                + level + "; once all nodes are upgraded, run: lograft feature upgrade")));
            } else {
                call.handle(message, request, reply);
            }
        };
    }

    /** An older controller would silently ignore these fields. */
    private static boolean needsKafkaLevel(ControlRequest request) {
        AlterConfigRequest config = request.getAlterConfig();
        return request.getCreateTopic().getAssignmentsCount() > 0
                || request.getAddPartitions().getAssignmentsCount() > 0
                || request.getElectLeaders().getUnclean()
                || config.getReplace()
                || config.getAppendCount() + config.getSubtractCount() > 0
                || request.getAlterPartitionReassignments().getChangesList().stream()
                        .anyMatch(PartitionReassignmentChange::getKeepReplicationFactor);
    }
}
