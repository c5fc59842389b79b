package io.lograft.gateway;

import com.google.protobuf.Message;
import io.lograft.base.CallAcceptor;
import io.lograft.base.CallReply;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.Peer;
import io.lograft.base.TopicIdPartition;
import io.lograft.client.core.Failures;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.transaction.TransactionCoordinator;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.CommitOffsetsRequest;
import io.lograft.proto.v1.CommitOffsetsResponse;
import io.lograft.proto.v1.DeleteGroupRequest;
import io.lograft.proto.v1.DeleteGroupResponse;
import io.lograft.proto.v1.DeleteOffsetsRequest;
import io.lograft.proto.v1.DeleteOffsetsResponse;
import io.lograft.proto.v1.DescribeGroupRequest;
import io.lograft.proto.v1.DescribeGroupResponse;
import io.lograft.proto.v1.DescribeProducersRequest;
import io.lograft.proto.v1.DescribeProducersResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.FetchOffsetsRequest;
import io.lograft.proto.v1.FetchOffsetsResponse;
import io.lograft.proto.v1.ListGroupsResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Completes the calls that a node answers only for its own groups, transactions and partitions. The node answers first, which
 * authorizes the caller and charges its quota. Other nodes are then asked on its behalf for what is missing. Thread-safe.
 */
@NullMarked
public final class Forwarding {
    static final long TIMEOUT_MS = 15_000;

    private static final long CALL_BYTES = 16 << 10;

    /** The other nodes' responses are not known beforehand, and are charged as a multiple of this node's. */
    private static final long RESPONSE_FACTOR = 16;

    /** Makes the cluster's response from this node's. */
    interface Completion<Q, P> {
        CompletableFuture<P> complete(LoopGateway here, Q request, P local, BooleanSupplier cancelled);
    }

    private record Rule<Q, P>(BiPredicate<Q, P> isIncomplete, Completion<Q, P> completion) {}

    private final Gateway gateway;
    private final Supplier<ClusterImage> image;
    private final Map<CallType<?, ?>, Rule<?, ?>> rules = new HashMap<>();

    public Forwarding(Gateway gateway, Supplier<ClusterImage> image) {
        this.image = image;
        this.gateway = gateway;
        toCoordinator(Rpc.DESCRIBE_GROUP, DescribeGroupRequest::getGroup, DescribeGroupResponse::getError);
        toCoordinator(Rpc.DELETE_GROUP, DeleteGroupRequest::getGroup, DeleteGroupResponse::getError);
        toCoordinator(Rpc.FETCH_OFFSETS, FetchOffsetsRequest::getGroup, FetchOffsetsResponse::getError);
        toCoordinator(Rpc.COMMIT_OFFSETS, CommitOffsetsRequest::getGroup, CommitOffsetsResponse::getError);
        toCoordinator(Rpc.DELETE_OFFSETS, DeleteOffsetsRequest::getGroup, DeleteOffsetsResponse::getError);
        add(
                Rpc.LIST_GROUPS,
                (request, local) -> true,
                (here, request, local, cancelled) -> whole(
                                GroupCoordinator.TOPIC,
                                () -> here.groupListing().list(TIMEOUT_MS))
                        .thenApply(groups -> ListGroupsResponse.newBuilder()
                                .addAllGroups(groups)
                                .build()));
        add(
                Rpc.LIST_TRANSACTIONS,
                (request, local) -> Failures.code(local.getError()) != ErrorCode.INVALID_REQUEST,
                (here, request, local, cancelled) -> whole(
                        TransactionCoordinator.TOPIC,
                        () -> here.transactionListing().page(request, TIMEOUT_MS)));
        toLeaders(this::leaderOf);
    }

    /** The acceptor that serves this call for the whole cluster. */
    public <Q, P> CallAcceptor<Q, P> route(CallType<Q, P> type, CallAcceptor<Q, P> local) {
        @SuppressWarnings("unchecked") // Rules are added with the type arguments of their calls.
        Rule<Q, P> rule = (Rule<Q, P>) rules.get(type);
        if (rule == null) {
            return local;
        }
        return (request, peer, loop, reply) -> local.accept(request, peer, loop, new CallReply<>() {
            @Override
            public void reply(P response) {
                if (rule.isIncomplete().test(request, response)) {
                    loop.execute(() -> forward(
                            charge(request, response),
                            peer,
                            loop,
                            reply,
                            here -> rule.completion().complete(here, request, response, reply::isCancelled)));
                } else {
                    reply.reply(response);
                }
            }

            @Override
            public void fail(ErrorCode code, String message) {
                reply.fail(code, message);
            }
        });
    }

    private long charge(Object request, Object local) {
        long bytes = ((Message) request).getSerializedSize() + RESPONSE_FACTOR * ((Message) local).getSerializedSize();
        return Math.min(CALL_BYTES + bytes, gateway.published().bytesMax() / 2);
    }

    private <P> void forward(
            long bytes,
            Peer peer,
            EventLoop loop,
            CallReply<P> reply,
            Function<LoopGateway, CompletableFuture<P>> work) {
        String full = gateway.refusal(loop, peer);
        if (full != null) {
            reply.fail(ErrorCode.THROTTLED, full);
            return;
        }
        var unused = gateway.admit(bytes, () -> LoopFutures.attempt(() -> work.apply(gateway.of(loop, peer))))
                .whenComplete((response, failed) -> {
                    if (failed == null) {
                        reply.reply(response);
                    } else {
                        Error error = Errors.of(failed, loop);
                        reply.fail(Failures.code(error), error.getMessage());
                    }
                });
    }

    private <Q, P> void add(CallType<Q, P> type, BiPredicate<Q, P> isIncomplete, Completion<Q, P> completion) {
        rules.put(type, new Rule<>(isIncomplete, completion));
    }

    private <Q, P> void toCoordinator(CallType<Q, P> type, Function<Q, String> group, Function<P, Error> error) {
        CoordinatorResult<Q, P> result = new CoordinatorResult<>(type, group, error);
        add(type, result::isIncomplete, result);
    }

    /** Each node lists only what it coordinates, so a list is whole only if every partition of this topic had one leader throughout. */
    private <P> CompletableFuture<P> whole(String topic, Supplier<CompletableFuture<P>> listing) {
        List<Integer> before = leaderEpochs(topic);
        return listing.get().thenApply(list -> {
            if (!leaderEpochs(topic).equals(before)) {
                throw new LograftException(
                        ErrorCode.NOT_READY,
                        "a partition of " + topic + " changed its leader, so the list may be incomplete; retry");
            }
            return list;
        });
    }

    private List<Integer> leaderEpochs(String name) {
        TopicImage topic = image.get().topic(name);
        List<PartitionImage> partitions = topic == null ? List.of() : topic.partitions();
        if (partitions.stream().anyMatch(partition -> partition.leader() == PartitionImage.NO_LEADER)) {
            throw new LograftException(
                    ErrorCode.NO_LEADER,
                    "a partition of " + name
                            + " has no leader, so the list would be incomplete; check `lograft cluster health`");
        }
        return partitions.stream().map(PartitionImage::leaderEpoch).toList();
    }

    private int leaderOf(TopicIdPartition id) {
        PartitionImage partition = image.get().partition(id);
        return partition == null ? PartitionImage.NO_LEADER : partition.leader();
    }

    private void toLeaders(ToIntFunction<TopicIdPartition> leaders) {
        var offsets = new LeaderResults<>(
                Rpc.LIST_OFFSETS,
                leaders,
                (request, local, indexes) -> request.toBuilder()
                        .clearPartitions()
                        .addAllPartitions(
                                indexes.stream().map(request::getPartitions).toList())
                        .build());
        add(Rpc.LIST_OFFSETS, offsets::isIncomplete, offsets);
        var deletions = new LeaderResults<>(
                Rpc.DELETE_RECORDS,
                leaders,
                (request, local, indexes) -> request.toBuilder()
                        .clearPartitions()
                        .addAllPartitions(
                                indexes.stream().map(request::getPartitions).toList())
                        .build());
        add(Rpc.DELETE_RECORDS, deletions::isIncomplete, deletions);
        var producers = new LeaderResults<>(Rpc.DESCRIBE_PRODUCERS, leaders, (request, local, indexes) -> {
            DescribeProducersRequest.Builder part = DescribeProducersRequest.newBuilder();
            indexes.stream()
                    .map(local::getPartitions)
                    .forEach(each -> part.addPartitionsBuilder()
                            .setTopicId(each.getTopicId())
                            .addPartitions(each.getPartition()));
            return part.build();
        });
        add(
                Rpc.DESCRIBE_PRODUCERS,
                (request, local) -> request.getPartitionsCount() == 0 || producers.isIncomplete(request, local),
                (here, request, local, cancelled) -> request.getPartitionsCount() > 0
                        ? producers.complete(here, request, local, cancelled)
                        : here.transactionListing()
                                .oldestOpen(TIMEOUT_MS)
                                .thenApply(all -> DescribeProducersResponse.newBuilder()
                                        .addAllPartitions(all)
                                        .build()));
    }
}
