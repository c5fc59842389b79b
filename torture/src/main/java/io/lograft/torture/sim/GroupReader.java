package io.lograft.torture.sim;

import com.google.protobuf.ByteString;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.base.sim.SimRng;
import io.lograft.client.core.ConsumerCore;
import io.lograft.client.core.Fetched;
import io.lograft.client.core.GroupAssignment;
import io.lograft.client.core.GroupMember;
import io.lograft.client.core.GroupNews;
import io.lograft.client.core.GroupSubscription;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.GroupOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A member of a group that reads what it is given, at an application's pace, and commits what it has read. */
final class GroupReader {
    private final SimulatedClient client;
    private final Invariants invariants;
    private final SimRng rng;
    private final ConsumerCore consumer;
    private final GroupMember member;
    private final Map<TopicPartition, TopicIdPartition> ids = new HashMap<>();
    private final Map<TopicIdPartition, Long> positions = new HashMap<>();
    private final Map<TopicIdPartition, Integer> epochs = new HashMap<>();
    private final Map<TopicIdPartition, Long> generations = new HashMap<>();
    private long serial;
    private long read;
    private boolean leaving;

    GroupReader(SimulatedClient client, String group, Invariants invariants) {
        this.client = client;
        this.invariants = invariants;
        this.rng = client.scheduler().rng(client.node().name());
        this.consumer = client.consumer();
        this.member = client.member(group, () -> {});
    }

    void start(String topic) {
        client.loop().execute(() -> {
            member.subscribe(GroupSubscription.to(List.of(topic)));
            poll();
        });
    }

    /** Records read, also those that another member had read already. */
    long read() {
        return read;
    }

    /** Its process is gone at once. */
    void die() {
        client.node().kill();
    }

    /** Commits what it has read, and leaves in good order. */
    void leave() {
        client.loop().execute(() -> {
            leaving = true;
            commit(positions.keySet());
            member.leave();
        });
    }

    private void poll() {
        GroupNews news = member.inbox().take();
        if (news != null) {
            take(news);
        }
        if (leaving) {
            return;
        }
        // Whoever does not know whether it still is in the group had better wait.
        for (Fetched next = nextFetched(); next != null; next = nextFetched()) {
            take(next);
        }
        if (rng.chance(300)) {
            commit(positions.keySet());
        }
        client.loop().schedule(rng.between(1, 80), this::poll);
    }

    private Fetched nextFetched() {
        return member.inbox().isInDoubt() ? null : consumer.queue().poll();
    }

    private void take(GroupNews news) {
        if (news.failure() != null) {
            throw new IllegalStateException("a member was failed", news.failure());
        }
        if (news.lost() != null) {
            positions.clear();
            consumer.assign(List.of());
        }
        if (news.assignment() != null) {
            take(news.assignment());
        }
    }

    private void take(GroupAssignment assignment) {
        Set<TopicIdPartition> gone = new HashSet<>(positions.keySet());
        gone.removeAll(assignment.partitions().keySet());
        commit(gone);
        positions.keySet().removeAll(gone);
        serial = assignment.serial();
        consumer.assign(assignment.partitions().values());
        assignment.partitions().forEach((id, partition) -> {
            if (!positions.containsKey(id)) {
                GroupOffset committed = assignment.offsets().get(id);
                ids.put(partition, id);
                positions.put(id, committed == null ? 0 : committed.getOffset());
                epochs.put(id, committed == null ? -1 : committed.getLeaderEpoch());
                consumer.seek(partition, generations.merge(id, 1L, Long::sum), positions.get(id), epochs.get(id));
            }
        });
        member.settle(assignment);
    }

    private void commit(Collection<TopicIdPartition> partitions) {
        List<GroupOffset> offsets = new ArrayList<>();
        for (TopicIdPartition id : partitions) {
            offsets.add(GroupOffset.newBuilder()
                    .setTopicId(ByteString.copyFrom(id.topicId().toBytes()))
                    .setPartition(id.partition())
                    .setOffset(positions.get(id))
                    .setLeaderEpoch(epochs.get(id))
                    .setLeaderEpochKnown(epochs.get(id) == 0)
                    .build());
        }
        if (!offsets.isEmpty()) {
            member.commit(serial, offsets);
        }
    }

    private void take(Fetched next) {
        TopicIdPartition id = ids.get(next.partition());
        if (positions.containsKey(id) && next.generation() == generations.get(id)) {
            if (next.failure() != null) {
                throw new IllegalStateException(
                        "a member that reads " + next.partition() + " was failed", next.failure());
            }
            if (next.batches() != null) {
                read(id, next);
            }
        }
        next.release().run();
    }

    private void read(TopicIdPartition id, Fetched next) {
        RecordBatch batch = new RecordBatch();
        for (int at = next.batches().position(); at < next.batches().limit(); at = batch.endPosition()) {
            batch.wrap(next.batches(), at);
            long position = positions.get(id);
            if (batch.nextOffset() > position) {
                invariants.onRead(id, position, batch);
                read += batch.nextOffset() - position;
                positions.put(id, batch.nextOffset());
                epochs.put(id, batch.leaderEpoch());
            }
        }
    }
}
