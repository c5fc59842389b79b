package io.lograft.client;

import com.google.protobuf.ByteString;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.client.core.AdminCalls.Answer;
import io.lograft.client.core.Failures;
import io.lograft.client.core.GroupCalls;
import io.lograft.client.core.GroupListing;
import io.lograft.client.core.TopicView;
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
import io.lograft.proto.v1.GroupMember;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.LeaderHint;
import io.lograft.proto.v1.TopicPartitions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** What is asked about groups, or changed, from outside of them. Thread-safe. */
final class Groups {
    private final GroupCalls calls;
    private final GroupListing listing;
    private final TopicLookup topics;

    Groups(GroupCalls calls, GroupListing listing, TopicLookup topics) {
        this.calls = calls;
        this.listing = listing;
        this.topics = topics;
    }

    CompletableFuture<List<GroupSummary>> list(long timeoutMs) {
        return listing.list(timeoutMs)
                .thenApply(found -> found.stream()
                        .map(group -> new GroupSummary(
                                group.getGroup(),
                                GroupState.of(group.getState()),
                                GroupType.of(group.getType()),
                                group.getMembers()))
                        .toList());
    }

    CompletableFuture<GroupDescription> describe(String group, long timeoutMs) {
        return describeRaw(group, timeoutMs).thenApply(Groups::description);
    }

    CompletableFuture<QueueDescription> describeQueue(String queue, long timeoutMs) {
        return describeRaw(queue, timeoutMs).thenApply(reply -> {
            if (GroupType.of(reply.getType()) != GroupType.SHARE) {
                throw new LograftException(
                        ErrorCode.INVALID_GROUP,
                        "'" + queue + "' is a consumer group, not a queue; see `lograft group describe`");
            }
            return new QueueDescription(description(reply), reply.getQueuePartitionsList());
        });
    }

    private CompletableFuture<DescribeGroupResponse> describeRaw(String group, long timeoutMs) {
        DescribeGroupRequest request =
                DescribeGroupRequest.newBuilder().setGroup(group).build();
        return call(
                        group,
                        Rpc.DESCRIBE_GROUP,
                        request,
                        DescribeGroupResponse::getError,
                        DescribeGroupResponse::getCoordinator,
                        timeoutMs)
                .thenApply(answer -> checked(answer, DescribeGroupResponse::getError));
    }

    CompletableFuture<Void> delete(String group, long timeoutMs) {
        DeleteGroupRequest request =
                DeleteGroupRequest.newBuilder().setGroup(group).build();
        return call(
                        group,
                        Rpc.DELETE_GROUP,
                        request,
                        DeleteGroupResponse::getError,
                        DeleteGroupResponse::getCoordinator,
                        timeoutMs)
                .thenApply(answer -> {
                    boolean ownWork =
                            answer.doubted() && Failures.code(answer.reply().getError()) == ErrorCode.UNKNOWN_GROUP;
                    if (!ownWork) {
                        checked(answer, DeleteGroupResponse::getError);
                    }
                    return null;
                });
    }

    /**
     * What the group has committed.
     *
     * @param partitions empty for all
     */
    CompletableFuture<Map<TopicPartition, OffsetAndMetadata>> offsets(
            String group, Collection<TopicPartition> partitions, long timeoutMs) {
        return fetchOffsets(group, partitions, false, timeoutMs);
    }

    /** Waits for transactions that have pending offsets in these partitions. */
    CompletableFuture<Map<TopicPartition, OffsetAndMetadata>> stableOffsets(
            String group, Collection<TopicPartition> partitions, long timeoutMs) {
        return fetchOffsets(group, partitions, true, timeoutMs);
    }

    private CompletableFuture<Map<TopicPartition, OffsetAndMetadata>> fetchOffsets(
            String group, Collection<TopicPartition> partitions, boolean stable, long timeoutMs) {
        return withIds(
                partitions,
                timeoutMs,
                ids -> call(
                                group,
                                Rpc.FETCH_OFFSETS,
                                FetchOffsetsRequest.newBuilder()
                                        .setRequireStable(stable)
                                        .setGroup(group)
                                        .addAllPartitions(byTopic(ids.values()))
                                        .build(),
                                FetchOffsetsResponse::getError,
                                FetchOffsetsResponse::getCoordinator,
                                timeoutMs)
                        .thenApply(answer -> offsets(
                                checked(answer, FetchOffsetsResponse::getError).getOffsetsList())));
    }

    CompletableFuture<Void> alterOffsets(String group, Map<TopicPartition, OffsetAndMetadata> offsets, long timeoutMs) {
        return setOffsets(group, offsets, CommitOffsetsRequest.newBuilder().setAdministrative(true), timeoutMs);
    }

    CompletableFuture<Void> resetQueue(String queue, Map<TopicPartition, OffsetAndMetadata> offsets, long timeoutMs) {
        return setOffsets(
                queue,
                offsets,
                CommitOffsetsRequest.newBuilder().setAdministrative(true).setQueue(true),
                timeoutMs);
    }

    /** A consumer's own progress, which the node does not log. */
    CompletableFuture<Void> commitOffsets(
            String group, Map<TopicPartition, OffsetAndMetadata> offsets, long timeoutMs) {
        return setOffsets(group, offsets, CommitOffsetsRequest.newBuilder(), timeoutMs);
    }

    private CompletableFuture<Void> setOffsets(
            String group,
            Map<TopicPartition, OffsetAndMetadata> offsets,
            CommitOffsetsRequest.Builder kind,
            long timeoutMs) {
        return withIds(offsets.keySet(), timeoutMs, ids -> {
            CommitOffsetsRequest.Builder request = kind.clone().setGroup(group);
            offsets.forEach((partition, offset) -> request.addOffsets(offset.toMessage(ids.get(partition))));
            return call(
                            group,
                            Rpc.COMMIT_OFFSETS,
                            request.build(),
                            CommitOffsetsResponse::getError,
                            CommitOffsetsResponse::getCoordinator,
                            timeoutMs)
                    .thenApply(answer -> {
                        CommitOffsetsResponse reply = checked(answer, CommitOffsetsResponse::getError);
                        if (reply.getRefusedCount() > 0) {
                            throw GroupCalls.refusal(reply.getRefusedList(), offsets.size());
                        }
                        return null;
                    });
        });
    }

    CompletableFuture<Void> deleteOffsets(String group, Collection<TopicPartition> partitions, long timeoutMs) {
        return withIds(
                partitions,
                timeoutMs,
                ids -> call(
                                group,
                                Rpc.DELETE_OFFSETS,
                                DeleteOffsetsRequest.newBuilder()
                                        .setGroup(group)
                                        .addAllPartitions(byTopic(ids.values()))
                                        .build(),
                                DeleteOffsetsResponse::getError,
                                DeleteOffsetsResponse::getCoordinator,
                                timeoutMs)
                        .thenApply(answer -> {
                            checked(answer, DeleteOffsetsResponse::getError);
                            return null;
                        }));
    }

    private <T> CompletableFuture<T> withIds(
            Collection<TopicPartition> partitions,
            long timeoutMs,
            Function<Map<TopicPartition, TopicIdPartition>, CompletableFuture<T>> action) {
        List<String> names = partitions.stream().map(TopicPartition::topic).toList();
        return topics.with(names, timeoutMs, (Map<String, TopicView> found) -> {
            Map<TopicPartition, TopicIdPartition> ids = new TreeMap<>();
            partitions.forEach(partition -> ids.put(partition, TopicLookup.id(partition, found)));
            return action.apply(ids);
        });
    }

    private <Q, P> CompletableFuture<Answer<P>> call(
            String group,
            CallType<Q, P> type,
            Q request,
            Function<P, Error> errorOf,
            Function<P, LeaderHint> coordinatorOf,
            long timeoutMs) {
        return calls.call(group, type, request, errorOf, coordinatorOf, timeoutMs);
    }

    private static <P> P checked(Answer<P> answer, Function<P, Error> errorOf) {
        Error error = errorOf.apply(answer.reply());
        if (Failures.code(error) != ErrorCode.NONE) {
            throw Failures.of(error);
        }
        return answer.reply();
    }

    private static List<TopicPartitions> byTopic(Collection<TopicIdPartition> partitions) {
        Map<ByteString, TopicPartitions.Builder> topics = new LinkedHashMap<>();
        partitions.stream()
                .sorted()
                .forEach(partition -> topics.computeIfAbsent(
                                ByteString.copyFrom(partition.topicId().toBytes()),
                                id -> TopicPartitions.newBuilder().setTopicId(id))
                        .addPartitions(partition.partition()));
        return topics.values().stream().map(TopicPartitions.Builder::build).toList();
    }

    private static GroupDescription description(DescribeGroupResponse reply) {
        return new GroupDescription(
                reply.getGroup(),
                GroupState.of(reply.getState()),
                GroupType.of(reply.getType()),
                reply.getGroupEpoch(),
                reply.getAssignor(),
                reply.getMembersList().stream().map(Groups::member).toList(),
                offsets(reply.getOffsetsList()));
    }

    private static GroupMemberDescription member(GroupMember message) {
        return new GroupMemberDescription(
                message.getMemberId(),
                message.getInstanceId(),
                message.getClientId(),
                message.getClientHost(),
                message.getRack(),
                message.getSubscription().getTopicsList(),
                message.getSubscription().getPattern(),
                partitions(message.getAssignedList()),
                partitions(message.getTargetList()));
    }

    static List<TopicPartition> partitions(List<TopicPartitions> topics) {
        List<TopicPartition> all = new ArrayList<>();
        topics.forEach(topic ->
                topic.getPartitionsList().forEach(index -> all.add(new TopicPartition(topic.getTopic(), index))));
        all.sort(null);
        return all;
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsets(List<GroupOffset> messages) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new TreeMap<>();
        for (GroupOffset message : messages) {
            // Without a name it is that of a topic which was deleted a moment ago.
            if (!message.getTopic().isEmpty()) {
                offsets.put(OffsetAndMetadata.partitionOf(message), OffsetAndMetadata.of(message));
            }
        }
        return offsets;
    }
}
