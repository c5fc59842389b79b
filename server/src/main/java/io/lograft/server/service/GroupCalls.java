package io.lograft.server.service;

import io.lograft.base.CallAcceptor;
import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.NetServer;
import io.lograft.base.Peer;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSummary;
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
import java.util.List;
import java.util.function.Function;

/** The table of what is asked of groups from outside, passed on to their coordinator. Thread-safe. */
final class GroupCalls {
    private final GroupCoordinator coordinator;
    private final GroupMessages messages;
    private final CoordinatorHints hints;
    private final RequestListener listener;
    private final GroupChangeLog changes;

    GroupCalls(GroupCoordinator coordinator, GroupMessages messages, CoordinatorHints hints, RequestListener listener) {
        this.coordinator = coordinator;
        this.messages = messages;
        this.hints = hints;
        this.listener = listener;
        this.changes = new GroupChangeLog(messages);
    }

    /** How to ask the coordinator. */
    private interface Question<Q, T> {
        /** @throws LograftException the request is malformed */
        void ask(Q request, GroupReply<T> reply);
    }

    /** How to tell an error. */
    private interface Refusal<P> {
        P of(Error error, io.lograft.proto.v1.LeaderHint coordinator);
    }

    /** Registers all of them. */
    void serve(NetServer server) {
        server.serve(
                Rpc.LIST_GROUPS,
                call(
                        RequestKind.LIST_GROUPS,
                        request -> "",
                        this::list,
                        groups -> ListGroupsResponse.newBuilder()
                                .addAllGroups(groups.stream()
                                        .map(GroupMessages::summary)
                                        .toList())
                                .build(),
                        (error, hint) ->
                                ListGroupsResponse.newBuilder().setError(error).build()));
        server.serve(
                Rpc.DESCRIBE_GROUP,
                call(
                        RequestKind.DESCRIBE_GROUP,
                        DescribeGroupRequest::getGroup,
                        this::describe,
                        messages::description,
                        (error, hint) -> DescribeGroupResponse.newBuilder()
                                .setError(error)
                                .setCoordinator(hint)
                                .build()));
        server.serve(
                Rpc.DELETE_GROUP,
                call(
                        RequestKind.DELETE_GROUP,
                        DeleteGroupRequest::getGroup,
                        this::delete,
                        nothing -> DeleteGroupResponse.getDefaultInstance(),
                        (error, hint) -> DeleteGroupResponse.newBuilder()
                                .setError(error)
                                .setCoordinator(hint)
                                .build()));
        serveOffsets(server);
    }

    private void serveOffsets(NetServer server) {
        server.serve(
                Rpc.FETCH_OFFSETS,
                call(
                        RequestKind.FETCH_OFFSETS,
                        FetchOffsetsRequest::getGroup,
                        this::fetchOffsets,
                        offsets -> FetchOffsetsResponse.newBuilder()
                                .addAllOffsets(messages.offsetMessages(offsets))
                                .build(),
                        (error, hint) -> FetchOffsetsResponse.newBuilder()
                                .setError(error)
                                .setCoordinator(hint)
                                .build()));
        server.serve(
                Rpc.COMMIT_OFFSETS,
                call(
                        RequestKind.COMMIT_OFFSETS,
                        CommitOffsetsRequest::getGroup,
                        this::commitOffsets,
                        refused -> CommitOffsetsResponse.newBuilder()
                                .addAllRefused(GroupMessages.refused(refused))
                                .build(),
                        (error, hint) -> CommitOffsetsResponse.newBuilder()
                                .setError(error)
                                .setCoordinator(hint)
                                .build()));
        server.serve(
                Rpc.DELETE_OFFSETS,
                call(
                        RequestKind.DELETE_OFFSETS,
                        DeleteOffsetsRequest::getGroup,
                        this::deleteOffsets,
                        nothing -> DeleteOffsetsResponse.getDefaultInstance(),
                        (error, hint) -> DeleteOffsetsResponse.newBuilder()
                                .setError(error)
                                .setCoordinator(hint)
                                .build()));
    }

    private void list(ListGroupsRequest request, GroupReply<List<GroupSummary>> reply) {
        coordinator.list(reply);
    }

    private void describe(DescribeGroupRequest request, GroupReply<GroupDescription> reply) {
        coordinator.describe(request.getGroup(), reply);
    }

    private void delete(DeleteGroupRequest request, GroupReply<Void> reply) {
        coordinator.delete(request.getGroup(), reply);
    }

    private void fetchOffsets(FetchOffsetsRequest request, GroupReply<List<GroupOffset>> reply) {
        coordinator.fetchOffsets(request.getGroup(), GroupMessages.partitions(request.getPartitionsList()), reply);
    }

    private void commitOffsets(CommitOffsetsRequest request, GroupReply<List<RefusedOffset>> reply) {
        coordinator.commitOffsets(request.getGroup(), GroupMessages.offsets(request.getOffsetsList()), reply);
    }

    private void deleteOffsets(DeleteOffsetsRequest request, GroupReply<Void> reply) {
        coordinator.deleteOffsets(request.getGroup(), GroupMessages.partitions(request.getPartitionsList()), reply);
    }

    private <Q, P, T> CallAcceptor<Q, P> call(
            RequestKind kind,
            Function<Q, String> group,
            Question<Q, T> question,
            Function<T, P> response,
            Refusal<P> refusal) {
        return (Q request, Peer peer, EventLoop loop, CallReply<P> reply) -> {
            long arrivedNs = loop.clock().monotonicNs();
            GroupReply<T> answer = new GroupReply<>() {
                @Override
                public void onReply(T answered) {
                    listener.onAnswered(kind, loop.clock().monotonicNs() - arrivedNs, ErrorCode.NONE);
                    P message = response.apply(answered);
                    changes.onDone(request, message, peer, loop.clock().monotonicMs());
                    reply.reply(message);
                }

                @Override
                public void onError(ErrorCode error, String message, LeaderHint told) {
                    listener.onAnswered(kind, loop.clock().monotonicNs() - arrivedNs, error);
                    LeaderHint hint = error == ErrorCode.NOT_COORDINATOR
                            ? hints.best(group.apply(request), told)
                            : LeaderHint.UNKNOWN;
                    reply.reply(refusal.of(Messages.error(error, message), Hints.message(hint)));
                }
            };
            try {
                question.ask(request, answer);
            } catch (LograftException malformed) {
                answer.onError(malformed.code(), malformed.getMessage(), LeaderHint.UNKNOWN);
            }
        };
    }
}
