package io.lograft.torture.sim;

import com.google.protobuf.ByteString;
import io.lograft.base.Closed;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.TopicIdPartition;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.FetchData;
import io.lograft.proto.v1.FetchRequest;
import io.lograft.proto.v1.FetchResponse;
import io.lograft.proto.v1.Subscribe;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads one partition from its leader. Unlike the real consumer, it ignores the metadata that it may see, and subscribes again after any error. */
@NullMarked
final class StreamReader {
    private static final long INTERVAL_MS = 150;
    private static final int CREDIT_BYTES = 1 << 20;

    private final SimulatedCluster cluster;
    private final SimulatedClient client;
    private final Invariants invariants;
    private final TopicIdPartition id;
    private final Consumer<RecordBatch> onBatch;
    private @Nullable Subscription subscription;
    private long position;

    StreamReader(
            SimulatedCluster cluster,
            SimulatedClient client,
            Invariants invariants,
            TopicIdPartition id,
            Consumer<RecordBatch> onBatch) {
        this.cluster = cluster;
        this.client = client;
        this.invariants = invariants;
        this.id = id;
        this.onBatch = onBatch;
    }

    void start() {
        client.loop().execute(this::tick);
    }

    boolean hasReadAll() {
        return position >= invariants.end(id);
    }

    private void tick() {
        client.loop().schedule(INTERVAL_MS, this::tick);
        PartitionImage partition = Objects.requireNonNull(cluster.newestImage().partition(id));
        if (subscription != null && subscription.leaderEpoch != partition.leaderEpoch()) {
            subscription.close();
        }
        if (subscription == null && partition.hasLeader()) {
            subscription = new Subscription(partition);
        }
    }

    private final class Subscription implements LinkHandler<FetchResponse> {
        private final int leaderEpoch;
        private final Link<FetchRequest> link;
        private boolean closed;

        Subscription(PartitionImage partition) {
            leaderEpoch = partition.leaderEpoch();
            link = client.net()
                    .open(cluster.clientAddresses().get(partition.leader() - 1), Rpc.FETCH, this, client.loop());
            link.send(FetchRequest.newBuilder()
                    .setCreditBytes(CREDIT_BYTES)
                    .addSubscribe(Subscribe.newBuilder()
                            .setTopicId(ByteString.copyFrom(id.topicId().toBytes()))
                            .setPartition(id.partition())
                            .setLeaderEpoch(leaderEpoch)
                            .setOffset(position)
                            .setLastEpoch(-1))
                    .build());
        }

        @Override
        public void onMessage(FetchResponse response) {
            for (FetchData data : response.getDataList()) {
                if (data.hasError()) {
                    close();
                } else if (!closed) {
                    read(ByteBuffer.wrap(data.getBatches().toByteArray()));
                }
            }
        }

        private void read(ByteBuffer batches) {
            RecordBatch batch = new RecordBatch();
            for (int at = 0; at < batches.limit(); at = batch.endPosition()) {
                batch.wrap(batches, at);
                invariants.onRead(id, position, batch);
                onBatch.accept(batch);
                position = batch.nextOffset();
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
                subscription = null;
            }
        }
    }
}
