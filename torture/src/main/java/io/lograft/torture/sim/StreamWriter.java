package io.lograft.torture.sim;

import com.google.protobuf.ByteString;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.TopicIdPartition;
import io.lograft.client.core.Failures;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.Acks;
import io.lograft.proto.v1.PartitionBatch;
import io.lograft.proto.v1.ProduceRequest;
import io.lograft.proto.v1.ProduceResponse;
import io.lograft.proto.v1.ProduceResult;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes batches without a producer ID to one partition, on a stream that stays open while the leader stays. It repeats a batch until that is
 * acknowledged or refused for good, and checks every acknowledgement against the committed log.
 */
@NullMarked
final class StreamWriter {
    private static final int IN_FLIGHT_MAX = 4;
    private static final int TIMEOUT_MS = 3_000;

    /** What is written, and what the results must be. */
    interface Source {
        /** The values of a new batch. */
        List<byte[]> nextValues();

        /** A new batch with the latest values is about to be sent. */
        default void onBuilt(RecordBatch batch) {}

        default void onOpened() {}

        void onResult(RecordBatch batch, ErrorCode code, String message);
    }

    private final SimulatedCluster cluster;
    private final SimulatedClient client;
    private final Invariants invariants;
    private final TopicIdPartition id;
    private final Source source;
    private final long intervalMs;
    private final ArrayDeque<ByteBuffer> unsent = new ArrayDeque<>();
    private @Nullable Connection connection;
    private long batches;
    private long acknowledged;
    private boolean stopped;

    StreamWriter(
            SimulatedCluster cluster,
            SimulatedClient client,
            Invariants invariants,
            TopicIdPartition id,
            long intervalMs,
            Source source) {
        this.cluster = cluster;
        this.client = client;
        this.invariants = invariants;
        this.id = id;
        this.intervalMs = intervalMs;
        this.source = source;
    }

    void start() {
        client.loop().execute(this::tick);
    }

    /** Sends a new batch ahead of those that wait, however many are in flight. On the client's loop. */
    void writeNow() {
        if (!stopped) {
            unsent.addFirst(build());
            sendNext();
        }
    }

    /** Waits for a further acknowledgement, and then for the results of all batches. */
    void finish() {
        long before = acknowledged;
        cluster.await("Progress", () -> acknowledged > before, () -> client.node() + " gets no batch acknowledged");
        stopped = true;
        cluster.await(
                "Progress",
                () -> unanswered() == 0,
                () -> client.node() + " has " + unanswered() + " batches without a result");
    }

    private int unanswered() {
        return unsent.size() + (connection == null ? 0 : connection.inFlight.size());
    }

    private void tick() {
        client.loop().schedule(intervalMs, this::tick);
        if (!stopped && unanswered() < IN_FLIGHT_MAX) {
            unsent.add(build());
        }
        sendNext();
    }

    private void sendNext() {
        PartitionImage partition = Objects.requireNonNull(cluster.newestImage().partition(id));
        if (connection != null && (connection.leader != partition.leader() || connection.isSilent())) {
            connection.close();
        }
        if (partition.hasLeader() && !unsent.isEmpty()) {
            if (connection == null) {
                connection = new Connection(partition.leader());
                source.onOpened();
            }
            connection.send(unsent.remove(), partition.leaderEpoch());
        }
    }

    /** The key makes each batch, and so its checksum, differ from all others. */
    private ByteBuffer build() {
        BatchBuilder builder = new BatchBuilder(1_024, 1_024);
        byte[] key = (client.node() + " " + batches++).getBytes(StandardCharsets.UTF_8);
        source.nextValues()
                .forEach(value -> builder.tryAppend(client.loop().clock().wallMs(), key, value, List.of()));
        ByteBuffer batch =
                builder.build(BatchLayout.NO_PRODUCER_ID, BatchLayout.NO_PRODUCER_EPOCH, BatchLayout.NO_SEQUENCE);
        source.onBuilt(RecordBatch.of(batch));
        return batch;
    }

    private final class Connection implements LinkHandler<ProduceResponse> {
        private final int leader;
        private final Link<ProduceRequest> link;
        private final Map<Long, ByteBuffer> inFlight = new LinkedHashMap<>();
        private long requests;
        private long waitsSinceMs;
        private boolean closed;

        Connection(int leader) {
            this.leader = leader;
            this.link = client.net().open(cluster.clientAddresses().get(leader - 1), Rpc.PRODUCE, this, client.loop());
        }

        /** A power cut does not close the stream. */
        boolean isSilent() {
            return !inFlight.isEmpty() && cluster.scheduler().nowMs() > waitsSinceMs + 2 * TIMEOUT_MS;
        }

        void send(ByteBuffer batch, int leaderEpoch) {
            if (inFlight.isEmpty()) {
                waitsSinceMs = cluster.scheduler().nowMs();
            }
            inFlight.put(++requests, batch);
            link.send(ProduceRequest.newBuilder()
                    .setCorrelationId(requests)
                    .setAcks(Acks.ACKS_ALL)
                    .setTimeoutMs(TIMEOUT_MS)
                    .addBatches(PartitionBatch.newBuilder()
                            .setTopicId(ByteString.copyFrom(id.topicId().toBytes()))
                            .setPartition(id.partition())
                            .setLeaderEpoch(leaderEpoch)
                            .setBatch(ByteString.copyFrom(batch.duplicate())))
                    .build());
        }

        @Override
        public void onMessage(ProduceResponse response) {
            if (closed) {
                return;
            }
            waitsSinceMs = cluster.scheduler().nowMs();
            for (ProduceResult result : response.getResultsList()) {
                ByteBuffer bytes = Objects.requireNonNull(
                        inFlight.remove(result.getCorrelationId()), "a second result for a batch");
                RecordBatch batch = RecordBatch.of(bytes);
                ErrorCode code = Failures.code(result.getError());
                source.onResult(batch, code, result.getError().getMessage());
                if (code == ErrorCode.NONE) {
                    acknowledged++;
                    invariants.onBatchAcknowledged(id, result.getBaseOffset(), batch.crc());
                } else if (code.retriable()) {
                    unsent.add(bytes);
                }
            }
        }

        @Override
        public void onClosed(Closed cause) {
            close();
        }

        void close() {
            if (!closed) {
                closed = true;
                link.close();
                unsent.addAll(inFlight.values());
                connection = null;
            }
        }
    }
}
