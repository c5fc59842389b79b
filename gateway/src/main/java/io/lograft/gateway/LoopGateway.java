package io.lograft.gateway;

import io.lograft.base.Address;
import io.lograft.base.Backoff;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.Net;
import io.lograft.base.Rng;
import io.lograft.base.WorkerPool;
import io.lograft.broker.memory.InFlightBudget;
import io.lograft.client.core.AdminCalls;
import io.lograft.client.core.ClientCounters;
import io.lograft.client.core.ConsumerCore;
import io.lograft.client.core.ConsumerSettings;
import io.lograft.client.core.GroupCalls;
import io.lograft.client.core.GroupListing;
import io.lograft.client.core.GroupMember;
import io.lograft.client.core.GroupSettings;
import io.lograft.client.core.MetadataSettings;
import io.lograft.client.core.MetadataWatch;
import io.lograft.client.core.OffsetLookup;
import io.lograft.client.core.ProducerCore;
import io.lograft.client.core.ProducerSettings;
import io.lograft.client.core.SequencedBatches;
import io.lograft.client.core.TransactionCalls;
import io.lograft.client.core.TransactionListing;
import io.lograft.client.core.WaitListener;
import io.lograft.client.core.queue.QueueMember;
import io.lograft.proto.batch.BatchSizes;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.v1.Acks;
import io.lograft.proto.v1.QueueStart;
import io.lograft.proto.v1.SubscribeGroup;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The client's logic for the callers of one loop with one principal. Owned by that loop. */
final class LoopGateway {
    private static final Backoff BACKOFF = new Backoff(20, 1_000);

    /** Two full batches fit a merged one. */
    private static final int BATCH_BYTES = 248 << 10;

    /** Largest {@code max.message.bytes} of a topic. */
    private static final int RECORD_BYTES_MAX = BatchSizes.BYTES_MAX;

    /** Charged by the gateway before the producer sees a record. */
    private static final long UNLIMITED_BYTES = 1L << 40;

    private static final int CONSUMER_BUFFER_BYTES = 1 << 20;

    private static final int SESSION_TIMEOUT_MS = 10_000;

    /** Nothing is compressed here: what callers send travels on as it is. */
    private static final WorkerPool NO_WORKERS = task -> {
        throw new IllegalStateException("a gateway does not compress");
    };

    private final Net net;
    private final EventLoop loop;
    private final Rng rng;
    private final MetadataWatch metadata;
    private final TopicDirectory topics;
    private final OffsetLookup offsets;
    private final SequencedBatches sequenced;
    private final CheckedSender checked;
    private final ClientCounters counters = new ClientCounters();
    private final PieceReader reader;
    private final Set<GatewayStream> streams = new LinkedHashSet<>();
    private final Map<SharedTails.Key, SharedTails> tails = new HashMap<>();
    private final Map<PullWorker.Key, PullWorker> pullWorkers = new LinkedHashMap<>();
    private ProducerCore shared;
    private SmallStreams smallStreams;
    private long usedMs;

    LoopGateway(GatewaySettings settings, Net net, EventLoop loop, Rng rng) {
        this.net = net;
        this.reader = new PieceReader(settings.decompressedBytesMax());
        this.loop = loop;
        this.rng = rng;
        this.metadata = new MetadataWatch(MetadataSettings.of(settings.nodes()), net, loop, rng);
        this.topics = new TopicDirectory(metadata, loop);
        this.offsets = new OffsetLookup(net, loop, metadata, BACKOFF, rng, WaitListener.NONE);
        this.sequenced = new SequencedBatches(net, loop, metadata, BACKOFF, rng);
        this.checked = new CheckedSender(sequenced, loop);
        sequenced.start();
    }

    EventLoop loop() {
        return loop;
    }

    MetadataWatch metadata() {
        return metadata;
    }

    TopicDirectory topics() {
        return topics;
    }

    OffsetLookup offsets() {
        return offsets;
    }

    /** Takes records out of what consumers fetched. */
    PieceReader reader() {
        return reader;
    }

    /** For batches whose sequences their caller counts. */
    SequencedBatches sequenced() {
        return sequenced;
    }

    /** For records with message IDs. */
    CheckedSender checked() {
        return checked;
    }

    Rng rng() {
        return rng;
    }

    Net net() {
        return net;
    }

    /** For records whose callers have no producer of their own: they share batches. */
    ProducerCore shared() {
        if (shared == null) {
            shared = newProducer();
        }
        return shared;
    }

    /** A producer with an identity of its own; its user closes it. */
    ProducerCore newProducer() {
        return newProducer(GatewayLimits.TIMEOUT_MAX_MS);
    }

    SmallStreams smallStreams() {
        if (smallStreams == null) {
            smallStreams = new SmallStreams(
                    newProducer(GatewayLimits.TIMEOUT_MAX_MS + SmallStreams.LATE_MS), loop.clock(), rng);
        }
        return smallStreams;
    }

    private ProducerCore newProducer(long deliveryTimeoutMs) {
        ProducerSettings settings = new ProducerSettings(
                BATCH_BYTES,
                0,
                UNLIMITED_BYTES,
                RECORD_BYTES_MAX,
                deliveryTimeoutMs,
                30_000,
                5,
                Acks.ACKS_ALL,
                true,
                Compression.NONE,
                0,
                BACKOFF,
                ProducerSettings.MERGED_BYTES_DEFAULT);
        ProducerCore core =
                new ProducerCore(settings, net, loop, NO_WORKERS, metadata, rng, WaitListener.NONE, counters);
        core.start();
        return core;
    }

    /** For the calls about one transactional ID. */
    TransactionCalls newTransactionCalls() {
        return new TransactionCalls(net, loop, metadata, rng);
    }

    GroupCalls groupCalls() {
        return new GroupCalls(new AdminCalls(net, loop, metadata, BACKOFF, rng));
    }

    GroupListing groupListing() {
        return new GroupListing(net, loop, metadata, BACKOFF, rng);
    }

    TransactionListing transactionListing() {
        return new TransactionListing(net, loop, metadata, BACKOFF, rng);
    }

    /** One attempt of a call to a broker. */
    <Q, P> CompletableFuture<P> callBroker(int broker, CallType<Q, P> type, Q request, long timeoutMs) {
        return LoopFutures.onLoop(loop, metadata.connect(timeoutMs)).thenCompose(connected -> {
            Address address = metadata.view().address(broker);
            if (address == null) {
                throw new LograftException(
                        ErrorCode.UNREACHABLE, "this node knows no address of broker " + broker + "; retry");
            }
            return AdminCalls.once(net, loop, address, type, request, timeoutMs);
        });
    }

    /** A consumer; its user closes it. */
    ConsumerCore newConsumer(boolean readCommitted, String rack, WaitListener waits) {
        ConsumerSettings settings =
                new ConsumerSettings(CONSUMER_BUFFER_BYTES, ConsumerSettings.Reset.NONE, BACKOFF, readCommitted, rack);
        ConsumerCore core = new ConsumerCore(settings, net, loop, metadata, offsets, rng, waits, counters);
        core.start();
        return core;
    }

    /** The tails that subscribers with this key share; their user releases them. */
    SharedTails retainTails(SharedTails.Key key, InFlightBudget budget) {
        SharedTails found =
                tails.computeIfAbsent(key, absent -> new SharedTails(key, this, budget, () -> tails.remove(key)));
        found.retain();
        return found;
    }

    /**
     * A member of a group; its user has it leave.
     *
     * @param onNews told, on the loop, when the group says something
     */
    GroupMember newMember(SubscribeGroup group, String host, Runnable onNews) {
        GroupSettings member = new GroupSettings(
                group.getName(),
                group.getInstanceId(),
                group.getClientId(),
                "",
                "",
                SESSION_TIMEOUT_MS,
                Handover.TOTAL_MAX_MS,
                BACKOFF,
                host);
        return new GroupMember(member, net, loop, metadata, rng, counters, onNews);
    }

    /** A member of a queue; its user has it leave. */
    QueueMember newWorker(QueueStart start, String host, QueueMember.Worker worker) {
        return new QueueMember(start, host, net, loop, metadata, rng, counters, worker);
    }

    /** Each removes itself when it ends. */
    Map<PullWorker.Key, PullWorker> pullWorkers() {
        return pullWorkers;
    }

    void opened(GatewayStream stream) {
        streams.add(stream);
    }

    void ended(GatewayStream stream) {
        streams.remove(stream);
        onUsed();
    }

    void onUsed() {
        usedMs = loop.clock().monotonicMs();
    }

    boolean isIdleSince(long sinceMs) {
        return streams.isEmpty() && usedMs < sinceMs;
    }

    void drain() {
        List.copyOf(streams).forEach(GatewayStream::drain);
    }

    void close() {
        sequenced.close();
        if (shared != null) {
            shared.close();
        }
        if (smallStreams != null) {
            smallStreams.close();
        }
        metadata.close();
    }
}
