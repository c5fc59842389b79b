package io.lograft.torture.sim;

import com.google.protobuf.ByteString;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.base.sim.SimRng;
import io.lograft.client.core.GroupAssignment;
import io.lograft.client.core.GroupMember;
import io.lograft.client.core.GroupNews;
import io.lograft.client.core.GroupSubscription;
import io.lograft.client.core.ProducerCore;
import io.lograft.client.core.ProducerTransactions;
import io.lograft.client.core.RecordCallback;
import io.lograft.client.core.TopicView;
import io.lograft.proto.v1.GroupOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** A consume-transform-produce loop on the Java client. At any failure its process ends, and one with a new transactional id starts. */
@NullMarked
final class Copier implements RecordCallback {
    static final String TOPIC = "copies";
    private static final String GROUP = "copiers";
    private static final long CALL_MS = 20_000;
    private static final int TIMEOUT_MS = 3_000;
    /** Longer than the session timeout. */
    private static final long PAUSE_MS = 6_000;

    private final SimulatedClient client;
    private final TransactionHistory history;
    private final TopicId input;
    private final Runnable onEnded;
    private final SimRng rng;
    private final CommittedReader reader;
    private final GroupMember member;
    private final ProducerCore producer;
    private final ProducerTransactions transactions;

    Copier(SimulatedClient client, TransactionHistory history, TopicId input, Runnable onEnded) {
        this.client = client;
        this.history = history;
        this.input = input;
        this.onEnded = onEnded;
        this.rng = client.scheduler().rng(client.node().name());
        this.reader = new CommittedReader(client, history, input);
        this.member = client.member(GROUP, () -> {});
        this.producer = client.producer();
        this.transactions = producer.enableTransactions(client.node().name(), TIMEOUT_MS);
    }

    void start() {
        client.loop()
                .execute(() -> client.whenDone(
                        client.metadata().topic(TOPIC, CALL_MS),
                        output -> after(transactions.init(CALL_MS), () -> {
                            member.subscribe(GroupSubscription.to(List.of(Workload.TOPIC)));
                            poll(output);
                        }),
                        this::end));
    }

    private void poll(TopicView output) {
        GroupNews update = member.inbox().take();
        if (update != null && (update.lost() != null || update.failure() != null)) {
            end();
            return;
        }
        if (update != null && update.assignment() != null) {
            assign(update.assignment());
        }
        List<Long> values = reader.poll();
        if (values.isEmpty()) {
            client.loop().schedule(rng.between(20, 200), () -> poll(output));
            return;
        }
        if (rng.chance(15)) {
            client.scheduler().schedule(0, "pause", client.node()::pause);
            client.scheduler().schedule(PAUSE_MS, "resume", client.node()::resume);
        }
        client.loop().schedule(1, () -> after(transactions.begin(), () -> copy(values, output)));
    }

    private void assign(GroupAssignment assignment) {
        Map<Integer, Long> offsets = new TreeMap<>();
        for (TopicIdPartition id : assignment.partitions().keySet()) {
            offsets.put(
                    id.partition(),
                    reader.positions()
                            .getOrDefault(
                                    id.partition(),
                                    assignment
                                            .offsets()
                                            .getOrDefault(id, GroupOffset.getDefaultInstance())
                                            .getOffset()));
        }
        reader.assign(offsets);
        member.settle(assignment);
    }

    private void copy(List<Long> values, TopicView output) {
        TransactionHistory.Attempt attempt = history.begin();
        values.forEach(value -> producer.accumulator()
                .tryAppend(
                        output,
                        0,
                        client.loop().clock().wallMs(),
                        TransactionHistory.key(rng),
                        attempt.nextValue(value),
                        List.of(),
                        this));
        List<GroupOffset> offsets = reader.positions().entrySet().stream()
                .map(position -> GroupOffset.newBuilder()
                        .setTopicId(ByteString.copyFrom(input.toBytes()))
                        .setPartition(position.getKey())
                        .setOffset(position.getValue())
                        .setLeaderEpoch(-1)
                        .build())
                .toList();
        after(transactions.sendOffsets(GROUP, member.inbox().memberId(), offsets, CALL_MS), () -> {
            if (rng.chance(30)) {
                end();
            } else if (rng.chance(30)) {
                // Its partitions move on while its offsets are pending.
                var unused = member.leave();
                client.loop().schedule(TIMEOUT_MS / 3, () -> commit(attempt, this::end));
            } else {
                commit(attempt, () -> poll(output));
            }
        });
    }

    private void commit(TransactionHistory.Attempt attempt, Runnable then) {
        attempt.onCommitRequested();
        after(transactions.commit(CALL_MS), () -> {
            history.onAcknowledged(attempt, true);
            then.run();
        });
    }

    private void after(CompletableFuture<Void> step, Runnable then) {
        client.whenDone(step, done -> then.run(), this::end);
    }

    private void end() {
        client.scheduler().schedule(0, "a copier ends", () -> {
            client.node().kill();
            onEnded.run();
        });
    }

    @Override
    public void onAcknowledged(TopicPartition partition, long offset) {}

    /** The commit fails too. */
    @Override
    public void onFailed(LograftException why) {}
}
