package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.proto.v1.Assignment;
import io.lograft.proto.v1.CommitRequest;
import io.lograft.proto.v1.CommitResult;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.JoinResponse;
import io.lograft.proto.v1.Joined;
import io.lograft.proto.v1.LeaderHint;
import io.lograft.proto.v1.MemberStart;
import io.lograft.proto.v1.OffsetError;
import io.lograft.proto.v1.Subscription;
import io.lograft.proto.v1.Topic;
import io.lograft.proto.v1.TopicPartitions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The truth about one group: what is committed of it, whoever coordinates it. */
final class FakeGroup {
    private static final long GRACE_MS = 400;
    private static final int KEEP_ALIVE_MS = 300;

    private final String name;
    private final FakeGroups groups;
    private final Map<String, FakeMember> members = new TreeMap<>();
    private final Map<TopicIdPartition, GroupOffset> offsets = new TreeMap<>();
    private final Set<String> usedIds = new HashSet<>();
    private int epoch;

    FakeGroup(String name, FakeGroups groups) {
        this.name = name;
        this.groups = groups;
    }

    String name() {
        return name;
    }

    int epoch() {
        return epoch;
    }

    Collection<FakeMember> members() {
        return members.values();
    }

    Map<TopicIdPartition, GroupOffset> offsets() {
        return offsets;
    }

    /** Nobody loses a partition by the change of coordinator: all have a full session to come back. */
    void takenOver() {
        members.values().forEach(member -> {
            member.connect(null);
            heard(member);
        });
    }

    void heard(FakeMember member) {
        member.deadlineMs = groups.nowMs() + sessionMs(member);
    }

    void disconnected(FakeMember member) {
        member.connect(null);
        if (!member.isStatic()) {
            member.deadlineMs = Math.min(member.deadlineMs, groups.nowMs() + GRACE_MS);
        }
    }

    void expire() {
        for (FakeMember member : List.copyOf(members.values())) {
            if (member.deadlineMs <= groups.nowMs()) {
                remove(member, "expired");
            }
        }
    }

    void join(FakeJoin connection, MemberStart start) {
        assertTrue(start.getMemberId().length() >= 1 && start.getMemberId().length() <= 100, "a member id");
        FakeMember member = members.get(start.getMemberId());
        if (member == null && start.getResuming()) {
            connection.end(ErrorCode.UNKNOWN_MEMBER, LeaderHint.getDefaultInstance());
            return;
        }
        if (member == null) {
            assertTrue(usedIds.add(start.getMemberId()), "a new membership took an old member id");
            FakeMember before = holderOf(start.getInstanceId());
            if (before != null && before.connection != null) {
                usedIds.remove(start.getMemberId());
                connection.end(ErrorCode.INSTANCE_ID_IN_USE, LeaderHint.getDefaultInstance());
                return;
            }
            member = new FakeMember(start);
            if (before != null) {
                member.assigned.addAll(before.assigned);
                member.target = before.target;
                members.remove(before.start.getMemberId());
            }
            members.put(start.getMemberId(), member);
            groups.note(name + ": " + start.getRack() + " joins");
        }
        FakeJoin old = member.connection;
        member.connect(connection);
        member.subscription = start.getSubscription();
        connection.joined(member);
        if (old != null) {
            old.end(ErrorCode.SHUTTING_DOWN, LeaderHint.getDefaultInstance());
        }
        heard(member);
        connection.send(JoinResponse.newBuilder()
                .setJoined(Joined.newBuilder()
                        .setKeepAliveIntervalMs(KEEP_ALIVE_MS)
                        .setSessionTimeoutMs(sessionMs(member))
                        .setAssignor("uniform-sticky")));
        rebalance();
    }

    void subscribe(FakeMember member, Subscription wanted) {
        member.subscription = wanted;
        rebalance();
    }

    void leave(FakeMember member) {
        remove(member, "leaves");
    }

    void released(FakeMember member, long assignment) {
        assertTrue(assignment > member.released && assignment <= member.number, "released " + assignment);
        member.released = assignment;
        // What a later assignment gave again is still being read.
        Set<TopicIdPartition> kept = new TreeSet<>(member.told.get(assignment));
        kept.addAll(member.toldNow());
        member.assigned.retainAll(kept);
        reconcile();
    }

    void commit(FakeMember member, CommitRequest request) {
        ErrorCode fault = groups.commitFault();
        CommitResult.Builder result = CommitResult.newBuilder().setCorrelationId(request.getCorrelationId());
        if (fault != ErrorCode.NONE) {
            result.setError(FakeBroker.error(fault));
        }
        if (fault == ErrorCode.NONE || (fault == ErrorCode.UNKNOWN_OUTCOME && groups.chance())) {
            for (GroupOffset offset : request.getOffsetsList()) {
                TopicIdPartition id = FakeBroker.id(offset.getTopicId(), offset.getPartition());
                if (member.assigned.contains(id)) {
                    GroupOffset before = offsets.put(id, offset);
                    groups.committed(member, id, before == null ? -1 : before.getOffset(), offset.getOffset());
                } else if (fault == ErrorCode.NONE) {
                    result.addRefused(OffsetError.newBuilder()
                            .setTopicId(offset.getTopicId())
                            .setPartition(offset.getPartition())
                            .setError(FakeBroker.error(ErrorCode.NOT_ASSIGNED)));
                }
            }
        }
        if (!groups.losesAnswer()) {
            member.connection.send(JoinResponse.newBuilder().setCommitted(result));
        } else {
            member.connection.end(ErrorCode.UNREACHABLE, LeaderHint.getDefaultInstance());
        }
    }

    /** Targets: as many as the others have, of what one has as much as possible. */
    void rebalance() {
        epoch++;
        Map<TopicIdPartition, List<FakeMember>> wanted = new TreeMap<>();
        for (FakeMember member : members.values()) {
            subscribed(member)
                    .forEach(id ->
                            wanted.computeIfAbsent(id, key -> new ArrayList<>()).add(member));
        }
        int share = members.isEmpty() ? 0 : (wanted.size() + members.size() - 1) / members.size();
        Map<FakeMember, Set<TopicIdPartition>> targets = new IdentityHashMap<>();
        members.values().forEach(member -> targets.put(member, new TreeSet<>()));
        Set<TopicIdPartition> left = new TreeSet<>(wanted.keySet());
        for (FakeMember member : members.values()) {
            for (TopicIdPartition id : member.target) {
                if (wanted.getOrDefault(id, List.of()).contains(member)
                        && targets.get(member).size() < share
                        && left.remove(id)) {
                    targets.get(member).add(id);
                }
            }
        }
        for (TopicIdPartition id : left) {
            FakeMember poorest = wanted.get(id).stream()
                    .min(Comparator.comparing(member -> targets.get(member).size()))
                    .orElseThrow();
            targets.get(poorest).add(id);
        }
        targets.forEach((member, target) -> member.target = target);
        reconcile();
    }

    /** Takes away what is not in the target, and gives what is free. */
    private void reconcile() {
        Set<TopicIdPartition> taken = new HashSet<>();
        members.values()
                .forEach(member -> member.assigned.forEach(id -> assertTrue(taken.add(id), "two members have " + id)));
        for (FakeMember member : members.values()) {
            if (member.connection == null) {
                continue;
            }
            Set<TopicIdPartition> next = new TreeSet<>(member.target);
            next.removeIf(id -> taken.contains(id) && !member.assigned.contains(id));
            if (member.number == 0 || !next.equals(member.toldNow())) {
                taken.addAll(next);
                member.assigned.addAll(next);
                tell(member, next);
            }
        }
    }

    private void tell(FakeMember member, Set<TopicIdPartition> next) {
        Set<TopicIdPartition> before = member.toldNow();
        Assignment.Builder message =
                Assignment.newBuilder().setAssignment(++member.number).setGroupEpoch(epoch);
        member.told.put(member.number, next);
        for (Topic topic : groups.topics()) {
            TopicPartitions.Builder partitions =
                    TopicPartitions.newBuilder().setTopicId(topic.getId()).setTopic(topic.getName());
            next.stream()
                    .filter(id -> topic.getId()
                            .equals(ByteString.copyFrom(id.topicId().toBytes())))
                    .forEach(id -> partitions.addPartitions(id.partition()));
            if (partitions.getPartitionsCount() > 0) {
                message.addPartitions(partitions);
            }
        }
        next.stream()
                .filter(id -> !before.contains(id) && offsets.containsKey(id))
                .forEach(id -> message.addOffsets(offsets.get(id)));
        member.connection.send(JoinResponse.newBuilder().setAssignment(message));
    }

    private Set<TopicIdPartition> subscribed(FakeMember member) {
        Set<TopicIdPartition> all = new TreeSet<>();
        for (Topic topic : groups.topics()) {
            String pattern = member.subscription.getPattern();
            boolean matches = !pattern.isEmpty()
                    && !topic.getName().equals("__consumer_offsets")
                    && topic.getName().matches(pattern);
            if (matches || member.subscription.getTopicsList().contains(topic.getName())) {
                TopicId id = TopicId.fromBytes(topic.getId().toByteArray());
                for (int i = 0; i < topic.getPartitionsCount(); i++) {
                    all.add(new TopicIdPartition(id, i));
                }
            }
        }
        return all;
    }

    private void remove(FakeMember member, String why) {
        groups.note(name + ": " + member.start.getRack() + " " + why);
        members.remove(member.start.getMemberId());
        FakeJoin connection = member.connection;
        member.connection = null;
        if (connection != null && !why.equals("leaves")) {
            connection.end(ErrorCode.UNKNOWN_MEMBER, LeaderHint.getDefaultInstance());
        }
        rebalance();
    }

    private FakeMember holderOf(String instanceId) {
        return instanceId.isEmpty()
                ? null
                : members.values().stream()
                        .filter(member -> member.start.getInstanceId().equals(instanceId))
                        .findAny()
                        .orElse(null);
    }

    private static int sessionMs(FakeMember member) {
        int asked = member.start.getSessionTimeoutMs();
        assertFalse(asked != 0 && asked < 1_000, "a session timeout of " + asked);
        return asked == 0 ? 10_000 : asked;
    }
}
