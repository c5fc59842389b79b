package io.lograft.torture.sim;

import io.lograft.base.TopicIdPartition;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.torture.sim.kafka.ClientHost;
import io.lograft.torture.sim.kafka.GroupOffsets;
import io.lograft.torture.sim.kafka.LogFacts;
import io.lograft.torture.sim.kafka.SessionConsumer;
import io.lograft.torture.sim.kafka.TransactionalProducer;
import io.lograft.torture.sim.kafka.TransactionalProducer.Write;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A consume-transform-produce loop of transaction version 1, with a transactional ID for its one input partition. Unless a commit is
 * acknowledged, it continues at the group's offset.
 */
@NullMarked
final class KafkaCopier implements SessionConsumer.Reader {
    private final ClientHost host;
    private final TransactionHistory history;
    private final TopicIdPartition input;
    private final SessionConsumer consumer;
    private final TransactionalProducer producer;
    private final GroupOffsets group;
    private final List<Long> values = new ArrayList<>();
    private boolean positioned;
    private boolean committed;

    KafkaCopier(ClientHost host, TransactionHistory history, Profile profile, LogFacts facts, TopicIdPartition input) {
        this.host = host;
        this.history = history;
        this.input = input;
        this.consumer = new SessionConsumer(host, List.of(Workload.TOPIC), true, facts, this);
        this.producer = new TransactionalProducer(host, Copier.TOPIC, profile.hasTimeouts(), this::next);
        this.group = producer.group("copiers");
    }

    void start() {
        consumer.start();
        producer.start();
    }

    private void next() {
        if (committed && host.rng().chance(900)) {
            poll();
            return;
        }
        positioned = false;
        values.clear();
        group.fetchStable(Workload.TOPIC, input.partition(), offset -> {
            consumer.seek(input, Math.max(0, offset));
            positioned = true;
            poll();
        });
    }

    private void poll() {
        if (values.isEmpty()) {
            host.loop().schedule(host.rng().between(20, 200), this::poll);
            return;
        }
        committed = false;
        TransactionHistory.Attempt attempt = history.begin();
        BatchBuilder copies = new BatchBuilder(256, Integer.MAX_VALUE);
        values.forEach(value -> copies.tryAppend(
                host.loop().clock().wallMs(), TransactionHistory.key(host.rng()), attempt.nextValue(value), List.of()));
        values.clear();
        long offset = consumer.position(input);
        producer.write(
                List.of(new Write(0, copies)),
                () -> producer.sendOffset(group, Workload.TOPIC, input.partition(), offset, () -> end(attempt)));
    }

    private void end(TransactionHistory.Attempt attempt) {
        boolean commit = host.rng().chance(900);
        if (commit) {
            attempt.onCommitRequested();
        }
        producer.end(commit, () -> {
            history.onAcknowledged(attempt, commit);
            committed = commit;
        });
    }

    @Override
    public void onBatch(TopicIdPartition partition, long position, RecordBatch batch) {
        history.onRead(partition, position, batch, "ReadCommitted");
        RecordCursor records = new RecordCursor().reset(batch);
        while (!batch.isControl() && records.next()) {
            if (records.offset() >= position) {
                values.add(TransactionHistory.valueOf(records));
            }
        }
    }

    @Override
    public boolean wants(TopicIdPartition partition) {
        return positioned && partition.equals(input);
    }
}
