package io.lograft.client.core;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.lograft.base.Address;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.Rng;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.WorkerPool;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.v1.PartitionBatch;
import io.lograft.proto.v1.ProduceRequest;
import io.lograft.proto.v1.ProduceResponse;
import io.lograft.proto.v1.ProduceResult;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Moves batches from the accumulator to the leaders of their partitions: one stream per leader, many partitions in one
 * message. Which batch goes next is each {@link PartitionSender}'s affair. Owned by the client's loop, but for {@link
 * #accumulator}.
 */
public final class ProducerCore implements MetadataListener {
    private static final Logger LOG = LogManager.getLogger(ProducerCore.class);
    private static final int REQUEST_BYTES = 1 << 20;
    private static final long TICK_MS = 100;
    private static final long STALL_MS = 500;
    private static final long REPORT_MS = 2_000;
    private static final long ANSWER_SLACK_MS = 2_000;
    private static final long REQUEST_TIMEOUT_MAX_MS = 3_600_000;

    private record Linger(PartitionSender sender, long dueMs) {}

    private final ProducerSettings settings;
    private final Net net;
    private final EventLoop loop;
    private final MetadataWatch metadata;
    private final Rng rng;
    private final WaitListener waits;
    private final BatchCompressors compressors;
    private final Accumulator accumulator;
    private final ProducerIdentities identities;
    private final BrokerPauses pauses;
    private final Streams streams = new Streams();

    private final Map<TopicIdPartition, PartitionSender> senders = new HashMap<>();
    private final Map<Integer, ProduceConnection> connections = new HashMap<>();
    private final Set<Integer> lostBrokers = new TreeSet<>();
    private final Set<PartitionSender> active = new LinkedHashSet<>();
    private final ArrayDeque<Linger> lingering = new ArrayDeque<>();

    /** Partitions by the time at which their own backoff, or their leader's, ends. Each entry has one timer. */
    private final Map<Long, Set<PartitionSender>> backingOff = new HashMap<>();

    /** Streams for which partitions have something since the last {@link #sendTogether}. */
    private final Set<ProduceConnection> touched = new LinkedHashSet<>();

    /**
     * Outcomes whose callbacks are due, in order. Thousands of callbacks take as long as a broker needs for a batch: what a
     * response makes room for is sent first.
     */
    private final ArrayDeque<Runnable> toTell = new ArrayDeque<>();

    private ProducerTransactions transactions;
    private boolean answering;
    private long correlationIds;
    private boolean lingerTimer;
    private final ClientCounters counters;
    private final FailedRecords failures = new FailedRecords();
    private final LongSupplier usedBytes;
    private boolean ticking;
    private boolean watching;
    private boolean closed;
    private long partitionVisits;
    private long nextHedgeMs;
    private long hedgePauseMs = STALL_MS;

    /**
     * @param workers compress batches
     * @throws LograftException if the library of the compression is missing
     */
    public ProducerCore(
            ProducerSettings settings,
            Net net,
            EventLoop loop,
            WorkerPool workers,
            MetadataWatch metadata,
            Rng rng,
            WaitListener waits,
            ClientCounters counters) {
        this.settings = settings;
        this.net = net;
        this.loop = loop;
        this.metadata = metadata;
        this.rng = rng;
        this.waits = waits;
        this.counters = counters;
        this.compressors = settings.compression() == Compression.NONE
                ? null
                : new BatchCompressors(settings.compression(), settings.compressionLevel(), workers);
        this.accumulator =
                new Accumulator(settings, compressors, loop.clock(), rng, () -> loop.execute(this::takeSignalled));
        this.usedBytes = accumulator::usedBytes;
        this.identities = new ProducerIdentities(
                net,
                loop,
                metadata,
                settings.retryBackoff(),
                rng,
                () -> pump(List.copyOf(active)),
                this::onIdentityDenied);
        this.pauses = new BrokerPauses(settings.retryBackoff(), rng);
    }

    /** Where records go in; may be used from any thread. */
    public Accumulator accumulator() {
        return accumulator;
    }

    /** Makes the producer transactional. Call once, before {@link #start}; the settings must be idempotent with acks=all. */
    public ProducerTransactions enableTransactions(String transactionalId, int transactionTimeoutMs) {
        transactions = new ProducerTransactions(
                transactionalId, transactionTimeoutMs, this, new TransactionCalls(net, loop, metadata, rng), loop);
        return transactions;
    }

    private void onIdentityDenied(LograftException why) {
        List.copyOf(active).stream()
                .filter(PartitionSender::lacksIdentity)
                .forEach(sender -> sender.deny(why, loop.clock().monotonicMs()));
    }

    /** Fails every unacknowledged batch, and sends none of them. */
    void failBatches(LograftException why) {
        accumulator.takeSignalled().forEach(queue -> senders.computeIfAbsent(queue.id(), id -> newSender(queue)));
        List.copyOf(senders.values()).forEach(sender -> sender.failAll(why));
    }

    void resetSequences() {
        senders.values().forEach(PartitionSender::resetSequence);
    }

    public FailedRecords failures() {
        return failures;
    }

    /** Begins to follow the metadata. On the loop. */
    public void start() {
        metadata.addListener(this);
        counters.producerBegins(usedBytes);
        if (settings.idempotent() && transactions == null) {
            identities.next(null);
        }
    }

    /** Fails what is not acknowledged and ends the streams. On the loop. */
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        LograftException why = Failures.closed("producer");
        accumulator.close(why);
        if (transactions != null) {
            transactions.close();
        }
        takeSignalled();
        senders.values().forEach(sender -> sender.abandon(why));
        if (compressors != null) {
            compressors.close();
        }
        connections.values().forEach(ProduceConnection::close);
        connections.clear();
        active.clear();
        identities.close();
        metadata.removeListener(this);
        counters.producerEnds(usedBytes);
        stopWatching();
        tellAll();
    }

    @Override
    public void onView(ClusterView before, ClusterView after) {
        pump(List.copyOf(active));
        reconnect(after);
        List.copyOf(senders.values()).stream()
                .filter(sender -> isDeleted(sender, after))
                .forEach(this::forget);
    }

    @Override
    public void onLeaderHint(TopicIdPartition partition, ClusterView before, ClusterView after) {
        PartitionSender sender = senders.get(partition);
        if (sender != null) {
            pump(List.of(sender));
        }
    }

    /** A broker that was produced to is back, and may lead again before long. */
    private void reconnect(ClusterView view) {
        for (int broker : List.copyOf(lostBrokers)) {
            BrokerView known = view.brokers().get(broker);
            if (known != null && !known.fenced() && !known.shuttingDown()) {
                connection(broker, view, loop.clock().monotonicMs());
            }
        }
    }

    /** How many partitions it keeps state of. On the loop. */
    int partitions() {
        return senders.size();
    }

    /** How often a partition was examined for something to send. On the loop. */
    long partitionVisits() {
        return partitionVisits;
    }

    private void takeSignalled() {
        List<PartitionQueue> signalled = accumulator.takeSignalled();
        // Read after that: a batch that is born later than "now" would be taken for one that lingers.
        long nowMs = loop.clock().monotonicMs();
        for (PartitionQueue queue : signalled) {
            PartitionSender sender = senders.computeIfAbsent(queue.id(), id -> newSender(queue));
            activate(sender, nowMs);
            if (settings.lingerMs() > 0) {
                lingering.add(new Linger(sender, nowMs + settings.lingerMs()));
            }
            pump(sender, nowMs);
        }
        sendTogether(nowMs);
        armLinger(nowMs);
    }

    private PartitionSender newSender(PartitionQueue queue) {
        return new PartitionSender(
                queue,
                settings,
                accumulator,
                transactions == null ? identities::next : transactions::identity,
                rng,
                new Outcomes());
    }

    private void activate(PartitionSender sender, long nowMs) {
        if (closed) {
            return;
        }
        if (active.add(sender)) {
            sender.onProgress(nowMs);
        }
        if (!watching) {
            watching = true;
            metadata.beginWatching();
        }
        tickLater();
    }

    private void armLinger(long nowMs) {
        if (lingerTimer || lingering.isEmpty() || closed) {
            return;
        }
        lingerTimer = true;
        loop.schedule(Math.max(0, lingering.peek().dueMs() - nowMs), this::lingered);
    }

    private void lingered() {
        lingerTimer = false;
        long nowMs = loop.clock().monotonicMs();
        while (!lingering.isEmpty() && lingering.peek().dueMs() <= nowMs) {
            pump(lingering.poll().sender(), nowMs);
        }
        sendTogether(nowMs);
        armLinger(nowMs);
    }

    private void pump(List<PartitionSender> all) {
        long nowMs = loop.clock().monotonicMs();
        all.forEach(sender -> pump(sender, nowMs));
        sendTogether(nowMs);
    }

    /** Brings the partition to its leader's stream, if there is one; whoever does this calls {@link #sendTogether} in the end. */
    private void pump(PartitionSender sender, long nowMs) {
        if (closed || !active.contains(sender)) {
            return;
        }
        partitionVisits++;
        LograftException refusal =
                metadata.accessFailure(sender.queue().partition().topic());
        if (refusal != null) {
            sender.deny(refusal, nowMs);
            return;
        }
        ClusterView view = metadata.view();
        PartitionView partition = view.partition(sender.id());
        if (partition == null) {
            if (isDeleted(sender, view)) {
                forget(sender);
            }
            return;
        }
        if (!partition.hasLeader()) {
            return;
        }
        ProduceConnection on = sender.connection();
        if (on != null && on.broker() != partition.leader()) {
            sender.onLost("broker " + partition.leader() + " leads now", true, nowMs);
        }
        sender.onLeaderEpoch(partition.leaderEpoch());
        ProduceConnection connection = connection(partition.leader(), view, nowMs);
        if (connection == null) {
            pumpAt(sender, nowMs + pauses.waitMs(partition.leader(), view, nowMs), nowMs);
            return;
        }
        connection.waiting().add(sender);
        touched.add(connection);
        pumpAt(sender, sender.notBeforeMs(), nowMs);
    }

    /** Sends what the streams take: batches of different partitions in one request where they go to one broker. */
    private void sendTogether(long nowMs) {
        while (!touched.isEmpty()) {
            ProduceConnection next = touched.iterator().next();
            touched.remove(next);
            drain(next, nowMs);
        }
    }

    private static boolean isDeleted(PartitionSender sender, ClusterView view) {
        String topic = sender.queue().partition().topic();
        return view.partition(sender.id()) == null
                && (view.topic(topic) != null || (view.saidUnknown(topic) && !view.isDenied(topic)));
    }

    /** The topic was deleted; a new one of the same name is another topic. */
    private void forget(PartitionSender sender) {
        sender.failAll(MetadataWaiters.unknownTopic(sender.queue().partition().topic()));
        active.remove(sender);
        senders.remove(sender.id());
        accumulator.forget(sender.queue());
    }

    /** Tries the partition again then, together with the others whose backoff ends in the same millisecond. */
    private void pumpAt(PartitionSender sender, long atMs, long nowMs) {
        if (atMs <= nowMs) {
            return;
        }
        if (!backingOff.containsKey(atMs)) {
            backingOff.put(atMs, new LinkedHashSet<>());
            loop.schedule(atMs - nowMs, () -> pump(List.copyOf(backingOff.remove(atMs))));
        }
        backingOff.get(atMs).add(sender);
    }

    private ProduceConnection connection(int broker, ClusterView view, long nowMs) {
        Address address = view.address(broker);
        ProduceConnection known = connections.get(broker);
        if (known != null && (address == null || known.address().equals(address))) {
            return known;
        }
        if (known != null) {
            known.abort(ErrorCode.UNREACHABLE, "broker " + broker + " moved to " + address);
        }
        if (address == null || pauses.waitMs(broker, view, nowMs) > 0) {
            return null;
        }
        ProduceConnection made = new ProduceConnection(broker, address, streams);
        connections.put(broker, made);
        lostBrokers.remove(broker);
        made.open(net, loop);
        return made;
    }

    private void drain(ProduceConnection connection, long nowMs) {
        while (connection.isReady() && !connection.waiting().isEmpty()) {
            ProduceRequest request = fill(connection, nowMs);
            if (request == null) {
                return;
            }
            connection.send(request);
        }
    }

    /**
     * One request with at most one batch of each partition, in turn, and no more than {@link #REQUEST_BYTES} unless it is a single
     * batch; null if none has any.
     */
    private ProduceRequest fill(ProduceConnection connection, long nowMs) {
        ProduceRequest.Builder request = ProduceRequest.newBuilder();
        long correlationId = ++correlationIds;
        long youngestMs = Long.MIN_VALUE;
        int bytes = 0;
        for (PartitionSender sender : connection.waiting().toArray(new PartitionSender[0])) {
            if (bytes > 0 && bytes + sender.nextBytes(nowMs) > REQUEST_BYTES) {
                break;
            }
            connection.waiting().remove(sender);
            PartitionView partition = metadata.view().partition(sender.id());
            if (partition == null || partition.leader() != connection.broker()) {
                continue;
            }
            ProducerBatch batch = sender.next(nowMs);
            if (batch == null) {
                continue;
            }
            if (transactions != null) {
                request.setTransactionalId(transactions.transactionalId());
                batch.markTransactional();
            }
            request.addBatches(message(sender.id(), partition.leaderEpoch(), batch));
            bytes += batch.bytes().remaining();
            youngestMs = Math.max(youngestMs, batch.createdMs());
            sender.onSent(batch, correlationId, partition.leaderEpoch(), nowMs, connection);
            connection.waiting().add(sender);
        }
        if (request.getBatchesCount() == 0) {
            return null;
        }
        // Whoever has waited for longer is failed here when its own time is over, and takes none from the others.
        long deliveryMs = settings.deliveryTimeoutMs() - (nowMs - youngestMs);
        long timeoutMs = Math.min(Math.min(settings.requestTimeoutMs(), deliveryMs), REQUEST_TIMEOUT_MAX_MS);
        return request.setCorrelationId(correlationId)
                .setAcks(settings.acks())
                .setTimeoutMs((int) Math.max(1, timeoutMs))
                .build();
    }

    private static PartitionBatch message(TopicIdPartition id, int leaderEpoch, ProducerBatch batch) {
        return PartitionBatch.newBuilder()
                .setTopicId(ByteString.copyFrom(id.topicId().toBytes()))
                .setPartition(id.partition())
                .setLeaderEpoch(leaderEpoch)
                .setBatch(UnsafeByteOperations.unsafeWrap(batch.bytes()))
                .build();
    }

    private void onResult(ProduceResult result, long nowMs) {
        if (result.getTopicId().size() != TopicId.BYTES) {
            return;
        }
        PartitionSender sender = senders.get(
                new TopicIdPartition(TopicId.fromBytes(result.getTopicId().toByteArray()), result.getPartition()));
        if (sender == null) {
            return;
        }
        ErrorCode code = Failures.code(result.getError());
        if (code == ErrorCode.NONE) {
            sender.onProgress(nowMs);
            hedgePauseMs = STALL_MS;
            sender.onAcknowledged(result.getCorrelationId(), result.getBaseOffset(), nowMs);
        } else {
            onRefused(sender, result, code, nowMs);
        }
        pump(sender, nowMs);
    }

    private void onRefused(PartitionSender sender, ProduceResult result, ErrorCode code, long nowMs) {
        PartitionView before = metadata.view().partition(sender.id());
        if (result.hasLeader()) {
            metadata.onHint(sender.id(), result.getLeader());
        }
        PartitionView after = metadata.view().partition(sender.id());
        boolean moved = before != null && after != null && after.leader() != before.leader() && after.hasLeader();
        if (code.refreshMetadata() && !moved) {
            metadata.hedge();
        }
        // A leader that was just elected may not know the topic yet; if it is deleted, the metadata says so.
        boolean notYetKnown = code == ErrorCode.UNKNOWN_TOPIC || code == ErrorCode.UNKNOWN_PARTITION;
        sender.onRefused(
                result.getCorrelationId(),
                Failures.of(result.getError()),
                code.retriable() || (notYetKnown && after != null),
                after != null && after.hasLeader() ? after.leaderEpoch() : -1,
                nowMs);
    }

    private void onConnectionEnd(ProduceConnection connection, Closed cause) {
        long nowMs = loop.clock().monotonicMs();
        if (connections.get(connection.broker()) == connection) {
            connections.remove(connection.broker());
            lostBrokers.add(connection.broker());
        }
        if (closed) {
            return;
        }
        counters.streamBroke();
        pauses.failed(connection.broker(), cause, metadata.view(), nowMs);
        metadata.hedge();
        String why = "broker " + connection.broker() + " at " + connection.address() + ": " + cause.message();
        if (cause.code() == ErrorCode.UNAUTHENTICATED) {
            connection.waiting().forEach(sender -> sender.onRejected(why));
        }
        for (PartitionSender sender : List.copyOf(active)) {
            if (sender.connection() == connection) {
                sender.onLost(why, true, nowMs);
            }
        }
        pump(List.copyOf(active));
    }

    private void tickLater() {
        if (!ticking && !closed) {
            ticking = true;
            loop.schedule(TICK_MS, this::tick);
        }
    }

    private void tick() {
        ticking = false;
        if (closed) {
            return;
        }
        long nowMs = loop.clock().monotonicMs();
        for (PartitionSender sender : List.copyOf(active)) {
            PartitionView partition = metadata.view().partition(sender.id());
            if (partition != null && partition.dataLost()) {
                sender.onNoLeader(partition.whyNoLeader());
            }
            sender.expire(nowMs);
            if (sender.hasWork()) {
                check(sender, nowMs);
                // With a batch in flight, its answer or its loss does that.
                if (sender.connection() == null) {
                    pump(sender, nowMs);
                }
            } else {
                active.remove(sender);
            }
        }
        sendTogether(nowMs);
        if (active.isEmpty()) {
            stopWatching();
        } else {
            tickLater();
        }
    }

    private void stopWatching() {
        if (watching) {
            watching = false;
            metadata.endWatching();
        }
    }

    private void check(PartitionSender sender, long nowMs) {
        ProduceConnection on = sender.connection();
        if (on != null && nowMs - sender.oldestSentMs() >= settings.requestTimeoutMs() + ANSWER_SLACK_MS) {
            on.abort(ErrorCode.TIMED_OUT, "no response within request.timeout.ms=" + settings.requestTimeoutMs());
        }
        if (sender.waitedMs(nowMs) >= STALL_MS && nowMs >= nextHedgeMs) {
            metadata.hedge();
            nextHedgeMs = nowMs + hedgePauseMs;
            hedgePauseMs = Math.min(2 * hedgePauseMs, 32 * STALL_MS);
        }
        if (sender.waitedMs(nowMs) >= REPORT_MS) {
            String why = whyItWaits(sender);
            if (why != null && sender.shouldReport()) {
                report(sender, nowMs, why);
            }
        }
    }

    private void report(PartitionSender sender, long nowMs, String why) {
        try {
            waits.onWaiting(sender.queue().partition(), sender.waitedMs(nowMs), why);
        } catch (RuntimeException applications) {
            LOG.warn("A listener for waiting partitions failed", applications);
        }
    }

    /** Null if it has a leader that it is connected to, and that refused nothing. */
    private String whyItWaits(PartitionSender sender) {
        PartitionView partition = metadata.view().partition(sender.id());
        if (partition == null || !partition.hasLeader()) {
            return partition == null ? "no leader" : partition.whyNoLeader();
        }
        ProduceConnection connection = connections.get(partition.leader());
        return connection != null && (connection.heard() || connection.isReady())
                ? sender.refusal()
                : pauses.unreachable(partition.leader());
    }

    private final class Outcomes implements PartitionSender.Outcomes {
        @Override
        public void acknowledged(ProducerBatch batch, long baseOffset) {
            if (transactions != null) {
                transactions.onBatchDone(null);
            }
            counters.acknowledged(batch, loop.clock().monotonicMs());
            tell(batch, () -> batch.acknowledge(baseOffset));
        }

        @Override
        public void failed(ProducerBatch batch, LograftException why) {
            if (transactions != null) {
                transactions.onBatchDone(why);
            }
            counters.failed(batch);
            failures.add(batch.recordCount(), why);
            tell(batch, () -> batch.fail(why));
        }
    }

    /** Has the batch's callbacks told, now or once the response has been answered with what may go next. */
    private void tell(ProducerBatch batch, Runnable callbacks) {
        toTell.add(() -> {
            try {
                callbacks.run();
            } finally {
                accumulator.release(batch);
            }
        });
        if (!answering) {
            tellAll();
        }
    }

    private void tellAll() {
        for (Runnable next = toTell.poll(); next != null; next = toTell.poll()) {
            next.run();
        }
    }

    private final class Streams implements ProduceConnection.Owner {
        @Override
        public void onResponse(ProduceConnection connection, ProduceResponse response) {
            pauses.answered(connection.broker());
            long nowMs = loop.clock().monotonicMs();
            answering = true;
            try {
                response.getResultsList().forEach(result -> onResult(result, nowMs));
                sendTogether(nowMs);
            } finally {
                answering = false;
                tellAll();
            }
        }

        @Override
        public void onReady(ProduceConnection connection) {
            drain(connection, loop.clock().monotonicMs());
        }

        @Override
        public void onEnd(ProduceConnection connection, Closed cause) {
            onConnectionEnd(connection, cause);
        }
    }
}
