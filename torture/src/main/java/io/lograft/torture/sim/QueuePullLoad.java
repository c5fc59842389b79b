package io.lograft.torture.sim;

import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.sim.SimRng;
import io.lograft.proto.QueueDecision;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AcknowledgeRequest;
import io.lograft.proto.v1.PullRequest;
import io.lograft.proto.v1.QueueRecord;
import io.lograft.torture.queue.QueueHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A worker behind a load balancer: each {@code Pull} and each {@code Acknowledge} reaches any node. It forgets some records. */
@NullMarked
final class QueuePullLoad {
    private static final long TIMEOUT_MS = 2_500;

    private final SimulatedClient client;
    private final List<Address> nodes;
    private final QueueHistory history;
    private final SimRng rng;
    private boolean calm;

    QueuePullLoad(SimulatedCluster cluster, String name, QueueHistory history) {
        this.client = new SimulatedClient(cluster, name);
        this.nodes = cluster.clientAddresses();
        this.history = history;
        this.rng = client.node().rng("pull");
        client.loop().execute(this::pull);
    }

    /** From now on it accepts what it has, and pulls no more. */
    void calm() {
        calm = true;
    }

    private void pull() {
        if (calm) {
            return;
        }
        PullRequest request = PullRequest.newBuilder()
                .setQueue(QueueWorkload.QUEUE)
                .setTopic(Workload.TOPIC)
                .setMaxRecords(rng.nextInt(20))
                .setWaitMs(rng.nextInt(1_000))
                .build();
        call(Rpc.PULL, request, response -> {
            response.ifPresent(pulled -> onRecords(pulled.getRecordsList()));
            client.loop().schedule(rng.between(1, 100), this::pull);
        });
    }

    private void onRecords(List<QueueRecord> records) {
        records.forEach(record -> history.onDelivery(place(record), record.getDeliveryCount()));
        if (!records.isEmpty() && !rng.chance(50)) {
            client.loop().schedule(rng.between(0, rng.chance(200) ? 1_500 : 20), () -> decide(records));
        }
    }

    private void decide(List<QueueRecord> records) {
        AcknowledgeRequest.Builder request =
                AcknowledgeRequest.newBuilder().setQueue(QueueWorkload.QUEUE).setTopic(Workload.TOPIC);
        List<Runnable> onConfirmed = new ArrayList<>();
        for (QueueRecord record : records) {
            QueueDecision decision = QueueDecisions.any(rng, calm);
            request.addAcknowledgements(QueueDecisions.message(record, decision));
            onConfirmed.add(history.onDecision(place(record), record.getDeliveryCount(), decision));
        }
        acknowledge(request.build(), onConfirmed);
    }

    private void acknowledge(AcknowledgeRequest request, List<Runnable> onConfirmed) {
        call(
                Rpc.ACKNOWLEDGE,
                request,
                response -> response.ifPresentOrElse(
                        answered -> {
                            for (int i = 0; i < onConfirmed.size(); i++) {
                                if (!answered.getResults(i).hasError()) {
                                    onConfirmed.get(i).run();
                                }
                            }
                        },
                        () -> client.loop().schedule(100, () -> acknowledge(request, onConfirmed))));
    }

    private static QueueHistory.Place place(QueueRecord record) {
        return new QueueHistory.Place(record.getPartition(), record.getOffset());
    }

    private <Q, P> void call(CallType<Q, P> type, Q request, Consumer<Optional<P>> then) {
        CallHandler<P> handler = new CallHandler<>() {
            @Override
            public void onReply(P reply) {
                then.accept(Optional.of(reply));
            }

            @Override
            public void onFailure(Closed cause) {
                then.accept(Optional.empty());
            }
        };
        client.net().call(nodes.get(rng.nextInt(nodes.size())), type, request, TIMEOUT_MS, client.loop(), handler);
    }
}
