package io.lograft.kafka.group;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberRequest.ConsumerHeartbeat;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.TopicRef;
import io.lograft.metadata.image.GroupSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Membership in the consumer protocol (KIP-848). */
final class ConsumerHeartbeatHandler implements KafkaHandler<ConsumerGroupHeartbeatRequestData> {
    /** Lograft's assignors by their names in Kafka. */
    private static final Map<String, String> ASSIGNORS = Map.of("uniform", "uniform-sticky", "range", "range");

    static String kafkaAssignor(String name) {
        return ASSIGNORS.containsKey(name) ? name : "uniform";
    }

    @Override
    public CompletableFuture<ConsumerGroupHeartbeatResponseData> handle(
            ConsumerGroupHeartbeatRequestData message, KafkaRequest request) {
        RequestKind kind = kind(message.memberEpoch());
        if (Access.deniesGroup(request, kind, message.groupId())) {
            return refuse(Errors.GROUP_AUTHORIZATION_FAILED, "", request);
        }
        for (String topic : Objects.requireNonNullElse(message.subscribedTopicNames(), List.<String>of())) {
            if (Access.deniesTopic(request, kind, topic)) {
                return refuse(
                        Errors.TOPIC_AUTHORIZATION_FAILED,
                        "subscribing to topic '" + topic + "' needs Describe on it",
                        request);
            }
        }
        String problem = problem(message, request.version());
        if (problem != null) {
            return refuse(Errors.INVALID_REQUEST, problem, request);
        }
        String assignor = message.serverAssignor();
        if (assignor != null && !ASSIGNORS.containsKey(assignor)) {
            return refuse(
                    Errors.UNSUPPORTED_ASSIGNOR,
                    "assignor '" + assignor + "' is not supported; set group.remote.assignor to uniform or range",
                    request);
        }
        var settings = new MemberRequest.Settings(
                message.rackId(),
                message.rebalanceTimeoutMs(),
                message.subscribedTopicNames(),
                message.subscribedTopicRegex(),
                assignor == null ? null : ASSIGNORS.get(assignor),
                request.broker().groups().subscriber(request.caller()));
        var config = new MemberRequest.GroupConfig(
                GroupSettings.sessionTimeoutMs(request.image(), message.groupId()),
                GroupSettings.heartbeatIntervalMs(request.image(), message.groupId()));
        var heartbeat = new ConsumerHeartbeat(
                message.groupId(),
                CoordinatorCalls.identity(message.memberId(), message.instanceId()),
                message.memberEpoch(),
                request.caller().clientId(),
                CoordinatorCalls.clientHost(request),
                settings,
                config,
                owned(message));
        return CoordinatorCalls.serve(request, kind, heartbeat).thenApply(answer -> response(answer, request));
    }

    static RequestKind kind(int epoch) {
        if (epoch == ConsumerHeartbeat.JOIN) {
            return RequestKind.JOIN_GROUP;
        }
        return epoch > 0 ? RequestKind.GROUP_HEARTBEAT : RequestKind.LEAVE_GROUP;
    }

    private static @Nullable String problem(ConsumerGroupHeartbeatRequestData message, short version) {
        int epoch = message.memberEpoch();
        if (message.memberId().isBlank() && (version >= 1 || epoch != ConsumerHeartbeat.JOIN)) {
            return "the member ID is empty; the client must generate one";
        }
        if (Stream.of(message.groupId(), message.instanceId(), message.rackId())
                .anyMatch(id -> id != null && id.isBlank())) {
            return "the group, instance or rack ID is empty; check group.id, group.instance.id and client.rack";
        }
        if (epoch < (message.instanceId() == null ? ConsumerHeartbeat.LEAVE : ConsumerHeartbeat.LEAVE_TEMPORARILY)) {
            return "the member epoch is " + epoch + "; use -1 to leave, or -2 with an instance ID";
        }
        boolean complete = message.rebalanceTimeoutMs() != -1
                && message.topicPartitions() != null
                && message.topicPartitions().isEmpty()
                && (message.subscribedTopicNames() != null || message.subscribedTopicRegex() != null);
        return epoch != ConsumerHeartbeat.JOIN || complete
                ? null
                : "a joining member must send a rebalance timeout, a subscription and an empty list of partitions";
    }

    private static @Nullable List<TopicIdPartition> owned(ConsumerGroupHeartbeatRequestData message) {
        if (message.topicPartitions() == null) {
            return null;
        }
        List<TopicIdPartition> owned = new ArrayList<>();
        for (var topic : message.topicPartitions()) {
            TopicId id = TopicRef.topicId(topic.topicId());
            topic.partitions().stream()
                    .filter(index -> index >= 0)
                    .forEach(index -> owned.add(new TopicIdPartition(id, index)));
        }
        return owned;
    }

    private static CompletableFuture<ConsumerGroupHeartbeatResponseData> refuse(
            Errors error, String why, KafkaRequest request) {
        return CompletableFuture.completedFuture(
                response(new GroupAnswer<>(error, GroupAnswer.cut(why), null), request));
    }

    private static ConsumerGroupHeartbeatResponseData response(
            GroupAnswer<MemberRequest.Reconciled> answer, KafkaRequest request) {
        var response = new ConsumerGroupHeartbeatResponseData()
                .setErrorCode(request.error(answer.error()))
                .setErrorMessage(answer.message());
        MemberRequest.Reconciled member = answer.value();
        if (member == null) {
            return response;
        }
        List<TopicIdPartition> partitions = member.partitions();
        if (partitions != null) {
            var assignment = new ConsumerGroupHeartbeatResponseData.Assignment();
            CoordinatorCalls.byTopic(partitions)
                    .forEach((topic, indexes) -> assignment
                            .topicPartitions()
                            .add(new ConsumerGroupHeartbeatResponseData.TopicPartitions()
                                    .setTopicId(TopicRef.uuid(topic))
                                    .setPartitions(indexes)));
            response.setAssignment(assignment);
        }
        return response.setMemberId(member.memberId())
                .setMemberEpoch(member.epoch())
                .setHeartbeatIntervalMs(member.heartbeatIntervalMs());
    }
}
