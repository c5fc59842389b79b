package io.lograft.torture.sim;

import io.lograft.base.sim.SimRng;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.torture.sim.kafka.ClientHost;
import io.lograft.torture.sim.kafka.TransactionalProducer;
import io.lograft.torture.sim.kafka.TransactionalProducer.Write;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A producer of transaction version 1 that commits, aborts, overruns its timeout, omits a partition, and restarts beside a zombie. */
@NullMarked
final class KafkaTransactor {
    private final ClientHost host;
    private final TransactionHistory history;
    private final SimRng rng;
    private final TransactionalProducer producer;
    private int commits;
    private boolean stopping;
    private boolean stopped;

    KafkaTransactor(ClientHost host, TransactionHistory history, Profile profile) {
        this.host = host;
        this.history = history;
        this.rng = host.rng();
        this.producer = new TransactionalProducer(host, Workload.TOPIC, profile.hasTimeouts(), this::next);
    }

    void start() {
        producer.start();
    }

    /** Stops after one more commit. */
    void stop() {
        stopping = true;
        commits = 0;
    }

    boolean isStopped() {
        return stopped;
    }

    private void next() {
        stopped = stopping && commits > 0;
        if (!stopped) {
            host.loop().schedule(rng.chance(600) ? 0 : rng.between(1, 600), () -> begin(history.begin()));
        }
    }

    private void begin(TransactionHistory.Attempt attempt) {
        if (rng.chance(40)) {
            int added = anyPartition();
            int omitted = (added + 1) % TransactionWorkload.PARTITIONS;
            producer.write(List.of(batch(attempt, added)), () -> producer.writeWithoutAdding(batch(attempt, omitted)));
        } else {
            write(attempt);
        }
    }

    private void write(TransactionHistory.Attempt attempt) {
        List<Write> batches = new ArrayList<>();
        for (int i = rng.chance(200) ? 12 : rng.nextInt(3); i >= 0; i--) {
            batches.add(batch(attempt, anyPartition()));
        }
        int timeoutMs = TransactionalProducer.TIMEOUT_MS;
        long pauseMs = rng.chance(30) ? rng.between(timeoutMs - 200, timeoutMs + 300) : 0;
        producer.write(batches, () -> host.loop().schedule(pauseMs, () -> proceed(attempt)));
    }

    private void proceed(TransactionHistory.Attempt attempt) {
        if (rng.chance(400)) {
            write(attempt);
        } else if (rng.chance(70)) {
            producer.restartBesideZombie(batch(attempt, anyPartition()));
        } else {
            end(attempt, rng.chance(750));
        }
    }

    private void end(TransactionHistory.Attempt attempt, boolean commit) {
        if (commit) {
            attempt.onCommitRequested();
        }
        producer.end(commit, () -> {
            history.onAcknowledged(attempt, commit);
            commits += commit ? 1 : 0;
        });
    }

    private int anyPartition() {
        return rng.nextInt(TransactionWorkload.PARTITIONS);
    }

    private Write batch(TransactionHistory.Attempt attempt, int partition) {
        BatchBuilder records = new BatchBuilder(128, 128);
        records.tryAppend(host.loop().clock().wallMs(), TransactionHistory.key(rng), attempt.nextValue(-1), List.of());
        return new Write(partition, records);
    }
}
