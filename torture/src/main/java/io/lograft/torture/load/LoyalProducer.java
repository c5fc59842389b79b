package io.lograft.torture.load;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.Clock;
import io.lograft.base.Closed;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.TopicId;
import io.lograft.client.grpc.GrpcNet;
import io.lograft.client.grpc.MethodTable;
import io.lograft.client.grpc.NettyLoops;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.v1.Acks;
import io.lograft.proto.v1.PartitionBatch;
import io.lograft.proto.v1.ProduceRequest;
import io.lograft.proto.v1.ProduceResponse;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.torture.history.HistoryWriter;
import io.lograft.torture.history.Outcome;
import io.lograft.torture.history.SendEvent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Goes on sending to one node, with the leader epochs that were right when it began, whatever the cluster says since, on a new
 * connection where the old one has ended. What it
 * sends is in the history like all else; only acknowledgements end a send there. Thread-safe.
 */
public final class LoyalProducer implements AutoCloseable {
    private static final long PAUSE_MS = 20;

    /** In the history its process is this and its number. */
    private static final int FIRST_PROCESS = 5_000;

    private static final int TIMEOUT_MS = 60_000;
    private static final int RECORD_BYTES = 100;

    /** Its values are beyond those of any other load. */
    private static final long FIRST_VALUE = 1L << 40;

    private final NettyLoops loops;
    private final GrpcNet net;
    private final EventLoop loop;
    private final Clock clock;
    private final HistoryWriter history;
    private final Address node;
    private final TopicId topic;
    private final Map<Integer, Integer> epochs;
    private final int process;

    /** Owned by the loop. */
    private final Map<Long, Long> sentNs = new TreeMap<>();

    /** Null between two connections. */
    private Link<ProduceRequest> link;

    private long next;
    private boolean over;

    private final List<Acknowledged> acknowledged = new ArrayList<>();
    private final Waits waits = new Waits();
    private volatile long answeredNs = Long.MIN_VALUE;

    /** A record that the node said is stored. */
    public record Acknowledged(int partition, int leaderEpoch, long sentNs) {}

    /**
     * Whom it is loyal to.
     *
     * @param epochs partitions that the node leads, with the epoch in which it does
     * @param number of this producer, from 1, unique in the history
     */
    public record Loyalty(Address node, ClientAccess access, TopicId topic, Map<Integer, Integer> epochs, int number) {}

    public LoyalProducer(Loyalty loyalty, HistoryWriter history, Clock clock) {
        this.loops = new NettyLoops("loyal-producer", 1, clock, HarnessFault::end);
        this.net = new GrpcNet(
                loops, MethodTable.ofPublicApi(), "loyal", loyalty.access().security());
        this.loop = loops.all().get(0);
        this.clock = clock;
        this.history = history;
        this.node = loyalty.node();
        this.topic = loyalty.topic();
        this.epochs = Map.copyOf(loyalty.epochs());
        this.process = FIRST_PROCESS + loyalty.number();
        this.next = FIRST_VALUE * loyalty.number();
        loop.execute(() -> {
            connect();
            send();
        });
    }

    private void connect() {
        if (!over) {
            link = net.open(node, Rpc.PRODUCE, new Ear(), loop);
        }
    }

    private void send() {
        if (over) {
            return;
        }
        if (link != null) {
            epochs.forEach(this::send);
        }
        loop.schedule(PAUSE_MS, this::send);
    }

    private void send(int partition, int epoch) {
        long value = next++;
        long now = clock.monotonicNs();
        sentNs.put(value, now);
        waits.begin(value, now);
        history.write(new SendEvent(now, process, Outcome.INVOKE, partition, value, -1));
        link.send(ProduceRequest.newBuilder()
                .setCorrelationId(value)
                .setAcks(Acks.ACKS_ALL)
                .setTimeoutMs(TIMEOUT_MS)
                .addBatches(PartitionBatch.newBuilder()
                        .setTopicId(ByteString.copyFrom(topic.toBytes()))
                        .setPartition(partition)
                        .setLeaderEpoch(epoch)
                        .setBatch(ByteString.copyFrom(batch(partition, value))))
                .build());
    }

    private ByteBuffer batch(int partition, long value) {
        BatchBuilder builder = new BatchBuilder(2 * RECORD_BYTES, 4 * RECORD_BYTES);
        builder.tryAppend(clock.wallMs(), null, Payload.encode(partition, value, RECORD_BYTES), List.of());
        return builder.build(BatchLayout.NO_PRODUCER_ID, BatchLayout.NO_PRODUCER_EPOCH, BatchLayout.NO_SEQUENCE);
    }

    /** What was acknowledged so far. */
    public List<Acknowledged> acknowledged() {
        synchronized (acknowledged) {
            return List.copyOf(acknowledged);
        }
    }

    /** Whether the node answered anything since then. */
    public boolean hasAnsweredSince(long nanos) {
        return answeredNs >= nanos;
    }

    /** The longest that any record waited for its answer since then, whatever it was; some may wait still. */
    public long longestWaitNs(long since) {
        return waits.longestNs(since, clock.monotonicNs());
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

    private final class Ear implements LinkHandler<ProduceResponse> {
        @Override
        public void onMessage(ProduceResponse message) {
            long now = clock.monotonicNs();
            answeredNs = now;
            message.getResultsList().forEach(result -> waits.end(result.getCorrelationId(), now));
            message.getResultsList().stream()
                    .filter(result -> !result.hasError())
                    .forEach(result -> {
                        long value = result.getCorrelationId();
                        int partition = result.getPartition();
                        history.write(
                                new SendEvent(now, process, Outcome.OK, partition, value, result.getBaseOffset()));
                        synchronized (acknowledged) {
                            acknowledged.add(new Acknowledged(partition, epochs.get(partition), sentNs.get(value)));
                        }
                    });
        }

        @Override
        public void onClosed(Closed cause) {
            link = null;
            waits.endAll(clock.monotonicNs());
            loop.schedule(PAUSE_MS, LoyalProducer.this::connect);
        }
    }
}
