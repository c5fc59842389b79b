package io.lograft.server;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupMemberListener;
import io.lograft.dataplane.api.group.GroupMembership;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupPhase;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.api.group.TransactionRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A coordinator that writes down what it hears, and answers when the test says so; groups that begin with "far" live elsewhere. */
public final class FakeCoordinator implements GroupCoordinator {
    public final List<Member> members = new ArrayList<>();
    public final List<String> heard = new ArrayList<>();
    public GroupDescription described;
    public List<GroupOffset> offsets = List.of();
    public List<TopicIdPartition> assigned = List.of();
    /** Named in the list of groups, each with a member; none while the node takes over. */
    public List<String> groups = List.of();

    public Member last() {
        return members.get(members.size() - 1);
    }

    private GroupDescription withOneMember(String group) {
        var member = new GroupDescription.Member(null, assigned, assigned, null, 1, null, null);
        return new GroupDescription(
                group, GroupPhase.STABLE, GroupType.CONSUMER, "consumer", 1, 1, "", List.of(member), offsets, Map.of());
    }

    /** True if the group lives here; else the caller is told. */
    private static boolean here(String group, GroupReply<?> reply) {
        if (group.startsWith("far")) {
            reply.onError(ErrorCode.NOT_COORDINATOR, "not here", new LeaderHint(2, 0, null));
        }
        return !group.startsWith("far");
    }

    @Override
    public void apply(TopicCatalog topics) {
        throw new AssertionError("services do not bring topics");
    }

    @Override
    public GroupMembership join(MemberStart start, GroupMemberListener listener) {
        Member member = new Member(start, listener);
        members.add(member);
        return member;
    }

    @Override
    public long rebalances() {
        throw new AssertionError("services do not ask for figures");
    }

    @Override
    public long stateBytes() {
        throw new AssertionError("services do not ask for figures");
    }

    @Override
    public <T> void serve(MemberRequest<T> request, GroupReply<MemberResult<T>> reply) {
        throw new AssertionError("unexpected Kafka request: " + request);
    }

    @Override
    public void list(GroupReply<List<GroupSummary>> reply) {
        if (groups.isEmpty()) {
            reply.onError(ErrorCode.NOT_READY, "taking over", LeaderHint.UNKNOWN);
            return;
        }
        reply.onReply(groups.stream()
                .map(group -> new GroupSummary(group, GroupPhase.STABLE, GroupType.CONSUMER, "consumer", 1))
                .toList());
    }

    @Override
    public void describe(String group, GroupReply<GroupDescription> reply) {
        if (here(group, reply)) {
            reply.onReply(described != null ? described : withOneMember(group));
        }
    }

    @Override
    public void delete(String group, GroupReply<Void> reply) {
        if (here(group, reply)) {
            reply.onError(ErrorCode.GROUP_NOT_EMPTY, "3 members", LeaderHint.UNKNOWN);
        }
    }

    @Override
    public void fetchOffsets(String group, List<TopicIdPartition> partitions, GroupReply<List<GroupOffset>> reply) {
        if (here(group, reply)) {
            heard.add("fetch " + partitions.size());
            reply.onReply(offsets);
        }
    }

    @Override
    public void commitOffsets(String group, List<GroupOffset> committed, GroupReply<List<RefusedOffset>> reply) {
        if (here(group, reply)) {
            offsets = committed;
            reply.onReply(List.of());
        }
    }

    @Override
    public void deleteOffsets(String group, List<TopicIdPartition> partitions, GroupReply<Void> reply) {
        if (here(group, reply)) {
            heard.add("delete " + partitions);
            reply.onReply(null);
        }
    }

    /** One member; strict about being told nothing after its end. */
    public final class Member implements GroupMembership {
        public final MemberStart start;
        public final GroupMemberListener listener;
        public final List<GroupReply<List<RefusedOffset>>> commits = new ArrayList<>();
        public List<GroupOffset> lastCommit = List.of();
        private boolean over;

        private Member(MemberStart start, GroupMemberListener listener) {
            this.start = start;
            this.listener = listener;
        }

        private void hear(String what) {
            if (over) {
                throw new AssertionError(what + " after the end");
            }
            heard.add(what);
        }

        @Override
        public void onAlive() {
            hear("alive");
        }

        @Override
        public void released(long assignment) {
            hear("released " + assignment);
        }

        @Override
        public void commit(List<GroupOffset> committed, GroupReply<List<RefusedOffset>> reply) {
            hear("commit " + committed.stream().map(GroupOffset::offset).toList());
            commits.add(reply);
            lastCommit = committed;
        }

        @Override
        public void subscribe(GroupSubscription subscription) {
            hear("subscribe " + subscription.topics() + subscription.pattern());
        }

        @Override
        public void leave() {
            hear("leave");
            over = true;
        }

        @Override
        public void disconnected() {
            hear("disconnected");
            over = true;
        }
    }

    @Override
    public void fetchStableOffsets(
            String group, List<TopicIdPartition> partitions, GroupReply<List<GroupOffset>> reply) {
        fetchOffsets(group, partitions, reply);
    }

    @Override
    public void addPendingOffsets(
            String group,
            String member,
            List<GroupOffset> offsets,
            TransactionRef transaction,
            GroupReply<Boolean> reply) {
        throw new UnsupportedOperationException("this fake has no transactions");
    }

    @Override
    public void endTransaction(String group, TransactionRef transaction, boolean commit, GroupReply<Boolean> reply) {
        throw new UnsupportedOperationException("this fake has no transactions");
    }
}
