package io.lograft.metadata.session;

import io.lograft.base.CallReply;
import io.lograft.base.Clock;
import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.Rng;
import io.lograft.base.TopicId;
import io.lograft.metadata.controller.Controller;
import io.lograft.metadata.controller.ReplyHandler;
import io.lograft.metadata.identity.Voter;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.membership.QuorumChanges;
import io.lograft.metadata.op.AddPartitions;
import io.lograft.metadata.op.Administrators;
import io.lograft.metadata.op.AllocateProducerIds;
import io.lograft.metadata.op.AlterConfig;
import io.lograft.metadata.op.AlterPartition;
import io.lograft.metadata.op.AlterPartitionReassignments;
import io.lograft.metadata.op.AlterQuota;
import io.lograft.metadata.op.AlterUser;
import io.lograft.metadata.op.BrokerRequest;
import io.lograft.metadata.op.CreateAcls;
import io.lograft.metadata.op.CreateInternalTopic;
import io.lograft.metadata.op.CreateTopic;
import io.lograft.metadata.op.DeleteAcls;
import io.lograft.metadata.op.DeleteTopic;
import io.lograft.metadata.op.ElectLeaders;
import io.lograft.metadata.op.Features;
import io.lograft.metadata.op.LinkChanges;
import io.lograft.metadata.op.MirroredSettings;
import io.lograft.metadata.op.Operation;
import io.lograft.metadata.op.Outcome;
import io.lograft.metadata.op.PublishListeners;
import io.lograft.metadata.op.PublishMark;
import io.lograft.metadata.op.PublishOptions;
import io.lograft.metadata.op.RecreatedTopics;
import io.lograft.metadata.op.ReportReplicas;
import io.lograft.metadata.op.StartingBrokers;
import io.lograft.metadata.op.TierChanges;
import io.lograft.metadata.op.UnregisterBroker;
import io.lograft.metadata.schema.AlterSchemaSettings;
import io.lograft.metadata.schema.DeleteSchemaVersions;
import io.lograft.metadata.schema.RegisterSchema;
import io.lograft.metadata.schema.SchemaChanges;
import io.lograft.proto.internal.v1.AllocateProducerIdsResponse;
import io.lograft.proto.internal.v1.BarrierResponse;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.internal.v1.CreateInternalTopicResponse;
import io.lograft.proto.internal.v1.ReportReplicasResponse;
import io.lograft.proto.internal.v1.TierChange;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.NodeFeatures;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The table of control calls: which operation carries out which request, and how its reply becomes the answer. Called on
 * any thread; the controller hops to its own loop.
 */
final class ControlCalls {
    private final Clock clock;
    private final Rng rng;
    private final BrokerSessions sessions;
    private volatile Controller controller;
    private volatile QuorumChanges quorumChanges;

    ControlCalls(Clock clock, Rng rng, BrokerSessions sessions) {
        this.clock = clock;
        this.rng = rng;
        this.sessions = sessions;
    }

    void attach(Controller served) {
        controller = served;
    }

    void attach(QuorumChanges changes) {
        quorumChanges = changes;
    }

    void accept(ControlRequest request, CallReply<ControlResponse> reply) {
        Controller active = controller;
        if (active == null || !active.active() || request.getControllerEpoch() > active.epoch()) {
            reply.reply(Messages.control(
                    ErrorCode.NOT_CONTROLLER, "this node is not the active controller", leader(active)));
            return;
        }
        stampContact(active, request);
        if (StartingBrokers.couldUseMore(active.image(), request)) {
            sessions.roles()
                    .unregisteredBrokers(
                            active.image(),
                            active.voters(),
                            expected -> new Call(active, request, expected, reply).submit());
            return;
        }
        new Call(active, request, List.of(), reply).submit();
    }

    private void stampContact(Controller active, ControlRequest request) {
        BrokerImage broker = active.image().broker(request.getBrokerId());
        Contact contact = sessions.contacts().get(request.getBrokerId());
        if (contact != null && broker != null && broker.epoch() == request.getBrokerEpoch()) {
            contact.stamp(clock.monotonicMs());
        }
    }

    private static int leader(Controller controller) {
        return controller == null ? -1 : controller.leaderId();
    }

    /** Puts an operation's reply into the answer. */
    private interface Fill<R> {
        void into(ControlResponse.Builder answer, R reply);
    }

    /** One request on its way through the controller. */
    private final class Call {
        private final Controller active;
        private final ControlRequest request;
        private final List<Integer> expectedBrokers;
        private final CallReply<ControlResponse> reply;

        Call(
                Controller active,
                ControlRequest request,
                List<Integer> expectedBrokers,
                CallReply<ControlResponse> reply) {
            this.expectedBrokers = expectedBrokers;
            this.active = active;
            this.request = request;
            this.reply = reply;
        }

        void submit() {
            BrokerRequest broker = new BrokerRequest(request.getBrokerId(), request.getBrokerEpoch());
            switch (request.getRequestCase()) {
                case ALTER_PARTITIONS ->
                    run(
                            AlterPartition::decide,
                            new AlterPartition.Request(broker, request.getAlterPartitions()),
                            (answer, result) ->
                                    outcome(answer, result.outcome()).setAlterPartitions(result.body()));
                case REPORT_REPLICAS ->
                    run(
                            ReportReplicas::decide,
                            new ReportReplicas.Request(broker, request.getReportReplicas()),
                            (answer, result) -> outcome(answer, result)
                                    .setReportReplicas(ReportReplicasResponse.getDefaultInstance()));
                case ALLOCATE_PRODUCER_IDS ->
                    run(
                            AllocateProducerIds::decide,
                            broker,
                            (answer, result) -> outcome(answer, result.outcome())
                                    .setAllocateProducerIds(AllocateProducerIdsResponse.newBuilder()
                                            .setFirst(result.first())
                                            .setCount(result.count())));
                case PUBLISH_LISTENERS ->
                    run(
                            (image, asked, nowMs) -> PublishListeners.decide(image, broker, asked),
                            request.getPublishListeners(),
                            ControlCalls::outcome);
                case PUBLISH_MARK ->
                    run(
                            (image, asked, nowMs) -> PublishMark.decide(image, broker, asked.getMark()),
                            request.getPublishMark(),
                            ControlCalls::outcome);
                case PUBLISH_OPTIONS ->
                    run(
                            (image, asked, nowMs) -> PublishOptions.decide(image, broker, asked),
                            request.getPublishOptions(),
                            ControlCalls::outcome);
                case BARRIER ->
                    active.barrier(handler((answer, result) -> answer.setBarrier(
                            request.getBarrier().getDescribe()
                                    ? Description.of(active, sessions.contacts(), clock.monotonicMs())
                                    : BarrierResponse.getDefaultInstance())));
                case CREATE_TOPIC ->
                    run(
                            CreateTopic::decide,
                            new CreateTopic.Request(
                                    request.getCreateTopic(),
                                    new TopicId(rng.nextLong(), rng.nextLong()),
                                    sessions.fullBrokers()),
                            (answer, result) -> error(answer, result.hasError() ? result.getError() : null)
                                    .setCreateTopic(result));
                case CREATE_INTERNAL_TOPIC ->
                    run(
                            CreateInternalTopic::decide,
                            new CreateInternalTopic.Request(
                                    request.getCreateInternalTopic().getName(),
                                    request.getCreateInternalTopic().getExpectedBrokersList(),
                                    new TopicId(rng.nextLong(), rng.nextLong())),
                            (answer, result) -> outcome(answer, result)
                                    .setCreateInternalTopic(CreateInternalTopicResponse.getDefaultInstance()));
                case DELETE_TOPIC ->
                    run(
                            DeleteTopic::decide,
                            request.getDeleteTopic(),
                            (answer, result) -> error(answer, result.hasError() ? result.getError() : null)
                                    .setDeleteTopic(result));
                case ADD_PARTITIONS ->
                    run(
                            (image, asked, nowMs) -> AddPartitions.decide(image, asked, sessions.fullBrokers(), nowMs),
                            request.getAddPartitions(),
                            (answer, result) -> error(answer, result.hasError() ? result.getError() : null)
                                    .setAddPartitions(result));
                case ALTER_CONFIG ->
                    run(
                            AlterConfig::decide,
                            request.getAlterConfig(),
                            (answer, result) -> error(answer, result.hasError() ? result.getError() : null)
                                    .setAlterConfig(result));
                case ELECT_LEADERS ->
                    run(
                            ElectLeaders::decide,
                            request.getElectLeaders(),
                            (answer, result) -> error(answer, result.hasError() ? result.getError() : null)
                                    .setElectLeaders(result));
                case ALTER_PARTITION_REASSIGNMENTS ->
                    run(
                            AlterPartitionReassignments::decide,
                            request.getAlterPartitionReassignments(),
                            (answer, result) -> error(answer, result.hasError() ? result.getError() : null)
                                    .setAlterPartitionReassignments(result));
                case UNREGISTER_BROKER ->
                    run(
                            UnregisterBroker::decide,
                            new UnregisterBroker.Request(
                                    request.getUnregisterBroker(),
                                    active.voters().stream().map(Voter::id).collect(Collectors.toSet())),
                            (answer, result) -> error(answer, result.hasError() ? result.getError() : null)
                                    .setUnregisterBroker(result));
                case USER_CHANGE -> run(AlterUser::decide, request.getUserChange(), ControlCalls::outcome);
                case ALTER_QUOTA -> run(AlterQuota::decide, request.getAlterQuota(), ControlCalls::outcome);
                case CREATE_ACLS ->
                    run(
                            CreateAcls::decide,
                            request.getCreateAcls(),
                            (answer, result) -> error(answer, result.hasError() ? result.getError() : null)
                                    .setCreateAcls(result));
                case DELETE_ACLS ->
                    run(
                            DeleteAcls::decide,
                            request.getDeleteAcls(),
                            (answer, result) -> error(answer, result.hasError() ? result.getError() : null)
                                    .setDeleteAcls(result));
                case REGISTER_SCHEMA ->
                    runThrowing(
                            RegisterSchema::decide,
                            request.getRegisterSchema(),
                            (answer, result) -> result.ifPresent(answer::setRegisterSchema));
                case DELETE_SCHEMA_VERSIONS ->
                    runThrowing(
                            DeleteSchemaVersions::decide,
                            request.getDeleteSchemaVersions(),
                            ControlResponse.Builder::setDeleteSchemaVersions);
                case ALTER_SCHEMA_SETTINGS ->
                    runThrowing(
                            AlterSchemaSettings::decide,
                            request.getAlterSchemaSettings(),
                            ControlResponse.Builder::setAlterSchemaSettings);
                case LINK_CHANGE ->
                    runThrowing(
                            LinkChanges::decide,
                            new LinkChanges.Request(
                                    request.getLinkChange(),
                                    new TopicId(rng.nextLong(), rng.nextLong()),
                                    sessions.fullBrokers(),
                                    clock.wallMs()),
                            ControlResponse.Builder::setLinkChange);
                case TIER_CHANGE ->
                    runThrowing(
                            (ClusterImage image, TierChange change) ->
                                    new Decision<>(TierChanges.records(image, change, sessions.fullBrokers()), true),
                            request.getTierChange(),
                            (answer, done) -> {});
                case DESCRIBE_FEATURES -> sessions.levels().ask(active.voters(), this::describeFeatures);
                case UPGRADE_FEATURES -> sessions.levels().ask(active.voters(), this::upgradeFeatures);
                case ALTER_QUORUM -> alterQuorum(quorumChanges);
                case REQUEST_NOT_SET ->
                    reply.reply(Messages.control(
                            ErrorCode.INVALID_REQUEST,
                            "the control request has no content that this version supports; upgrade the"
                                    + " older node",
                            -1));
            }
        }

        private <Q, R> void runThrowing(
                BiFunction<ClusterImage, Q, Decision<MetadataRecord, R>> operation,
                Q body,
                BiConsumer<ControlResponse.Builder, R> fill) {
            run(
                    (image, asked, nowMs) -> SchemaChanges.answer(operation, image, asked, fill),
                    body,
                    (answer, result) -> result.accept(answer));
        }

        private void describeFeatures(Map<Integer, NodeFeatures> voters) {
            run(
                    (image, nothing, nowMs) -> Decision.noChange(Features.describe(image, nodes(image, voters))),
                    request.getDescribeFeatures(),
                    ControlResponse.Builder::setDescribeFeatures);
        }

        private void upgradeFeatures(Map<Integer, NodeFeatures> voters) {
            run(
                    (image, asked, nowMs) ->
                            Features.upgrade(image, new Features.Upgrade(asked, nodes(image, voters)), nowMs),
                    request.getUpgradeFeatures(),
                    (answer, result) -> error(answer, result.hasError() ? result.getError() : null)
                            .setUpgradeFeatures(result));
        }

        /** On the controller's loop. */
        private List<NodeFeatures> nodes(ClusterImage image, Map<Integer, NodeFeatures> voters) {
            return sessions.levels().nodes(image, active.quorum(), voters);
        }

        private void alterQuorum(QuorumChanges changes) {
            if (changes == null) {
                reply.reply(Messages.control(
                        ErrorCode.QUORUM_CHANGE_REFUSED, "the voters of this quorum are fixed", leader(active)));
                return;
            }
            changes.ask(request.getAlterQuorum(), response -> {
                ControlResponse.Builder answer = ControlResponse.newBuilder()
                        .setControllerId(leader(active))
                        .setMetadataVersion(active.image().version())
                        .setAlterQuorum(response);
                reply.reply(error(answer, response.hasError() ? response.getError() : null)
                        .build());
            });
        }

        private <Q, R> void run(Operation<Q, R> operation, Q body, Fill<R> fill) {
            Operation<Q, Consumer<ControlResponse.Builder>> checked = (image, asked, nowMs) -> {
                Outcome same = RecreatedTopics.check(image, request);
                Outcome ready = same.done() ? StartingBrokers.check(image, request, expectedBrokers) : same;
                Outcome current = ready.done() ? Administrators.check(image.security(), request) : ready;
                Outcome allowed = current.done() ? MirroredSettings.checkChange(image, request) : current;
                if (!allowed.done()) {
                    return Decision.noChange(answer -> outcome(answer, allowed));
                }
                Decision<MetadataRecord, R> decision = operation.decide(image, asked, nowMs);
                return new Decision<>(decision.records(), answer -> fill.into(answer, decision.reply()));
            };
            active.submit(checked, body, handler((answer, result) -> result.accept(answer)));
        }

        private <R> ReplyHandler<R> handler(Fill<R> fill) {
            return new ReplyHandler<>() {
                @Override
                public void onReply(R result, ClusterImage applied) {
                    ControlResponse.Builder answer =
                            ControlResponse.newBuilder().setControllerId(-1).setMetadataVersion(applied.version());
                    fill.into(answer, result);
                    reply.reply(answer.build());
                }

                @Override
                public void onFailure(ErrorCode code, String message) {
                    reply.reply(Messages.control(code, message, leader(active)));
                }
            };
        }
    }

    private static ControlResponse.Builder outcome(ControlResponse.Builder answer, Outcome outcome) {
        return error(answer, outcome.done() ? null : Messages.error(outcome.code(), outcome.message()));
    }

    private static ControlResponse.Builder error(ControlResponse.Builder answer, Error error) {
        return error == null ? answer : answer.setError(error);
    }
}
