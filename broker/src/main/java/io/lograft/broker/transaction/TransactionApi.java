package io.lograft.broker.transaction;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.coordinator.Coordinators;
import io.lograft.broker.coordinator.LocalSteps;
import io.lograft.broker.coordinator.StepTarget;
import io.lograft.broker.group.GroupMessages;
import io.lograft.broker.metadata.ImageHints;
import io.lograft.broker.metadata.InternalTopicCreation;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.partition.InitProducerService;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.Hints;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.transaction.TransactionCoordinator;
import io.lograft.dataplane.api.transaction.TransactionLimits;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.TransactionMarker;
import io.lograft.proto.internal.v1.Marker;
import io.lograft.proto.internal.v1.PartitionMarker;
import io.lograft.proto.internal.v1.PendingOffsets;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.internal.v1.TransactionStep;
import io.lograft.proto.v1.AbortTransactionRequest;
import io.lograft.proto.v1.AbortTransactionResponse;
import io.lograft.proto.v1.AddOffsetsToTransactionRequest;
import io.lograft.proto.v1.AddOffsetsToTransactionResponse;
import io.lograft.proto.v1.AddToTransactionRequest;
import io.lograft.proto.v1.AddToTransactionResponse;
import io.lograft.proto.v1.DescribeTransactionResponse;
import io.lograft.proto.v1.EndTransactionResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.FindTransactionCoordinatorRequest;
import io.lograft.proto.v1.FindTransactionCoordinatorResponse;
import io.lograft.proto.v1.HangingTransaction;
import io.lograft.proto.v1.InitTransactionsResponse;
import io.lograft.proto.v1.ListTransactionsResponse;
import io.lograft.proto.v1.TransactionalProducer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Serves transaction requests on any node. Thread-safe. */
public final class TransactionApi {
    /** What Kafka's protocol allows. */
    private static final int GROUP_BYTES_MAX = Short.MAX_VALUE;

    private final DataPlane dataPlane;
    private final MetadataView view;
    private final InternalTopicCreation topics;
    private final TransactionTraffic traffic;
    private final ImageHints hints;

    public TransactionApi(
            DataPlane dataPlane,
            MetadataView view,
            Coordinators coordinators,
            InternalTopicCreation topics,
            InitProducerService producerIds) {
        this.dataPlane = dataPlane;
        this.view = view;
        this.topics = topics;
        this.traffic = new TransactionTraffic(view, coordinators, producerIds);
        this.hints = new ImageHints(view::image);
    }

    public TransactionTraffic traffic() {
        return traffic;
    }

    /** The rows of the table of calls. {@code planner} runs scans. */
    public List<Call<?, ?>> calls(EventLoop planner) {
        TransactionQueries queries = new TransactionQueries(dataPlane, view, planner);
        return List.of(
                call(
                        Rpc.INIT_TRANSACTIONS,
                        InitTransactionsResponse.parser(),
                        RequestKind.INIT_TRANSACTIONS,
                        message -> id(message.getTransactionalId()),
                        forward(message -> step().setInit(message))),
                call(
                        Rpc.ADD_TO_TRANSACTION,
                        AddToTransactionResponse.parser(),
                        RequestKind.ADD_TO_TRANSACTION,
                        message -> resources(message.getProducer(), message.getGroupsList()),
                        this::add),
                call(
                        Rpc.ADD_OFFSETS_TO_TRANSACTION,
                        AddOffsetsToTransactionResponse.parser(),
                        RequestKind.ADD_OFFSETS_TO_TRANSACTION,
                        message -> resources(message.getProducer(), List.of(message.getGroup())),
                        this::addOffsets),
                call(
                        Rpc.END_TRANSACTION,
                        EndTransactionResponse.parser(),
                        RequestKind.END_TRANSACTION,
                        message -> id(message.getProducer().getTransactionalId()),
                        forward(message -> step().setEnd(message))),
                call(
                        Rpc.ABORT_TRANSACTION,
                        AbortTransactionResponse.parser(),
                        RequestKind.ABORT_TRANSACTION,
                        message -> message.hasHanging() ? Resource.cluster() : id(message.getTransactionalId()),
                        forward(this::abort)),
                call(
                        Rpc.DESCRIBE_TRANSACTION,
                        DescribeTransactionResponse.parser(),
                        RequestKind.DESCRIBE_TRANSACTION,
                        message -> id(message.getTransactionalId()),
                        (message, request, reply) -> traffic.send(
                                step().setDescribe(message.getTransactionalId()).build(),
                                request.loop(),
                                found -> reply.accept(queries.withTopicNames(found, request)))),
                call(
                        Rpc.FIND_TRANSACTION_COORDINATOR,
                        FindTransactionCoordinatorResponse.parser(),
                        RequestKind.FIND_TRANSACTION_COORDINATOR,
                        message -> id(message.getTransactionalId()),
                        this::find),
                new Call<>(
                        Rpc.LIST_TRANSACTIONS,
                        RequestKind.LIST_TRANSACTIONS,
                        message -> List.of(),
                        ListTransactionsResponse::getError,
                        queries::list),
                new Call<>(
                        Rpc.DESCRIBE_PRODUCERS,
                        RequestKind.DESCRIBE_PRODUCERS,
                        message -> message.getPartitionsCount() == 0 ? Resource.cluster() : List.of(),
                        response -> Error.getDefaultInstance(),
                        queries::describeProducers));
    }

    /** A handler that may throw {@link LograftException} for a bad request. */
    private interface Action<Q> {
        void run(Q message, Request request, Consumer<TransactionResponse> reply);
    }

    private <Q extends Message, P extends Message> Call<Q, P> call(
            CallType<Q, P> type,
            Parser<P> parser,
            RequestKind kind,
            Function<Q, List<Resource>> resources,
            Action<Q> action) {
        return new Call<>(
                type,
                kind,
                resources,
                response -> TransactionResponses.of(response).getError(),
                (message, request, reply) -> {
                    Consumer<TransactionResponse> answer =
                            result -> reply.reply(TransactionResponses.convert(result, parser));
                    Resource subject = resources.apply(message).get(0);
                    try {
                        action.run(
                                message,
                                request,
                                response -> answer.accept(
                                        subject instanceof Resource.TransactionalId id
                                                ? response.toBuilder()
                                                        .setCoordinator(Hints.message(coordinator(id.name(), request)))
                                                        .build()
                                                : response));
                    } catch (LograftException invalid) {
                        answer.accept(
                                TransactionResponses.refused(invalid.code(), String.valueOf(invalid.getMessage())));
                    }
                });
    }

    private <Q> Action<Q> forward(Function<Q, TransactionStep.Builder> step) {
        return (message, request, reply) -> traffic.send(step.apply(message).build(), request.loop(), reply);
    }

    private void add(AddToTransactionRequest message, Request request, Consumer<TransactionResponse> reply) {
        for (TopicIdPartition partition : GroupMessages.partitions(message.getPartitionsList())) {
            Refusal denied = request.refusal(partition);
            if (denied != null) {
                throw new LograftException(denied.code(), denied.message());
            }
        }
        if (message.getGroupsCount() > TransactionLimits.PARTICIPANTS
                || message.getGroupsList().stream()
                        .anyMatch(group -> group.getBytes(StandardCharsets.UTF_8).length > GROUP_BYTES_MAX)) {
            throw new LograftException(
                    ErrorCode.INVALID_GROUP,
                    "the request has " + message.getGroupsCount() + " groups; send at most "
                            + TransactionLimits.PARTICIPANTS + ", of at most " + GROUP_BYTES_MAX + " bytes");
        }
        LocalSteps.checkPartitions(view.image(), message, ErrorCode.UNKNOWN_PARTITION);
        traffic.send(step().setAdd(message).build(), request.loop(), reply);
    }

    private void addOffsets(
            AddOffsetsToTransactionRequest message, Request request, Consumer<TransactionResponse> reply) {
        // A malformed or denied request must not begin a transaction.
        for (GroupOffset offset : GroupMessages.offsets(message.getOffsetsList())) {
            Refusal denied = request.refusal(offset.id());
            if (denied != null) {
                throw new LograftException(denied.code(), denied.message());
            }
        }
        add(
                AddToTransactionRequest.newBuilder()
                        .setProducer(message.getProducer())
                        .addGroups(message.getGroup())
                        .build(),
                request,
                added -> {
                    if (added.hasError()) {
                        reply.accept(added);
                    } else {
                        traffic.send(
                                step().setOffsets(PendingOffsets.newBuilder()
                                                .setRequest(message)
                                                .setTransactionNumber(added.getTransactionNumber()))
                                        .build(),
                                request.loop(),
                                reply);
                    }
                });
    }

    private TransactionStep.Builder abort(AbortTransactionRequest message) {
        if (!message.hasHanging()) {
            return step().setAbort(message.getTransactionalId());
        }
        HangingTransaction hanging = message.getHanging();
        TopicIdPartition id = Messages.partition(hanging.getTopicId(), hanging.getPartition());
        if (id == null || view.image().partition(id) == null) {
            throw new LograftException(
                    ErrorCode.UNKNOWN_PARTITION, "the partition does not exist; copy it from DescribeProducers");
        }
        if (hanging.getProducerEpoch() < 0) {
            throw new LograftException(
                    ErrorCode.INVALID_REQUEST,
                    "the producer epoch is " + hanging.getProducerEpoch() + "; copy it from DescribeProducers");
        }
        return step().setPartitionMarker(PartitionMarker.newBuilder()
                .setTopicId(hanging.getTopicId())
                .setPartition(hanging.getPartition())
                .setMarker(Marker.newBuilder()
                        .setProducerId(hanging.getProducerId())
                        .setProducerEpoch(hanging.getProducerEpoch())
                        .setTransactionNumber(TransactionMarker.NO_NUMBER)));
    }

    private void find(FindTransactionCoordinatorRequest message, Request request, Consumer<TransactionResponse> reply) {
        TransactionResponse refusal = traffic.check(message.getTransactionalId());
        Runnable answer = () -> reply.accept(
                coordinator(message.getTransactionalId(), request).clientAddress() != null
                        ? TransactionResponses.DONE
                        : TransactionResponses.refused(
                                ErrorCode.NO_LEADER,
                                "the id's partition of " + TransactionCoordinator.TOPIC + " has no leader; retry"));
        if (refusal != null) {
            reply.accept(refusal);
        } else if (view.image().topic(TransactionCoordinator.TOPIC) == null) {
            topics.create(
                    TransactionCoordinator.TOPIC,
                    request.loop(),
                    answer,
                    (code, text) -> reply.accept(TransactionResponses.refused(code, text)));
        } else {
            answer.run();
        }
    }

    private LeaderHint coordinator(String id, Request request) {
        TopicIdPartition home = StepTarget.transaction(id).find(view.image());
        return home == null
                ? LeaderHint.UNKNOWN
                : hints.best(home, LeaderHint.UNKNOWN, request.caller().listener());
    }

    private static TransactionStep.Builder step() {
        return TransactionStep.newBuilder();
    }

    private static List<Resource> id(String name) {
        return List.of(new Resource.TransactionalId(name));
    }

    private static List<Resource> resources(TransactionalProducer producer, List<String> groups) {
        return Stream.concat(
                        id(producer.getTransactionalId()).stream(),
                        groups.stream().map(Resource.Group::new))
                .toList();
    }
}
