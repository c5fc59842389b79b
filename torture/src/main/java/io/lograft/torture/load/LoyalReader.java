package io.lograft.torture.load;

import com.google.protobuf.ByteString;
import io.lograft.base.Clock;
import io.lograft.base.Closed;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.client.grpc.GrpcNet;
import io.lograft.client.grpc.MethodTable;
import io.lograft.client.grpc.NettyLoops;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.v1.FetchData;
import io.lograft.proto.v1.FetchRequest;
import io.lograft.proto.v1.FetchResponse;
import io.lograft.proto.v1.Subscribe;
import io.lograft.torture.history.HistoryWriter;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Goes on reading from one node, with the leader epochs that were right when it began, whatever the cluster says since. What it
 * gets is in the history like all else: a node that serves records as if it still led must serve only what stays. Thread-safe.
 */
public final class LoyalReader implements AutoCloseable {
    private static final long PAUSE_MS = 100;

    /** In the history its process is this and its number. */
    private static final int FIRST_PROCESS = 6_000;

    private static final int CREDIT_BYTES = 16 << 20;
    private static final int NO_EPOCH = -1;

    private final NettyLoops loops;
    private final GrpcNet net;
    private final EventLoop loop;
    private final Clock clock;
    private final HistoryWriter history;
    private final LoyalProducer.Loyalty loyalty;
    private final int process;
    private final AtomicLong read = new AtomicLong();

    // Owned by the loop.
    private final Map<Integer, Long> positions;
    private final RecordCursor cursor = new RecordCursor();
    /** Null between two connections. */
    private Link<FetchRequest> link;

    private int subscriptions;
    private final Map<Integer, Integer> partitionOf = new TreeMap<>();
    private boolean over;

    /** @param from the first offset wanted of each partition that the node leads */
    public LoyalReader(LoyalProducer.Loyalty loyalty, Map<Integer, Long> from, HistoryWriter history, Clock clock) {
        this.loops = new NettyLoops("loyal-reader", 1, clock, HarnessFault::end);
        this.net = new GrpcNet(
                loops, MethodTable.ofPublicApi(), "loyal", loyalty.access().security());
        this.loop = loops.all().get(0);
        this.clock = clock;
        this.history = history;
        this.loyalty = loyalty;
        this.process = FIRST_PROCESS + loyalty.number();
        this.positions = new TreeMap<>(from);
        loop.execute(this::connect);
    }

    private void connect() {
        if (!over) {
            partitionOf.clear();
            link = net.open(loyalty.node(), Rpc.FETCH, new Ear(), loop);
            link.send(FetchRequest.newBuilder().setCreditBytes(CREDIT_BYTES).build());
            loyalty.epochs().keySet().forEach(this::subscribe);
        }
    }

    private void subscribe(int partition) {
        if (over || link == null || partitionOf.containsValue(partition)) {
            return;
        }
        partitionOf.put(++subscriptions, partition);
        link.send(FetchRequest.newBuilder()
                .addSubscribe(Subscribe.newBuilder()
                        .setSubscriptionId(subscriptions)
                        .setTopicId(ByteString.copyFrom(loyalty.topic().toBytes()))
                        .setPartition(partition)
                        .setLeaderEpoch(loyalty.epochs().get(partition))
                        .setOffset(positions.get(partition))
                        .setLastEpoch(NO_EPOCH))
                .build());
    }

    /** Records that the node served. */
    public long read() {
        return read.get();
    }

    private void take(FetchData data) {
        if (data.hasError()) {
            // Refused, since it does not lead, or not in this epoch: asked again, as often as it takes.
            Integer partition = partitionOf.remove(data.getSubscriptionId());
            if (partition != null) {
                loop.schedule(PAUSE_MS, () -> subscribe(partition));
            }
            return;
        }
        int partition = partitionOf.get(data.getSubscriptionId());
        PolledRecords seen = new PolledRecords(partition);
        ByteBuffer batches = ByteBuffer.wrap(data.getBatches().toByteArray());
        RecordBatch batch = new RecordBatch();
        for (int at = 0; at < batches.limit(); at = batch.endPosition()) {
            batch.wrap(batches, at);
            cursor.reset(batch);
            while (cursor.next()) {
                if (cursor.offset() >= positions.get(partition)) {
                    seen.add(cursor.offset(), cursor.value());
                }
            }
            positions.merge(partition, batch.nextOffset(), Math::max);
        }
        if (seen.count() > 0) {
            history.write(seen.event(clock.monotonicNs(), process));
            read.addAndGet(seen.count());
        }
        if (data.getBatches().size() > 0) {
            link.send(FetchRequest.newBuilder()
                    .setCreditBytes(data.getBatches().size())
                    .build());
        }
    }

    @Override
    public void close() {
        loop.execute(() -> {
            if (!over) {
                over = true;
                if (link != null) {
                    link.close();
                }
            }
        });
        net.close();
        loops.close();
    }

    private final class Ear implements LinkHandler<FetchResponse> {
        @Override
        public void onMessage(FetchResponse message) {
            if (!over) {
                message.getDataList().forEach(LoyalReader.this::take);
            }
        }

        @Override
        public void onClosed(Closed cause) {
            link = null;
            loop.schedule(PAUSE_MS, LoyalReader.this::connect);
        }
    }
}
