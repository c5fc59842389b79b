package io.lograft.torture.sim;

import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.base.sim.SimRng;
import io.lograft.client.core.RecordDeletion;
import org.jspecify.annotations.NullMarked;

/** Deletes the records of one partition from time to time, up to its end or to an offset shortly before it. */
@NullMarked
final class RecordDeleter {
    private static final long TIMEOUT_MS = 2_000;

    private final SimulatedClient client;
    private final RecordDeletion deletion;
    private final Invariants invariants;
    private final SimRng rng;
    private boolean stopped;

    RecordDeleter(SimulatedClient client, Invariants invariants) {
        this.client = client;
        this.deletion = client.recordDeletion();
        this.invariants = invariants;
        this.rng = client.scheduler().rng("deleter");
    }

    void start(TopicIdPartition id) {
        client.loop().schedule(rng.between(200, 4_000), () -> {
            if (!stopped) {
                delete(id);
                start(id);
            }
        });
    }

    void stop() {
        stopped = true;
    }

    private void delete(TopicIdPartition id) {
        long beforeOffset = Math.max(0, invariants.end(id) - (rng.chance(300) ? 0 : rng.nextInt(60)));
        invariants.cleanup().onDeletionRequested(id, beforeOffset);
        // A deletion that fails promises nothing. The check runs on the loop, where no future swallows its exception.
        var unused = deletion.delete(new TopicPartition(Workload.TOPIC, id.partition()), beforeOffset, TIMEOUT_MS)
                .thenRun(() -> client.loop().execute(() -> invariants.cleanup().onDeletionConfirmed(id, beforeOffset)));
    }
}
