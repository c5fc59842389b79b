package io.lograft.broker.group;

import com.google.protobuf.Message;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Authorizer;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Hints;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.CommitOffsetsRequest;
import io.lograft.proto.v1.CommitOffsetsResponse;
import io.lograft.proto.v1.DeleteGroupRequest;
import io.lograft.proto.v1.DeleteGroupResponse;
import io.lograft.proto.v1.DeleteOffsetsRequest;
import io.lograft.proto.v1.DeleteOffsetsResponse;
import io.lograft.proto.v1.DescribeGroupRequest;
import io.lograft.proto.v1.DescribeGroupResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.FetchOffsetsRequest;
import io.lograft.proto.v1.FetchOffsetsResponse;
import io.lograft.proto.v1.ListGroupsRequest;
import io.lograft.proto.v1.ListGroupsResponse;
import io.lograft.proto.v1.TopicPartitions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The table of what is asked of groups from outside, passed on to their coordinator. Thread-safe. */
final class GroupCalls {
    private final GroupCoordinator coordinator;
    private final GroupMessages messages;
    private final CoordinatorHints hints;
    private final Authorizer authorizer;
    private final ShareGroupDescriber queues;

    GroupCalls(
            GroupCoordinator coordinator,
            GroupMessages messages,
            CoordinatorHints hints,
            Authorizer authorizer,
            ShareGroupDescriber queues) {
        this.queues = queues;
        this.authorizer = authorizer;
        this.coordinator = coordinator;
        this.messages = messages;
        this.hints = hints;
    }

    /** How to ask the coordinator. */
    private interface Query<Q, T> {
        /** @throws LograftException the request is malformed, or names a topic that is denied */
        void ask(Q request, Request context, GroupReply<T> reply);
    }

    /** How to tell an error. */
    private interface Refusal<P> {
        P of(Error error, io.lograft.proto.v1.LeaderHint coordinator);
    }

    List<Call<?, ?>> calls() {
        List<Call<?, ?>> calls = new ArrayList<>();
        calls.add(call(
                Rpc.LIST_GROUPS,
                RequestKind.LIST_GROUPS,
                ListGroupsResponse::getError,
                request -> "",
                this::list,
                (groups, caller) -> ListGroupsResponse.newBuilder()
                        .addAllGroups(GroupApi.listed(groups, authorizer, caller).stream()
                                .map(GroupMessages::summary)
                                .toList())
                        .build(),
                (error, hint) -> ListGroupsResponse.newBuilder().setError(error).build()));
        calls.add(call(
                Rpc.DESCRIBE_GROUP,
                RequestKind.DESCRIBE_GROUP,
                DescribeGroupResponse::getError,
                DescribeGroupRequest::getGroup,
                this::describe,
                (response, caller) -> response,
                (error, hint) -> DescribeGroupResponse.newBuilder()
                        .setError(error)
                        .setCoordinator(hint)
                        .build()));
        calls.add(call(
                Rpc.DELETE_GROUP,
                RequestKind.DELETE_GROUP,
                DeleteGroupResponse::getError,
                DeleteGroupRequest::getGroup,
                this::delete,
                (nothing, caller) -> DeleteGroupResponse.getDefaultInstance(),
                (error, hint) -> DeleteGroupResponse.newBuilder()
                        .setError(error)
                        .setCoordinator(hint)
                        .build()));
        addOffsets(calls);
        return calls;
    }

    private void addOffsets(List<Call<?, ?>> calls) {
        calls.add(call(
                Rpc.FETCH_OFFSETS,
                RequestKind.FETCH_OFFSETS,
                FetchOffsetsResponse::getError,
                FetchOffsetsRequest::getGroup,
                this::fetchOffsets,
                (offsets, caller) -> FetchOffsetsResponse.newBuilder()
                        .addAllOffsets(messages.offsetMessages(new VisibleTopics(authorizer, caller).offsets(offsets)))
                        .build(),
                (error, hint) -> FetchOffsetsResponse.newBuilder()
                        .setError(error)
                        .setCoordinator(hint)
                        .build()));
        calls.add(call(
                Rpc.COMMIT_OFFSETS,
                RequestKind.COMMIT_OFFSETS,
                CommitOffsetsResponse::getError,
                CommitOffsetsRequest::getGroup,
                this::commitOffsets,
                (refused, caller) -> CommitOffsetsResponse.newBuilder()
                        .addAllRefused(GroupMessages.refused(refused))
                        .build(),
                (error, hint) -> CommitOffsetsResponse.newBuilder()
                        .setError(error)
                        .setCoordinator(hint)
                        .build()));
        calls.add(call(
                Rpc.DELETE_OFFSETS,
                RequestKind.DELETE_OFFSETS,
                DeleteOffsetsResponse::getError,
                DeleteOffsetsRequest::getGroup,
                this::deleteOffsets,
                (nothing, caller) -> DeleteOffsetsResponse.getDefaultInstance(),
                (error, hint) -> DeleteOffsetsResponse.newBuilder()
                        .setError(error)
                        .setCoordinator(hint)
                        .build()));
    }

    private void list(ListGroupsRequest request, Request context, GroupReply<List<GroupSummary>> reply) {
        coordinator.list(reply);
    }

    private void describe(DescribeGroupRequest request, Request context, GroupReply<DescribeGroupResponse> reply) {
        coordinator.describe(request.getGroup(), new GroupReply<>() {
            @Override
            public void onReply(GroupDescription group) {
                VisibleTopics visible = new VisibleTopics(authorizer, context.caller());
                DescribeGroupResponse response = messages.description(group, visible);
                if (group.type() == GroupType.SHARE) {
                    queues.describe(
                            group,
                            visible.offsets(group.offsets()),
                            context.loop(),
                            partitions -> reply.onReply(response.toBuilder()
                                    .addAllQueuePartitions(partitions)
                                    .build()));
                } else {
                    reply.onReply(response);
                }
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint coordinator) {
                reply.onError(error, message, coordinator);
            }
        });
    }

    private void delete(DeleteGroupRequest request, Request context, GroupReply<Void> reply) {
        coordinator.delete(request.getGroup(), reply);
    }

    private void fetchOffsets(FetchOffsetsRequest request, Request context, GroupReply<List<GroupOffset>> reply) {
        List<TopicIdPartition> partitions = authorized(request.getPartitionsList(), context);
        if (request.getRequireStable()) {
            coordinator.fetchStableOffsets(request.getGroup(), partitions, reply);
        } else {
            coordinator.fetchOffsets(request.getGroup(), partitions, reply);
        }
    }

    private void commitOffsets(CommitOffsetsRequest request, Request context, GroupReply<List<RefusedOffset>> reply) {
        AuthorizedOffsets.of(messages.offsetsToCommit(request.getOffsetsList()), context)
                .commit(
                        (allowed, answer) -> {
                            if (request.getQueue()) {
                                coordinator.resetQueue(request.getGroup(), allowed, answer);
                            } else if (request.getAdministrative()) {
                                coordinator.resetOffsets(request.getGroup(), allowed, answer);
                            } else {
                                coordinator.commitOffsets(request.getGroup(), allowed, answer);
                            }
                        },
                        reply);
    }

    private void deleteOffsets(DeleteOffsetsRequest request, Request context, GroupReply<Void> reply) {
        coordinator.deleteOffsets(request.getGroup(), authorized(request.getPartitionsList(), context), reply);
    }

    private static List<TopicIdPartition> authorized(List<TopicPartitions> topics, Request context) {
        List<TopicIdPartition> partitions = GroupMessages.partitions(topics);
        for (TopicIdPartition partition : partitions) {
            var denied = context.refusal(partition);
            // An unknown topic has no offsets.
            if (denied != null && !denied.code().refreshMetadata()) {
                throw new LograftException(denied.code(), denied.message());
            }
        }
        return partitions;
    }

    private <Q extends Message, P extends Message, T> Call<Q, P> call(
            CallType<Q, P> type,
            RequestKind kind,
            Function<P, Error> errorOf,
            Function<Q, String> group,
            Query<Q, T> query,
            BiFunction<T, Caller, P> response,
            Refusal<P> refusal) {
        Function<Q, List<Resource>> resources =
                request -> kind == RequestKind.LIST_GROUPS ? List.of() : Resource.group(group.apply(request));
        return new Call<>(type, kind, resources, errorOf, (request, context, reply) -> {
            GroupReply<T> answer = new GroupReply<>() {
                @Override
                public void onReply(T answered) {
                    reply.reply(response.apply(answered, context.caller()));
                }

                @Override
                public void onError(ErrorCode error, String message, LeaderHint reported) {
                    LeaderHint hint = error == ErrorCode.NOT_COORDINATOR
                            ? hints.best(
                                    group.apply(request),
                                    reported,
                                    context.caller().listener())
                            : LeaderHint.UNKNOWN;
                    reply.reply(refusal.of(Messages.error(error, message), Hints.message(hint)));
                }
            };
            try {
                query.ask(request, context, answer);
            } catch (LograftException malformed) {
                answer.onError(malformed.code(), malformed.getMessage(), LeaderHint.UNKNOWN);
            }
        });
    }
}
