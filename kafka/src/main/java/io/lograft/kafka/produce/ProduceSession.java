package io.lograft.kafka.produce;

import io.lograft.broker.partition.ProduceQueue;
import io.lograft.broker.request.Caller;
import io.lograft.dataplane.api.Acks;
import io.lograft.kafka.request.ClientConnection;
import io.lograft.kafka.request.ClientConnection.Intake;
import io.lograft.kafka.request.ConnectionState;
import io.lograft.proto.batch.RecordBatch;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Passes one connection's produce requests to the broker, and pauses the connection while they wait for memory. */
final class ProduceSession implements ConnectionState {
    private final ClientConnection connection;
    private final ProduceQueue queue;
    private final FirstSequences sequences;
    private final RequestGroups groups;
    private int unsubmitted;
    private boolean closed;

    ProduceSession(ClientConnection connection) {
        this.connection = connection;
        this.queue = connection.broker().partitions().newProduceQueue(connection.loop(), this::updateIntake);
        this.sequences = new FirstSequences(connection.broker().memory().connections());
        this.groups = new RequestGroups(connection.loop());
    }

    FirstSequences sequences() {
        return sequences;
    }

    /**
     * Appends in a task of its own, so that a broken invariant in the log stops the node instead of closing the connection. The socket is
     * read meanwhile, so that the requests already in it share one sync and one push to each follower.
     */
    void submit(
            Caller caller,
            ProduceQueue.@Nullable Transaction transaction,
            Acks acks,
            long timeoutMs,
            List<ProduceQueue.Batch> batches,
            CompletableFuture<?> answer) {
        unsubmitted++;
        Runnable start = () -> {
            if (closed) {
                return;
            }
            queue.submit(caller, transaction, acks, timeoutMs, batches);
            unsubmitted--;
            updateIntake();
        };
        long bytes = 0;
        long newestMs = 0;
        for (ProduceQueue.Batch batch : batches) {
            bytes += batch.bytes().remaining();
            newestMs = Math.max(newestMs, RecordBatch.of(batch.bytes()).maxTimestamp());
        }
        // With acks=0 the producer has no window, and waits for no sync.
        groups.add(acks == Acks.NONE ? 0 : bytes, connection.loop().clock().wallMs() - newestMs, start, answer);
        updateIntake();
    }

    private void updateIntake() {
        if (queue.isWaiting()) {
            connection.setIntake(Intake.PAUSED);
        } else {
            connection.setIntake(unsubmitted > 0 ? Intake.HOLDING : Intake.OPEN);
        }
    }

    @Override
    public void close() {
        closed = true;
        queue.close();
        sequences.close();
    }
}
