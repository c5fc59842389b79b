package io.lograft.dataplane.api.group;

import com.google.protobuf.ByteString;
import io.lograft.base.TopicIdPartition;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A request of Kafka's group protocols, independent of its wire version, with a result of type {@code T}. */
@NullMarked
public sealed interface MemberRequest<T> {
    String group();

    /** Calls the handler's method for this request. */
    void dispatch(Handler handler, GroupReply<MemberResult<T>> reply);

    /** Serves the requests of one group. */
    interface Handler {
        void join(Join request, GroupReply<MemberResult<Generation>> reply);

        void sync(Sync request, GroupReply<MemberResult<Synced>> reply);

        void heartbeat(Heartbeat request, GroupReply<MemberResult<Void>> reply);

        void leave(Leave request, GroupReply<MemberResult<List<MemberError>>> reply);

        void consumerHeartbeat(ConsumerHeartbeat request, GroupReply<MemberResult<Reconciled>> reply);

        void shareHeartbeat(ShareHeartbeat request, GroupReply<MemberResult<Reconciled>> reply);

        void commit(Commit request, GroupReply<MemberResult<List<RefusedOffset>>> reply);

        void fetchOffsets(FetchOffsets request, GroupReply<MemberResult<List<GroupOffset>>> reply);
    }

    /** JoinGroup. The member ID is empty for a new member; the protocols are in order of preference. */
    record Join(
            MemberStart start,
            String protocolType,
            List<Protocol> protocols,
            boolean memberIdRequired,
            boolean canSkipAssignment)
            implements MemberRequest<Generation> {
        @Override
        public String group() {
            return start.group();
        }

        @Override
        public void dispatch(Handler handler, GroupReply<MemberResult<Generation>> reply) {
            handler.join(this, reply);
        }
    }

    /** SyncGroup. Only the leader sends assignments, by member ID. */
    record Sync(
            String group,
            Identity member,
            int generation,
            @Nullable String protocolType,
            @Nullable String protocol,
            Map<String, ByteString> assignments)
            implements MemberRequest<Synced> {
        @Override
        public void dispatch(Handler handler, GroupReply<MemberResult<Synced>> reply) {
            handler.sync(this, reply);
        }
    }

    /** Heartbeat of the classic protocol. */
    record Heartbeat(String group, Identity member, int generation) implements MemberRequest<Void> {
        @Override
        public void dispatch(Handler handler, GroupReply<MemberResult<Void>> reply) {
            handler.heartbeat(this, reply);
        }
    }

    /** LeaveGroup, with one result per member. Administrators may name only the instance ID. */
    record Leave(String group, List<Identity> members) implements MemberRequest<List<MemberError>> {
        @Override
        public void dispatch(Handler handler, GroupReply<MemberResult<List<MemberError>>> reply) {
            handler.leave(this, reply);
        }
    }

    /** ConsumerGroupHeartbeat. Null, and a rebalance timeout of -1, mean unchanged. */
    record ConsumerHeartbeat(
            String group,
            Identity member,
            int epoch,
            String clientId,
            String clientHost,
            Settings settings,
            GroupConfig config,
            @Nullable List<TopicIdPartition> owned)
            implements MemberRequest<Reconciled> {
        public static final int JOIN = 0;
        public static final int LEAVE = -1;
        public static final int LEAVE_TEMPORARILY = -2;

        @Override
        public void dispatch(Handler handler, GroupReply<MemberResult<Reconciled>> reply) {
            handler.consumerHeartbeat(this, reply);
        }
    }

    /** ShareGroupHeartbeat. The epoch is 0 to join and -1 to leave. Null means unchanged. */
    record ShareHeartbeat(
            String group,
            String memberId,
            int epoch,
            String clientId,
            String clientHost,
            @Nullable String rack,
            @Nullable List<String> topics,
            int sessionTimeoutMs,
            int heartbeatIntervalMs)
            implements MemberRequest<Reconciled> {
        @Override
        public void dispatch(Handler handler, GroupReply<MemberResult<Reconciled>> reply) {
            handler.shareHeartbeat(this, reply);
        }
    }

    /** OffsetCommit or TxnOffsetCommit. The epoch is the generation or member epoch, or negative from outside the group. */
    record Commit(
            String group,
            Identity member,
            int epoch,
            boolean supportsMemberEpochs,
            List<GroupOffset> offsets,
            @Nullable TransactionRef transaction)
            implements MemberRequest<List<RefusedOffset>> {
        public Commit(
                String group, Identity member, int epoch, boolean supportsMemberEpochs, List<GroupOffset> offsets) {
            this(group, member, epoch, supportsMemberEpochs, offsets, null);
        }

        @Override
        public void dispatch(Handler handler, GroupReply<MemberResult<List<RefusedOffset>>> reply) {
            handler.commit(this, reply);
        }
    }

    /** OffsetFetch, of all partitions if they are null. Returns only offsets that were committed. */
    record FetchOffsets(
            String group,
            @Nullable String memberId,
            int epoch,
            @Nullable List<TopicIdPartition> partitions,
            boolean requireStable)
            implements MemberRequest<List<GroupOffset>> {
        /** With {@code requireStable}, the offset of a partition that has a pending one. */
        public static final long UNSTABLE = -2;

        public FetchOffsets(
                String group, @Nullable String memberId, int epoch, @Nullable List<TopicIdPartition> partitions) {
            this(group, memberId, epoch, partitions, false);
        }

        @Override
        public void dispatch(Handler handler, GroupReply<MemberResult<List<GroupOffset>>> reply) {
            handler.fetchOffsets(this, reply);
        }
    }

    /** The instance ID is empty for a dynamic member. */
    record Identity(String memberId, String instanceId) {}

    /** A protocol of a classic member; for consumers, an assignor and the subscription. */
    record Protocol(String name, ByteString metadata) {}

    /** What a KIP-848 member sends only when it changes. */
    record Settings(
            @Nullable String rack,
            int rebalanceTimeoutMs,
            @Nullable List<String> topics,
            @Nullable String pattern,
            @Nullable String assignor,
            Subscriber subscriber) {
        public Settings(
                @Nullable String rack,
                int rebalanceTimeoutMs,
                @Nullable List<String> topics,
                @Nullable String pattern,
                @Nullable String assignor) {
            this(rack, rebalanceTimeoutMs, topics, pattern, assignor, Subscriber.UNRESTRICTED);
        }
    }

    /** The settings of one group that override {@link KafkaTimeouts}. */
    record GroupConfig(OptionalInt sessionTimeoutMs, OptionalInt heartbeatIntervalMs) {}

    /** The generation that a member has joined. Only the leader gets the members' metadata. */
    record Generation(
            String memberId,
            int generation,
            String protocolType,
            String protocol,
            String leader,
            boolean skipAssignment,
            Map<Identity, ByteString> members) {
        /** Tells a member its ID along with an error. */
        public static MemberResult<Generation> refused(MemberError error, String memberId) {
            return new MemberResult<>(error, "", new Generation(memberId, -1, "", "", "", false, Map.of()));
        }
    }

    /** A classic member's assignment. */
    record Synced(String protocolType, String protocol, ByteString assignment) {}

    /** A KIP-848 member's epoch, and its partitions unless it knows them already. */
    record Reconciled(
            String memberId,
            int epoch,
            int heartbeatIntervalMs,
            @Nullable List<TopicIdPartition> partitions) {}
}
