package io.lograft.torture.sim;

import io.lograft.base.sim.SimRng;
import io.lograft.client.core.ClientCounters;
import io.lograft.client.core.queue.QueueReceiver;
import io.lograft.proto.QueueDecision;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.torture.queue.QueueHistory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** A worker that accepts, releases, rejects and forgets records at random, and sometimes reconnects. */
@NullMarked
final class QueueWorkerLoad {
    private final SimulatedClient client;
    private final QueueHistory history;
    private final SimRng rng;
    private QueueReceiver receiver;
    private boolean calm;

    QueueWorkerLoad(SimulatedClient client, QueueHistory history) {
        this.client = client;
        this.history = history;
        this.rng = client.node().rng("worker");
        this.receiver = connect();
        client.loop().execute(this::work);
    }

    /** From now on it accepts everything at once. */
    void calm() {
        calm = true;
    }

    /** Stops gracefully. */
    CompletableFuture<Void> finish() {
        return receiver.finish();
    }

    private QueueReceiver connect() {
        QueueReceiver fresh = new QueueReceiver(
                QueueWorkload.START,
                1 + rng.nextInt(rng.chance(500) ? 4 : 60),
                rng.between(0, 2_000),
                client.net(),
                client.loop(),
                client.metadata(),
                rng,
                new ClientCounters());
        client.loop().execute(fresh::start);
        return fresh;
    }

    private void work() {
        QueueReceiver own = receiver;
        for (QueueReceiver.Held held = own.take(Duration.ZERO); held != null; held = own.take(Duration.ZERO)) {
            QueueReceiver.Held taken = held;
            QueueHistory.Place place = new QueueHistory.Place(
                    held.record().partition(), held.record().offset());
            history.onDelivery(place, held.record().deliveryCount());
            client.loop()
                    .schedule(calm ? 0 : rng.between(0, rng.chance(30) ? 2_500 : 20), () -> decide(own, taken, place));
        }
        if (!calm && rng.chance(2)) {
            own.abort();
            receiver = connect();
        }
        client.loop().schedule(rng.between(2, 20), this::work);
    }

    private void decide(QueueReceiver own, QueueReceiver.Held held, QueueHistory.Place place) {
        QueueDecision decision;
        if (!calm && (rng.chance(100) || place.offset() % 23 == 7)) {
            decision = QueueDecisions.release(rng);
        } else {
            decision = calm || !rng.chance(100)
                    ? QueueDecision.of(QueueOutcome.QUEUE_OUTCOME_ACCEPT)
                    : QueueDecisions.reject(rng);
        }
        Runnable onConfirmed = history.onDecision(place, held.record().deliveryCount(), decision);
        var unused = own.decide(held, decision).thenRun(onConfirmed);
    }
}
