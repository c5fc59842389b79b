package io.lograft.kafka.group;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupNames;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.ResponseBudget;
import io.lograft.kafka.request.TopicRef;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.metadata.image.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/** The membership of share groups (KIP-932), and its description. */
final class ShareMembers {
    private ShareMembers() {}

    static CompletableFuture<ShareGroupHeartbeatResponseData> heartbeat(
            ShareGroupHeartbeatRequestData message, KafkaRequest request) {
        int epoch = message.memberEpoch();
        RequestKind kind = ConsumerHeartbeatHandler.kind(epoch);
        AdminError refused = check(message, kind, request);
        if (refused.failed()) {
            return CompletableFuture.completedFuture(new ShareGroupHeartbeatResponseData()
                    .setErrorCode(refused.code(request))
                    .setErrorMessage(refused.message()));
        }
        Map<String, String> settings = QueueSettings.inForce(request.image(), message.groupId());
        var heartbeat = new MemberRequest.ShareHeartbeat(
                message.groupId(),
                message.memberId(),
                epoch,
                request.caller().clientId(),
                CoordinatorCalls.clientHost(request),
                message.rackId(),
                message.subscribedTopicNames(),
                QueueSettings.number(settings, QueueSettings.SESSION_TIMEOUT),
                QueueSettings.number(settings, QueueSettings.HEARTBEAT_INTERVAL));
        return CoordinatorCalls.serve(request, kind, heartbeat).thenApply(answer -> {
            var response = new ShareGroupHeartbeatResponseData()
                    .setErrorCode(request.error(answer.error()))
                    .setErrorMessage(answer.message());
            MemberRequest.Reconciled member = answer.value();
            if (member == null) {
                return response;
            }
            List<TopicIdPartition> partitions = member.partitions();
            if (partitions != null) {
                response.setAssignment(new ShareGroupHeartbeatResponseData.Assignment());
                CoordinatorCalls.byTopic(partitions)
                        .forEach((topic, indexes) -> response.assignment()
                                .topicPartitions()
                                .add(new ShareGroupHeartbeatResponseData.TopicPartitions()
                                        .setTopicId(TopicRef.uuid(topic))
                                        .setPartitions(indexes)));
            }
            return response.setMemberId(member.memberId())
                    .setMemberEpoch(member.epoch())
                    .setHeartbeatIntervalMs(member.heartbeatIntervalMs());
        });
    }

    private static AdminError check(ShareGroupHeartbeatRequestData message, RequestKind kind, KafkaRequest request) {
        if (Access.deniesGroup(request, kind, message.groupId())) {
            return new AdminError(Errors.GROUP_AUTHORIZATION_FAILED, null);
        }
        List<String> topics = Objects.requireNonNullElse(message.subscribedTopicNames(), List.of());
        for (String topic : topics) {
            if (Access.deniesTopic(request, kind, topic)) {
                return new AdminError(
                        Errors.TOPIC_AUTHORIZATION_FAILED, "subscribing to topic '" + topic + "' needs Describe on it");
            }
        }
        String badName = GroupNames.refusal(message.groupId());
        if (badName != null) {
            return AdminError.invalid(badName);
        }
        if (Stream.of(message.groupId(), message.memberId(), message.rackId())
                .anyMatch(id -> id != null && id.isBlank())) {
            return AdminError.invalid("the group, member or rack ID is empty; check group.id and client.rack");
        }
        return message.memberEpoch() < -1 || (message.memberEpoch() == 0 && topics.isEmpty())
                ? AdminError.invalid(
                        "the member epoch is " + message.memberEpoch() + "; use 0 with topics to join, and -1 to leave")
                : AdminError.NONE;
    }

    static CompletableFuture<ShareGroupDescribeResponseData> describe(
            ShareGroupDescribeRequestData message, KafkaRequest request) {
        var response = new ShareGroupDescribeResponseData();
        ResponseBudget budget = request.responseBudget();
        return request.forEach(
                message.groupIds(),
                response,
                id -> DescribeHandlers.describe(id, GroupType.SHARE, request).thenAccept(answer -> {
                    var entry = group(answer, request).setGroupId(id);
                    if (id.isEmpty()) {
                        entry.setErrorCode(request.error(Errors.INVALID_GROUP_ID));
                    } else if (!budget.admits(entry)) {
                        entry.setMembers(List.of()).setErrorCode(request.error(Errors.COORDINATOR_LOAD_IN_PROGRESS));
                    }
                    if (message.includeAuthorizedOperations() && entry.errorCode() == Errors.NONE.code()) {
                        entry.setAuthorizedOperations(Access.groupOperations(request, id));
                    }
                    response.groups().add(entry);
                }));
    }

    private static ShareGroupDescribeResponseData.DescribedGroup group(
            GroupAnswer<GroupDescription> answer, KafkaRequest request) {
        var entry = new ShareGroupDescribeResponseData.DescribedGroup();
        GroupDescription group = answer.value();
        if (group == null) {
            return entry.setErrorCode(request.error(answer.error())).setErrorMessage(answer.message());
        }
        if (!group.members().stream().allMatch(request.broker().groups().visibleTo(request.caller())::includesAllOf)) {
            return entry.setErrorCode(request.error(Errors.TOPIC_AUTHORIZATION_FAILED))
                    .setErrorMessage("the group uses topics that the caller may not describe");
        }
        return entry.setGroupState(DescribeHandlers.state(group.phase()))
                .setGroupEpoch(group.groupEpoch())
                .setAssignmentEpoch(group.targetEpoch())
                .setAssignorName("simple")
                .setMembers(group.members().stream()
                        .map(member -> member(member, request.image()))
                        .toList());
    }

    private static ShareGroupDescribeResponseData.Member member(GroupDescription.Member member, ClusterImage image) {
        MemberStart start = member.start();
        var described = new ShareGroupDescribeResponseData.Member()
                .setMemberId(start.memberId())
                .setRackId(CoordinatorCalls.emptyToNull(start.rack()))
                .setMemberEpoch(member.epoch())
                .setClientId(start.clientId())
                .setClientHost(start.clientHost())
                .setSubscribedTopicNames(start.subscription().topics());
        Map<TopicId, List<Integer>> assigned = CoordinatorCalls.byTopic(member.assigned());
        for (String name : start.subscription().topics()) {
            TopicImage topic = image.topic(name);
            // A gRPC worker reads all partitions.
            if (topic != null && (member.protocol() == MemberProtocol.GRPC || assigned.containsKey(topic.id()))) {
                described
                        .assignment()
                        .topicPartitions()
                        .add(new ShareGroupDescribeResponseData.TopicPartitions()
                                .setTopicId(TopicRef.uuid(topic.id()))
                                .setTopicName(name)
                                .setPartitions(assigned.computeIfAbsent(
                                        topic.id(),
                                        all -> IntStream.range(
                                                        0, topic.partitions().size())
                                                .boxed()
                                                .toList())));
            }
        }
        return described;
    }
}
