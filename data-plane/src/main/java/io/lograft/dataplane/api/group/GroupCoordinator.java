package io.lograft.dataplane.api.group;

import io.lograft.base.ErrorCode;
import io.lograft.base.Murmur2;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.proto.internal.v1.ShareState;
import io.lograft.proto.internal.v1.TransactionResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The consumer groups whose partition of the internal topic this node leads. Every method may be called from any thread
 * and never blocks; callbacks run on the loop of the group's partition, once each. For a group that another node
 * coordinates the answer is {@code NOT_COORDINATOR} with that node as a hint. Answers that say that something was changed
 * are given once the change is committed.
 */
public interface GroupCoordinator {
    /** Name of the internal topic on which groups live. */
    String TOPIC = "__consumer_offsets";

    /** On which of the internal topic's partitions a group lives; its leader coordinates the group. */
    static int partitionOf(String group, int partitions) {
        return Murmur2.partition(group.getBytes(StandardCharsets.UTF_8), partitions);
    }

    /**
     * Takes the topics as the metadata has them now. From one thread, in order of version, and before the data plane takes
     * the same version: a new coordinator must not know fewer topics than the one before it.
     */
    void apply(TopicCatalog topics);

    /** Limits what patterns match. To be called again whenever the answers of {@code access} may have changed. */
    default void restrictPatterns(TopicAccess access) {}

    /** Begins or resumes a membership. The listener hears of it, also if it is refused. */
    GroupMembership join(MemberStart start, GroupMemberListener listener);

    /** Serves a Kafka client. A join or sync is answered when its step of the rebalance completes. */
    <T> void serve(MemberRequest<T> request, GroupReply<MemberResult<T>> reply);

    /** Times that this node shared out partitions otherwise than before. */
    long rebalances();

    /** Roughly the memory that the groups take which this node coordinates. */
    long stateBytes();

    /** The groups that this node coordinates. */
    void list(GroupReply<List<GroupSummary>> reply);

    /** A group with members and offsets; {@code UNKNOWN_GROUP}. */
    void describe(String group, GroupReply<GroupDescription> reply);

    /** Like {@link #describe}, but the offsets may be left out. */
    default void describeMembers(String group, GroupReply<GroupDescription> reply) {
        describe(group, reply);
    }

    /** Forgets a group without members; {@code UNKNOWN_GROUP}, {@code GROUP_NOT_EMPTY}. */
    void delete(String group, GroupReply<Void> reply);

    /**
     * Committed offsets; partitions without one are missing.
     *
     * @param partitions empty for all
     */
    void fetchOffsets(String group, List<TopicIdPartition> partitions, GroupReply<List<GroupOffset>> reply);

    /** Sets offsets of a group without members, and makes the group if need be; {@code GROUP_NOT_EMPTY}. */
    void commitOffsets(String group, List<GroupOffset> offsets, GroupReply<List<RefusedOffset>> reply);

    /** As {@link #commitOffsets}, for an operator rather than a consumer. */
    default void resetOffsets(String group, List<GroupOffset> offsets, GroupReply<List<RefusedOffset>> reply) {
        commitOffsets(group, offsets, reply);
    }

    /** As {@link #resetOffsets}, for a share group only. */
    default void resetQueue(String group, List<GroupOffset> offsets, GroupReply<List<RefusedOffset>> reply) {
        reply.onError(ErrorCode.UNSUPPORTED_VERSION, "this coordinator does not support queues", LeaderHint.UNKNOWN);
    }

    /** Claims or replaces a share group's state of one partition. {@code FENCED_LEADER_EPOCH} if another leader, or a reset, came later. */
    default void storeShareState(ShareState state, GroupReply<TransactionResponse> reply) {
        reply.onError(ErrorCode.UNSUPPORTED_VERSION, "this coordinator does not support queues", LeaderHint.UNKNOWN);
    }

    /** Stores what a cluster link has copied, and makes the group if need be. */
    default void mirrorOffsets(
            String group,
            boolean queue,
            List<GroupOffset> offsets,
            OffsetCopy copy,
            GroupReply<List<RefusedOffset>> reply) {
        reply.onError(
                ErrorCode.UNSUPPORTED_VERSION, "this coordinator does not support cluster links", LeaderHint.UNKNOWN);
    }

    /** The partitions whose offsets a cluster link has stored. */
    default void copiedOffsets(String group, GroupReply<List<TopicIdPartition>> reply) {
        reply.onReply(List.of());
    }

    /** This node's timeouts for Kafka members. */
    default KafkaTimeouts kafkaTimeouts() {
        return KafkaTimeouts.DEFAULTS;
    }

    /** Forgets offsets of partitions that no member reads; {@code UNKNOWN_GROUP}, {@code GROUP_NOT_EMPTY}. */
    void deleteOffsets(String group, List<TopicIdPartition> partitions, GroupReply<Void> reply);

    /** As {@link #fetchOffsets}; {@code TRANSACTION_PENDING} while one of the partitions has a pending offset. */
    void fetchStableOffsets(String group, List<TopicIdPartition> partitions, GroupReply<List<GroupOffset>> reply);

    /** Stores all offsets as pending, or none. The member is empty for a group without members. */
    void addPendingOffsets(
            String group,
            String member,
            List<GroupOffset> offsets,
            TransactionRef transaction,
            GroupReply<Boolean> reply);

    /** Commits or drops the transaction's pending offsets. Idempotent. */
    void endTransaction(String group, TransactionRef transaction, boolean commit, GroupReply<Boolean> reply);
}
