package io.lograft.client.core;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.Rng;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.proto.Payloads;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.FetchData;
import io.lograft.proto.v1.Subscribe;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Keeps each assigned partition subscribed at its leader or a follower in the rack, from where it left off, and queues what comes. The application
 * never sees a subscription end: it sees records in order, or a position that changed, or a failure that it must decide
 * about. Owned by the client's loop, but for {@link #queue}.
 */
public final class ConsumerCore implements MetadataListener {
    private static final long FOREVER_MS = Integer.MAX_VALUE;
    private static final long CREDIT_BYTES_MIN = 1 << 20;
    private static final long CREDIT_BYTES_MAX = 1 << 30;
    private static final long TICK_MS = 250;
    private static final long REPORT_MS = 2_000;
    private static final long DENIED_PAUSE_MS = 1_000;

    private final ConsumerSettings settings;
    private final Net net;
    private final EventLoop loop;
    private final MetadataWatch metadata;
    private final Rng rng;
    private final WaitListener waits;
    private final BrokerPauses pauses;
    private final FetchQueue queue = new FetchQueue();
    private final Streams streams = new Streams();
    private final RecordBatch batch = new RecordBatch();

    private final Map<TopicPartition, PartitionFetch> fetches = new LinkedHashMap<>();
    private final Set<String> topics = new LinkedHashSet<>();
    private final Map<Integer, FetchConnection> connections = new HashMap<>();
    private final Map<Integer, FetchCredit> credits = new HashMap<>();
    private final PositionSearch search;
    private final ClientCounters counters;
    private final AtomicLong held = new AtomicLong();
    private final LongSupplier heldBytes = held::get;
    private boolean ticking;
    private boolean watching;
    private boolean closed;
    private long plannedPumpMs;

    public ConsumerCore(
            ConsumerSettings settings,
            Net net,
            EventLoop loop,
            MetadataWatch metadata,
            OffsetLookup offsets,
            Rng rng,
            WaitListener waits,
            ClientCounters counters) {
        this.settings = settings;
        this.net = net;
        this.loop = loop;
        this.metadata = metadata;
        this.search = new PositionSearch(loop, offsets.withReadCommitted(settings.readCommitted()), this::onFound);
        this.rng = rng;
        this.waits = waits;
        this.counters = counters;
        this.pauses = new BrokerPauses(settings.retryBackoff(), rng);
    }

    /** What there is for the application. */
    public FetchQueue queue() {
        return queue;
    }

    public void start() {
        metadata.addListener(this);
        counters.consumerBegins(heldBytes);
    }

    /** Reads these partitions and no others. New ones stand still until {@link #seek} says where to begin. */
    public void assign(Collection<TopicPartition> partitions) {
        if (closed) {
            return;
        }
        Set<TopicPartition> wanted = new LinkedHashSet<>(partitions);
        for (PartitionFetch fetch : List.copyOf(fetches.values())) {
            if (!wanted.contains(fetch.partition())) {
                endSubscription(fetch);
                search.remove(fetch);
                fetches.remove(fetch.partition());
            }
        }
        wanted.forEach(partition -> fetches.computeIfAbsent(partition, PartitionFetch::new));
        releaseTopics();
        watch();
        closeIdle();
    }

    /**
     * Says which topics are meant by the names of partitions that were just assigned. Where the metadata does not know them,
     * they are waited for: a group gave them, and will take them away if they are gone.
     */
    public void identify(Map<TopicPartition, TopicIdPartition> partitions) {
        partitions.forEach((partition, id) -> {
            PartitionFetch fetch = fetches.get(partition);
            if (fetch != null) {
                fetch.identify(id);
                askFor(partition.topic());
            }
        });
    }

    /** Reads the partition from this offset on. What was queued for an older generation is the caller's to drop. */
    public void seek(TopicPartition partition, long generation, long offset) {
        seek(partition, generation, offset, PartitionFetch.NO_EPOCH);
    }

    /**
     * As above, and asks the leader whether its log still holds what was read.
     *
     * @param lastEpoch leader epoch of the last record that was read, -1 if none
     */
    public void seek(TopicPartition partition, long generation, long offset, int lastEpoch) {
        seek(
                partition,
                fetch -> fetch.seek(
                        generation, offset, null, lastEpoch, loop.clock().monotonicMs()));
    }

    /** As above, from where the leader says that the position is. */
    public void seek(TopicPartition partition, long generation, OffsetSpec spec) {
        seek(
                partition,
                fetch -> fetch.seek(
                        generation,
                        -1,
                        spec,
                        PartitionFetch.NO_EPOCH,
                        loop.clock().monotonicMs()));
    }

    /**
     * Nothing more is fetched from the partition until it is resumed; positions are still looked up. What was queued is
     * the caller's to drop, and to seek to again.
     */
    public void pause(TopicPartition partition) {
        PartitionFetch fetch = fetches.get(partition);
        if (fetch != null && !closed) {
            boolean subscribed = fetch.state() == PartitionFetch.State.SUBSCRIBED;
            endSubscription(fetch);
            fetch.pause();
            if (subscribed) {
                fetch.unsubscribed(0, loop.clock().monotonicMs());
            }
            closeIdle();
        }
    }

    /** Goes on from where the partition stands. */
    public void resume(TopicPartition partition) {
        PartitionFetch fetch = fetches.get(partition);
        if (fetch != null && !closed) {
            fetch.resume(loop.clock().monotonicMs());
            pump(fetch);
        }
    }

    /** Ends everything. */
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        connections.values().forEach(FetchConnection::close);
        connections.clear();
        fetches.clear();
        releaseTopics();
        watch();
        metadata.removeListener(this);
        counters.consumerEnds(heldBytes);
        queue.clear();
        queue.wakeUp();
    }

    @Override
    public void onView(ClusterView before, ClusterView after) {
        pumpAll();
    }

    private void seek(TopicPartition partition, Consumer<PartitionFetch> move) {
        PartitionFetch fetch = fetches.get(partition);
        if (closed || fetch == null) {
            return;
        }
        endSubscription(fetch);
        move.accept(fetch);
        pump(fetch);
    }

    private void pumpAll() {
        List.copyOf(fetches.values()).forEach(this::pump);
    }

    private void pump(PartitionFetch fetch) {
        if (closed || fetches.get(fetch.partition()) != fetch) {
            return;
        }
        // A group takes away the topics that its member may not describe.
        LograftException refusal = fetch.isIdentified()
                ? metadata.loginFailure()
                : metadata.accessFailure(fetch.partition().topic());
        if (refusal != null && fetch.id() != null && fetch.state() != PartitionFetch.State.STOPPED) {
            deny(fetch, refusal);
            return;
        }
        if (fetch.id() != null && isGone(fetch)) {
            endSubscription(fetch);
            if (fetch.isIdentified()) {
                waitForTopic(fetch);
                return;
            }
            fetch.forgetTopic();
            fail(fetch, MetadataWaiters.unknownTopic(fetch.partition().topic()));
            return;
        }
        switch (fetch.state()) {
            case UNRESOLVED -> resolve(fetch);
            case SEEKING -> lookUp(fetch);
            case WAITING -> subscribe(fetch);
            case SUBSCRIBED -> moveIfSourceChanged(fetch);
            case STOPPED -> {
                return;
            }
        }
    }

    /** Tells the application once. When access is back, the partition continues from its position, or looks it up. */
    private void deny(PartitionFetch fetch, LograftException why) {
        long nowMs = loop.clock().monotonicMs();
        if (fetch.state() == PartitionFetch.State.SUBSCRIBED) {
            endSubscription(fetch);
            fetch.unsubscribed(DENIED_PAUSE_MS, nowMs);
        } else if (fetch.state() != PartitionFetch.State.WAITING) {
            fetch.retryAt(nowMs + DENIED_PAUSE_MS);
            pumpAt(fetch.notBeforeMs(), nowMs);
        }
        if (!fetch.setDenied(true)) {
            queue.add(Fetched.failure(fetch.partition(), fetch.generation(), why));
        }
        tickLater();
    }

    private void denyOrFail(PartitionFetch fetch, LograftException why) {
        if (why.code() == ErrorCode.NOT_ALLOWED || why.code() == ErrorCode.UNAUTHENTICATED) {
            deny(fetch, why);
        } else {
            fail(fetch, why);
        }
    }

    /** Whether the pause after a denial still lasts. The partition is pumped again at its end. */
    private boolean mustWait(PartitionFetch fetch) {
        long nowMs = loop.clock().monotonicMs();
        pumpAt(fetch.notBeforeMs(), nowMs);
        return fetch.notBeforeMs() > nowMs;
    }

    private boolean isGone(PartitionFetch fetch) {
        ClusterView view = metadata.view();
        String name = fetch.partition().topic();
        return fetch.state() != PartitionFetch.State.STOPPED
                && view.topic(fetch.id().topicId()) == null
                && (view.topic(name) != null || view.saidUnknown(name));
    }

    /** The metadata is behind the group, or the group behind the metadata. */
    private void waitForTopic(PartitionFetch fetch) {
        if (fetch.state() == PartitionFetch.State.SUBSCRIBED) {
            fetch.unsubscribed(0, loop.clock().monotonicMs());
        }
    }

    private void resolve(PartitionFetch fetch) {
        if (fetch.isIdentified()) {
            return; // until it is said where to begin
        }
        String name = fetch.partition().topic();
        TopicView known = topics.contains(name) ? metadata.view().topic(name) : null;
        if (known != null) {
            resolved(fetch, known);
        } else if (!mustWait(fetch)) {
            askFor(name);
        }
    }

    private void askFor(String topic) {
        if (topics.add(topic)) {
            metadata.topic(topic, FOREVER_MS)
                    .whenComplete((found, failed) -> loop.run(() -> resolved(topic, found, failed)));
        }
    }

    private void resolved(String name, TopicView topic, Throwable failed) {
        List<PartitionFetch> ofTopic = fetches.values().stream()
                .filter(fetch -> fetch.partition().topic().equals(name))
                .toList();
        if (failed != null && ofTopic.stream().noneMatch(PartitionFetch::isIdentified) && topics.remove(name)) {
            metadata.release(name);
        }
        for (PartitionFetch fetch : ofTopic) {
            if (fetch.state() == PartitionFetch.State.UNRESOLVED && !fetch.isIdentified()) {
                if (topic != null) {
                    resolved(fetch, topic);
                } else if (failed instanceof LograftException why) {
                    denyOrFail(fetch, why);
                }
            }
        }
    }

    private void resolved(PartitionFetch fetch, TopicView topic) {
        if (fetch.partition().partition() >= topic.partitions().size()) {
            fail(fetch, OffsetLookup.unknownPartition(fetch.partition(), topic));
            return;
        }
        if (fetch.offset() < 0 && fetch.spec() == null) {
            return;
        }
        fetch.resolved(
                new TopicIdPartition(topic.id(), fetch.partition().partition()),
                loop.clock().monotonicMs());
        pump(fetch);
    }

    private void lookUp(PartitionFetch fetch) {
        boolean toCome = fetch.isIdentified() && metadata.view().partition(fetch.id()) == null;
        if (!toCome && !mustWait(fetch)) {
            search.add(fetch);
        }
    }

    private void onFound(PartitionFetch fetch, FoundOffset found, Throwable failed) {
        if (closed || fetch.state() != PartitionFetch.State.SEEKING) {
            return;
        }
        if (failed != null) {
            boolean toCome = fetch.isIdentified() && metadata.view().partition(fetch.id()) == null;
            if (!toCome) {
                denyOrFail(fetch, failed instanceof LograftException why ? why : Failures.closed("consumer"));
            }
            return;
        }
        if (found.offset() < 0) {
            // No record is that young: what comes next is.
            fetch.reset(OffsetSpec.LATEST, loop.clock().monotonicMs());
        } else {
            fetch.found(found.offset(), loop.clock().monotonicMs());
            queue.add(Fetched.position(fetch.partition(), fetch.generation(), found.offset()));
        }
        pump(fetch);
    }

    private void subscribe(PartitionFetch fetch) {
        if (fetch.isPaused()) {
            return;
        }
        tickLater();
        long nowMs = loop.clock().monotonicMs();
        PartitionView partition = metadata.view().partition(fetch.id());
        if (partition == null || !partition.hasLeader()) {
            return;
        }
        if (fetch.notBeforeMs() > nowMs) {
            pumpAt(fetch.notBeforeMs(), nowMs);
            return;
        }
        int source = source(fetch, partition);
        FetchConnection connection = connection(source, nowMs);
        if (connection == null || fetch.state() != PartitionFetch.State.WAITING) {
            return;
        }
        fetch.replica().onSubscribed(source != partition.leader());
        Subscribe.Builder subscribe = Subscribe.newBuilder()
                .setTopicId(ByteString.copyFrom(fetch.id().topicId().toBytes()))
                .setPartition(fetch.id().partition())
                .setLeaderEpoch(partition.leaderEpoch())
                .setOffset(fetch.offset())
                .setLastEpoch(fetch.lastEpoch())
                .setClientRack(settings.rack())
                .setReadCommitted(settings.readCommitted());
        fetch.subscribed(connection, connection.subscribe(fetch, subscribe));
    }

    private int source(PartitionFetch fetch, PartitionView partition) {
        long nowMs = loop.clock().monotonicMs();
        int chosen = fetch.replica().choose(settings.rack(), metadata.view(), partition, nowMs);
        boolean dials = chosen != partition.leader() && !connections.containsKey(chosen);
        long pauseMs = dials ? pauses.waitMs(chosen, metadata.view(), nowMs) : 0;
        // In short steps, because a timer keeps a closed consumer reachable.
        pumpAt(
                Math.min(
                        nowMs + REPORT_MS,
                        Math.max(nowMs + pauseMs, fetch.replica().followerNotBeforeMs())),
                nowMs);
        return pauseMs > 0 ? partition.leader() : chosen;
    }

    private void moveIfSourceChanged(PartitionFetch fetch) {
        PartitionView partition = metadata.view().partition(fetch.id());
        if (partition != null
                && partition.hasLeader()
                && source(fetch, partition) != fetch.connection().broker()) {
            endSubscription(fetch);
            fetch.unsubscribed(0, loop.clock().monotonicMs());
            subscribe(fetch);
            closeIdle();
        }
    }

    private FetchConnection connection(int broker, long nowMs) {
        ClusterView view = metadata.view();
        Address address = view.address(broker);
        FetchConnection known = connections.get(broker);
        if (known != null && (address == null || known.address().equals(address))) {
            return known;
        }
        if (known != null) {
            known.abort(ErrorCode.UNREACHABLE, "broker " + broker + " moved to " + address);
        }
        long waitMs = address == null ? 0 : pauses.waitMs(broker, view, nowMs);
        if (address == null || waitMs > 0) {
            pumpAt(nowMs + waitMs, nowMs);
            return null;
        }
        long share = settings.bufferBytes() / Math.max(1, view.brokers().size());
        long creditBytes = Math.min(CREDIT_BYTES_MAX, Math.max(CREDIT_BYTES_MIN, share));
        FetchCredit credit = credits.computeIfAbsent(broker, unknown -> new FetchCredit());
        credit.limit(creditBytes);
        FetchConnection made = new FetchConnection(broker, address, credit, loop, streams);
        connections.put(broker, made);
        made.open(net);
        return made;
    }

    private void endSubscription(PartitionFetch fetch) {
        if (fetch.connection() != null) {
            fetch.connection().unsubscribe(fetch.subscriptionId());
        }
    }

    private void onData(FetchConnection connection, PartitionFetch fetch, FetchData data) {
        pauses.answered(connection.broker());
        if (Failures.code(data.getError()) != ErrorCode.NONE) {
            connection.ended(data.getSubscriptionId());
            release(connection, data.getBatches().size());
            onRefused(fetch, data);
            return;
        }
        fetch.setDenied(false);
        fetch.onReadable();
        fetch.replica().onData();
        ByteBuffer batches = Payloads.arrayOf(data.getBatches());
        long size = batches.remaining();
        if (!advance(fetch, batches)) {
            connection.abort(
                    ErrorCode.INVALID_BATCH,
                    "broker " + connection.broker() + " sent bytes for " + fetch.partition()
                            + " that are not whole batches in order");
            connection.credit().release(size);
            return;
        }
        long end = data.hasLastStableOffset() ? data.getLastStableOffset() : data.getHighWatermark();
        counters.fetched(size);
        held.addAndGet(size);
        queue.add(Fetched.batches(fetch.partition(), fetch.generation(), batches, end, () -> {
            held.addAndGet(-size);
            release(connection, size);
        }));
    }

    /** These bytes are held no more; whatever connection to the broker there is by now gets the credit. Any thread. */
    private void release(FetchConnection from, long bytes) {
        if (from.credit().release(bytes)) {
            loop.execute(() -> {
                FetchConnection present = connections.get(from.broker());
                if (present != null) {
                    present.onCredit();
                }
            });
        }
    }

    /** Moves the position past the batches; false, and it stays where it is, if they are not whole ones, in order. */
    private boolean advance(PartitionFetch fetch, ByteBuffer batches) {
        long offset = fetch.offset();
        int epoch = PartitionFetch.NO_EPOCH;
        for (int at = batches.position(); at < batches.limit(); at = batch.endPosition()) {
            if (!RecordBatch.isComplete(batches, at)) {
                return false;
            }
            batch.wrap(batches, at);
            if (batch.lastOffsetDelta() < 0 || batch.baseOffset() < 0) {
                return false;
            }
            if (batch.nextOffset() > offset) {
                offset = batch.nextOffset();
                epoch = batch.leaderEpoch();
            }
        }
        if (offset > fetch.offset()) {
            fetch.advance(offset, epoch);
        }
        return true;
    }

    private void onRefused(PartitionFetch fetch, FetchData data) {
        long nowMs = loop.clock().monotonicMs();
        ErrorCode code = Failures.code(data.getError());
        if (code == ErrorCode.OFFSET_OUT_OF_RANGE || code == ErrorCode.DIVERGED) {
            onPositionGone(fetch, data, code, nowMs);
            return;
        }
        if (code == ErrorCode.NOT_ALLOWED) {
            deny(fetch, Failures.of(data.getError()));
            return;
        }
        boolean notYetKnown = code == ErrorCode.UNKNOWN_TOPIC || code == ErrorCode.UNKNOWN_PARTITION;
        if (!code.retriable() && !notYetKnown) {
            fail(fetch, Failures.of(data.getError()));
            return;
        }
        if (code == ErrorCode.NOT_READY) {
            fetch.onUnreadable(nowMs, REPORT_MS)
                    .ifPresent(waitedMs -> waits.onWaiting(
                            fetch.partition(), waitedMs, data.getError().getMessage()));
        }
        fetch.replica().onFailed(nowMs, rng);
        // Before the hint is passed on: whoever hears of it, this consumer too, may subscribe anew at once.
        fetch.unsubscribed(settings.retryBackoff().delayMs(fetch.failures() + 1, rng), nowMs);
        PartitionView before = metadata.view().partition(fetch.id());
        if (data.hasLeader()) {
            metadata.onHint(fetch.id(), data.getLeader());
        }
        PartitionView after = metadata.view().partition(fetch.id());
        if (before != null && after != null && before.leader() != after.leader() && after.hasLeader()) {
            fetch.goOn(nowMs);
        } else if (code.refreshMetadata()) {
            metadata.hedge();
        }
        pump(fetch);
    }

    private void onPositionGone(PartitionFetch fetch, FetchData data, ErrorCode code, long nowMs) {
        long offset = fetch.offset();
        if (settings.reset().isNone()) {
            fail(fetch, PositionLostException.of(fetch.partition(), offset, data));
        } else if (code == ErrorCode.DIVERGED || offset < data.getLogStartOffset()) {
            long valid = code == ErrorCode.DIVERGED ? data.getDivergedEndOffset() : data.getLogStartOffset();
            fetch.found(valid, nowMs);
            queue.add(Fetched.position(fetch.partition(), fetch.generation(), valid));
            pump(fetch);
        } else {
            fetch.reset(settings.reset().position(loop.clock().wallMs()), nowMs);
            pump(fetch);
        }
    }

    private void fail(PartitionFetch fetch, LograftException why) {
        fetch.stop();
        queue.add(Fetched.failure(fetch.partition(), fetch.generation(), why));
    }

    private void onConnectionEnd(FetchConnection connection, Closed cause) {
        long nowMs = loop.clock().monotonicMs();
        if (connections.get(connection.broker()) == connection) {
            connections.remove(connection.broker());
        }
        if (closed) {
            return;
        }
        counters.streamBroke();
        pauses.failed(connection.broker(), cause, metadata.view(), nowMs);
        metadata.hedge();
        for (PartitionFetch fetch : connection.fetches()) {
            fetch.replica().onFailed(nowMs, rng);
            fetch.unsubscribed(0, nowMs);
        }
        pumpAll();
    }

    private void pumpAt(long atMs, long nowMs) {
        if (atMs <= nowMs || (plannedPumpMs > nowMs && plannedPumpMs <= atMs)) {
            return;
        }
        plannedPumpMs = atMs;
        loop.schedule(atMs - nowMs, this::pumpAll);
    }

    /** While a partition waits: tells of waits that are long, and asks whether the metadata is behind. */
    private void tickLater() {
        if (!ticking && !closed) {
            ticking = true;
            loop.schedule(TICK_MS, this::tick);
        }
    }

    private void tick() {
        ticking = false;
        long nowMs = loop.clock().monotonicMs();
        boolean waiting = false;
        for (PartitionFetch fetch : new ArrayList<>(fetches.values())) {
            String why = whyItWaits(fetch);
            waiting |= why != null;
            if (why != null && fetch.shouldReport(nowMs, REPORT_MS)) {
                waits.onWaiting(fetch.partition(), fetch.waitedMs(nowMs), why);
            }
        }
        if (waiting) {
            pumpAll();
            tickLater();
        }
    }

    /** Null if it is subscribed at a broker that is reached. */
    private String whyItWaits(PartitionFetch fetch) {
        if (fetch.state() == PartitionFetch.State.WAITING && !fetch.isPaused()) {
            PartitionView partition = metadata.view().partition(fetch.id());
            if (partition == null) {
                return "no leader";
            }
            return partition.hasLeader() ? pauses.unreachable(partition.leader()) : partition.whyNoLeader();
        }
        boolean connecting = fetch.state() == PartitionFetch.State.SUBSCRIBED
                && !fetch.connection().isConnected();
        if (connecting && fetch.replica().isAtFollower()) {
            return "the follower in its rack, broker " + fetch.connection().broker() + ", cannot be reached";
        }
        return connecting ? pauses.unreachable(fetch.connection().broker()) : null;
    }

    private void closeIdle() {
        for (FetchConnection connection : List.copyOf(connections.values())) {
            if (connection.isIdle()) {
                connections.remove(connection.broker());
                connection.close();
            }
        }
    }

    private void releaseTopics() {
        Set<String> used = new LinkedHashSet<>();
        fetches.keySet().forEach(partition -> used.add(partition.topic()));
        for (String topic : List.copyOf(topics)) {
            if (!used.contains(topic)) {
                topics.remove(topic);
                metadata.release(topic);
            }
        }
    }

    private void watch() {
        boolean needed = !fetches.isEmpty();
        if (needed != watching) {
            watching = needed;
            if (needed) {
                metadata.beginWatching();
            } else {
                metadata.endWatching();
            }
        }
    }

    private final class Streams implements FetchConnection.Owner {
        @Override
        public void onData(FetchConnection connection, PartitionFetch fetch, FetchData data) {
            ConsumerCore.this.onData(connection, fetch, data);
        }

        @Override
        public void onEnd(FetchConnection connection, Closed cause) {
            onConnectionEnd(connection, cause);
        }

        @Override
        public void release(FetchConnection connection, long bytes) {
            ConsumerCore.this.release(connection, bytes);
        }
    }
}
