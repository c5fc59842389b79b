package io.lograft.kafka.group;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.group.VisibleTopics;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupPhase;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.ResponseBudget;
import io.lograft.kafka.request.TopicRef;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.Errors;

/**
 * Lists and describes groups. As in Kafka, each of the two describe APIs finds only groups of its own type. DescribeGroups also finds
 * groups with gRPC members, whose owners did not choose a protocol that older tools cannot see.
 */
final class DescribeHandlers {
    private DescribeHandlers() {}

    static CompletableFuture<ListGroupsResponseData> list(ListGroupsRequestData message, KafkaRequest request) {
        Predicate<String> states = filter(message.statesFilter());
        Predicate<String> types = filter(message.typesFilter());
        return CoordinatorCalls.list(request).thenApply(answer -> {
            ListGroupsResponseData response = new ListGroupsResponseData().setErrorCode(request.error(answer.error()));
            List<GroupSummary> groups = answer.value();
            return groups == null
                    ? response
                    : response.setGroups(groups.stream()
                            .map(DescribeHandlers::listed)
                            .filter(group -> states.test(group.groupState()) && types.test(group.groupType()))
                            .toList());
        });
    }

    private static ListedGroup listed(GroupSummary group) {
        return new ListedGroup()
                .setGroupId(group.group())
                .setProtocolType(group.protocolType())
                .setGroupState(state(group.phase()))
                .setGroupType(name(group.type()));
    }

    private static Predicate<String> filter(List<String> names) {
        Set<String> wanted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.forEach(name -> wanted.add(name.trim()));
        return name -> wanted.isEmpty() || wanted.contains(name);
    }

    static CompletableFuture<DescribeGroupsResponseData> classicGroups(
            DescribeGroupsRequestData message, KafkaRequest request) {
        DescribeGroupsResponseData response = new DescribeGroupsResponseData();
        ResponseBudget budget = request.responseBudget();
        return request.forEach(
                message.groups(),
                response,
                id -> describe(id, GroupType.CLASSIC, request).thenAccept(answer -> {
                    var entry = classicGroup(answer, request).setGroupId(id);
                    if (!budget.admits(entry)) {
                        entry.setMembers(List.of()).setErrorCode(request.error(Errors.COORDINATOR_LOAD_IN_PROGRESS));
                    }
                    if (message.includeAuthorizedOperations() && entry.errorCode() == Errors.NONE.code()) {
                        entry.setAuthorizedOperations(Access.groupOperations(request, id));
                    }
                    response.groups().add(entry);
                }));
    }

    private static DescribeGroupsResponseData.DescribedGroup classicGroup(
            GroupAnswer<GroupDescription> answer, KafkaRequest request) {
        var entry = new DescribeGroupsResponseData.DescribedGroup();
        GroupDescription group = answer.value();
        if (group == null) {
            boolean dead = answer.error() == Errors.GROUP_ID_NOT_FOUND;
            return entry.setGroupState(dead ? "Dead" : "")
                    .setErrorCode(request.error(dead && request.version() < 6 ? Errors.NONE : answer.error()))
                    .setErrorMessage(request.version() < 6 ? null : answer.message());
        }
        boolean stable = group.phase() == GroupPhase.STABLE;
        ClassicView view = new ClassicView(group, request.image());
        VisibleTopics visible = request.broker().groups().visibleTo(request.caller());
        for (GroupDescription.Member member : group.members()) {
            MemberStart start = member.start();
            var described = new DescribedGroupMember()
                    .setMemberId(start.memberId())
                    .setGroupInstanceId(CoordinatorCalls.emptyToNull(start.instanceId()))
                    .setClientId(start.clientId())
                    .setClientHost(start.clientHost());
            // The bytes name topics, and only the member's own code can rewrite them.
            boolean shown = visible.includesAllOf(member);
            if (shown && stable) {
                described.setMemberMetadata(view.subscription(member));
            }
            if (shown && group.phase() != GroupPhase.COMPLETING_REBALANCE) {
                described.setMemberAssignment(view.assignment(member));
            }
            entry.members().add(described);
        }
        boolean rebalancing = group.phase() == GroupPhase.ASSIGNING || group.phase() == GroupPhase.RECONCILING;
        return entry.setGroupState(state(rebalancing ? GroupPhase.PREPARING_REBALANCE : group.phase()))
                .setProtocolType(group.protocolType())
                .setProtocolData(stable ? group.assignor() : "");
    }

    static CompletableFuture<ConsumerGroupDescribeResponseData> consumerGroups(
            ConsumerGroupDescribeRequestData message, KafkaRequest request) {
        var response = new ConsumerGroupDescribeResponseData();
        ResponseBudget budget = request.responseBudget();
        return request.forEach(
                message.groupIds(),
                response,
                id -> describe(id, GroupType.CONSUMER, request).thenAccept(answer -> {
                    var entry = consumerGroup(id, answer, request);
                    if (!budget.admits(entry)) {
                        entry.setMembers(List.of()).setErrorCode(request.error(Errors.COORDINATOR_LOAD_IN_PROGRESS));
                    }
                    if (message.includeAuthorizedOperations() && entry.errorCode() == Errors.NONE.code()) {
                        entry.setAuthorizedOperations(Access.groupOperations(request, id));
                    }
                    response.groups().add(entry);
                }));
    }

    private static ConsumerGroupDescribeResponseData.DescribedGroup consumerGroup(
            String id, GroupAnswer<GroupDescription> answer, KafkaRequest request) {
        var entry = new ConsumerGroupDescribeResponseData.DescribedGroup().setGroupId(id);
        GroupDescription group = answer.value();
        if (group == null) {
            return entry.setErrorCode(request.error(id.isEmpty() ? Errors.INVALID_GROUP_ID : answer.error()))
                    .setErrorMessage(answer.message());
        }
        if (!group.members().stream().allMatch(request.broker().groups().visibleTo(request.caller())::includesAllOf)) {
            return entry.setErrorCode(request.error(Errors.TOPIC_AUTHORIZATION_FAILED))
                    .setErrorMessage("the group uses topics that the caller may not describe");
        }
        return entry.setGroupState(state(group.phase()))
                .setGroupEpoch(group.groupEpoch())
                .setAssignmentEpoch(group.targetEpoch())
                .setAssignorName(
                        ConsumerHeartbeatHandler.kafkaAssignor(group.members().isEmpty() ? "" : group.assignor()))
                .setMembers(group.members().stream()
                        .map(member -> consumer(member, request.image()))
                        .toList());
    }

    private static ConsumerGroupDescribeResponseData.Member consumer(
            GroupDescription.Member member, ClusterImage image) {
        MemberStart start = member.start();
        return new ConsumerGroupDescribeResponseData.Member()
                .setMemberId(start.memberId())
                .setInstanceId(CoordinatorCalls.emptyToNull(start.instanceId()))
                .setRackId(CoordinatorCalls.emptyToNull(start.rack()))
                .setMemberEpoch(member.epoch())
                .setClientId(start.clientId())
                .setClientHost(start.clientHost())
                .setSubscribedTopicNames(start.subscription().topics())
                .setSubscribedTopicRegex(start.subscription().pattern())
                .setAssignment(assignment(member.assigned(), image))
                .setTargetAssignment(assignment(member.target(), image))
                .setMemberType((byte) (member.protocol() == MemberProtocol.CLASSIC ? 0 : 1));
    }

    private static ConsumerGroupDescribeResponseData.Assignment assignment(
            List<TopicIdPartition> partitions, ClusterImage image) {
        var assignment = new ConsumerGroupDescribeResponseData.Assignment();
        CoordinatorCalls.byTopic(partitions).forEach((id, indexes) -> {
            TopicImage topic = image.topic(id);
            if (topic != null) {
                assignment
                        .topicPartitions()
                        .add(new ConsumerGroupDescribeResponseData.TopicPartitions()
                                .setTopicId(TopicRef.uuid(id))
                                .setTopicName(topic.name())
                                .setPartitions(indexes));
            }
        });
        return assignment;
    }

    static CompletableFuture<GroupAnswer<GroupDescription>> describe(String id, GroupType type, KafkaRequest request) {
        return CoordinatorCalls.describe(request, id).thenApply(answer -> {
            GroupDescription group = answer.value();
            return group == null
                            || group.type() == type
                            || (type != GroupType.SHARE && group.type() != GroupType.SHARE && hasGrpcMember(group))
                    ? answer
                    : GroupAnswer.refused(
                            ErrorCode.UNKNOWN_GROUP, "group '" + id + "' is not a " + name(type) + " group");
        });
    }

    private static boolean hasGrpcMember(GroupDescription group) {
        return group.members().stream().anyMatch(member -> member.protocol() == MemberProtocol.GRPC);
    }

    private static String name(GroupType type) {
        return type.name().toLowerCase(Locale.ROOT);
    }

    static String state(GroupPhase phase) {
        return switch (phase) {
            case EMPTY -> "Empty";
            case PREPARING_REBALANCE -> "PreparingRebalance";
            case COMPLETING_REBALANCE -> "CompletingRebalance";
            case ASSIGNING -> "Assigning";
            case RECONCILING -> "Reconciling";
            case STABLE -> "Stable";
        };
    }
}
