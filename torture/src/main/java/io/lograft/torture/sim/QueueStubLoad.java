package io.lograft.torture.sim;

import io.lograft.base.Closed;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.sim.SimRng;
import io.lograft.proto.QueueDecision;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AcknowledgementResult;
import io.lograft.proto.v1.QueueAcknowledgement;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.proto.v1.QueueRecord;
import io.lograft.proto.v1.ReceiveRequest;
import io.lograft.proto.v1.ReceiveResponse;
import io.lograft.torture.queue.QueueHistory;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** A worker with only a generated stub. It receives through one node after the other, and decides at random. */
@NullMarked
final class QueueStubLoad {
    private static final long STREAM_MS_MAX = 6_000;

    private final SimulatedClient client;
    private final QueueHistory history;
    private final SimRng rng;
    private boolean calm;

    QueueStubLoad(SimulatedClient client, QueueHistory history) {
        this.client = client;
        this.history = history;
        this.rng = client.node().rng("stub");
        client.loop().execute(this::connect);
    }

    /** From now on it accepts everything, and opens no further stream. */
    void calm() {
        calm = true;
    }

    private void connect() {
        if (!calm) {
            Stream stream = new Stream();
            client.loop().schedule(rng.between(500, STREAM_MS_MAX), () -> {
                stream.link.close();
                connect();
            });
        }
    }

    private final class Stream implements LinkHandler<ReceiveResponse> {
        private final Link<ReceiveRequest> link =
                client.net().open(client.metadata().nextNode(), Rpc.RECEIVE, this, client.loop());

        /** A new leader can repeat a delivery, and the results of equal acknowledgements cannot be told apart. */
        private final Map<QueueAcknowledgement, Runnable> onConfirmed = new HashMap<>();

        Stream() {
            link.send(ReceiveRequest.newBuilder()
                    .setStart(QueueWorkload.START)
                    .setCredit(1 + rng.nextInt(20))
                    .build());
        }

        @Override
        public void onMessage(ReceiveResponse response) {
            for (AcknowledgementResult result : response.getResultsList()) {
                if (!result.hasError()) {
                    onConfirmed
                            .getOrDefault(result.getAcknowledgement(), () -> {})
                            .run();
                }
            }
            for (QueueRecord record : response.getRecordsList()) {
                QueueHistory.Place place = new QueueHistory.Place(record.getPartition(), record.getOffset());
                history.onDelivery(place, record.getDeliveryCount());
                client.loop().schedule(rng.between(0, 20), () -> decide(record, place));
            }
        }

        private void decide(QueueRecord record, QueueHistory.Place place) {
            QueueDecision decision = QueueDecisions.any(rng, calm);
            QueueAcknowledgement sent = QueueDecisions.message(record, decision);
            Runnable confirmed = history.onDecision(place, record.getDeliveryCount(), decision);
            // Of two rejects that differ only in their reasons, it is not known which one counted.
            onConfirmed.merge(
                    sent.toBuilder().clearReason().build(),
                    confirmed,
                    (first, second) -> decision.outcome() == QueueOutcome.QUEUE_OUTCOME_REJECT
                            ? history.onDecision(place, false)
                            : first);
            link.send(ReceiveRequest.newBuilder()
                    .addAcknowledgements(sent)
                    .setCredit(1)
                    .build());
        }

        @Override
        public void onClosed(Closed cause) {}
    }
}
