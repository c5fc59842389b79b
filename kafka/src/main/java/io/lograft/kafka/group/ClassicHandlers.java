package io.lograft.kafka.group;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.kafka.request.KafkaRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Membership in the classic protocol. Joins and syncs can outlive their connection, so their callbacks must not hold the message. */
final class ClassicHandlers {
    private ClassicHandlers() {}

    static CompletableFuture<JoinGroupResponseData> join(JoinGroupRequestData message, KafkaRequest request) {
        String memberId = message.memberId();
        MemberStart start = new MemberStart(
                message.groupId(),
                memberId,
                false,
                Objects.requireNonNullElse(message.groupInstanceId(), ""),
                request.caller().clientId(),
                CoordinatorCalls.clientHost(request),
                "",
                new GroupSubscription(List.of(), ""),
                "",
                message.sessionTimeoutMs(),
                message.rebalanceTimeoutMs() > 0 ? message.rebalanceTimeoutMs() : message.sessionTimeoutMs());
        var protocols = message.protocols().stream()
                .map(protocol -> new MemberRequest.Protocol(
                        protocol.name(), UnsafeByteOperations.unsafeWrap(protocol.metadata())))
                .toList();
        var join = new MemberRequest.Join(
                start, message.protocolType(), protocols, request.version() >= 4, request.version() >= 9);
        return CoordinatorCalls.serve(request, RequestKind.JOIN_GROUP, join)
                .thenApply(answer -> joined(answer, memberId, request));
    }

    private static JoinGroupResponseData joined(
            GroupAnswer<MemberRequest.Generation> answer, String sentId, KafkaRequest request) {
        MemberRequest.Generation generation = answer.value();
        JoinGroupResponseData response = new JoinGroupResponseData()
                .setErrorCode(request.error(answer.error()))
                .setMemberId(generation == null ? sentId : generation.memberId());
        if (generation == null || answer.error() != Errors.NONE) {
            return response.setProtocolName(request.version() >= 7 ? null : "");
        }
        generation
                .members()
                .forEach((member, metadata) -> response.members()
                        .add(new JoinGroupResponseMember()
                                .setMemberId(member.memberId())
                                .setGroupInstanceId(CoordinatorCalls.emptyToNull(member.instanceId()))
                                .setMetadata(metadata.toByteArray())));
        return response.setGenerationId(generation.generation())
                .setProtocolType(generation.protocolType())
                .setProtocolName(generation.protocol())
                .setLeader(generation.leader())
                .setSkipAssignment(generation.skipAssignment() && request.version() >= 9);
    }

    static CompletableFuture<SyncGroupResponseData> sync(SyncGroupRequestData message, KafkaRequest request) {
        if (request.version() >= 5 && (message.protocolType() == null || message.protocolName() == null)) {
            return CompletableFuture.completedFuture(
                    new SyncGroupResponseData().setErrorCode(request.error(Errors.INCONSISTENT_GROUP_PROTOCOL)));
        }
        Map<String, ByteString> assignments = new HashMap<>();
        message.assignments()
                .forEach(entry ->
                        assignments.put(entry.memberId(), UnsafeByteOperations.unsafeWrap(entry.assignment())));
        var sync = new MemberRequest.Sync(
                message.groupId(),
                CoordinatorCalls.identity(message.memberId(), message.groupInstanceId()),
                message.generationId(),
                message.protocolType(),
                message.protocolName(),
                assignments);
        return CoordinatorCalls.serve(request, RequestKind.SYNC_GROUP, sync).thenApply(answer -> {
            SyncGroupResponseData response = new SyncGroupResponseData().setErrorCode(request.error(answer.error()));
            MemberRequest.Synced synced = answer.value();
            return synced == null
                    ? response
                    : response.setProtocolType(synced.protocolType())
                            .setProtocolName(synced.protocol())
                            .setAssignment(synced.assignment().toByteArray());
        });
    }

    static CompletableFuture<HeartbeatResponseData> heartbeat(HeartbeatRequestData message, KafkaRequest request) {
        var heartbeat = new MemberRequest.Heartbeat(
                message.groupId(),
                CoordinatorCalls.identity(message.memberId(), message.groupInstanceId()),
                message.generationId());
        return CoordinatorCalls.serve(request, RequestKind.GROUP_HEARTBEAT, heartbeat)
                .thenApply(answer -> new HeartbeatResponseData().setErrorCode(request.error(answer.error())));
    }

    static CompletableFuture<LeaveGroupResponseData> leave(LeaveGroupRequestData message, KafkaRequest request) {
        boolean batched = request.version() >= 3;
        List<MemberRequest.Identity> members = batched
                ? message.members().stream()
                        .map(member -> CoordinatorCalls.identity(member.memberId(), member.groupInstanceId()))
                        .toList()
                : List.of(CoordinatorCalls.identity(message.memberId(), null));
        return CoordinatorCalls.serve(
                        request, RequestKind.LEAVE_GROUP, new MemberRequest.Leave(message.groupId(), members))
                .thenApply(answer -> {
                    LeaveGroupResponseData response = new LeaveGroupResponseData();
                    List<MemberError> results = answer.value();
                    if (results == null || !batched) {
                        return response.setErrorCode(
                                request.error(results == null ? answer.error() : GroupAnswer.error(results.get(0))));
                    }
                    for (int i = 0; i < results.size(); i++) {
                        var member = message.members().get(i);
                        response.members()
                                .add(new MemberResponse()
                                        .setMemberId(member.memberId())
                                        .setGroupInstanceId(member.groupInstanceId())
                                        .setErrorCode(request.error(GroupAnswer.error(results.get(i)))));
                    }
                    return response;
                });
    }
}
