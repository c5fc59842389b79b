package io.lograft.client.core;

import io.lograft.base.Clock;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.Murmur2;
import io.lograft.base.Rng;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.proto.batch.RecordHeader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Where records wait for the loop: application threads append, the loop takes batches. The one place of the producer
 * that several threads share, under one lock that is held for one record's copy at most. The loop is woken once for all
 * that was appended since it last looked.
 */
public final class Accumulator {
    /** What a record takes beside its bytes: its place in the batch, its callback. */
    private static final int RECORD_OVERHEAD_BYTES = 64;

    private static final PartitionQueue[] NO_QUEUES = {};

    /** No room for so long: nothing on its way will make any soon, so what is being filled is sent as well. */
    private static final long FILLING_PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final ProducerSettings settings;
    private final BatchCompressors compressors;

    /** How many closed batches of a partition are made ready ahead of their turn. Later ones wait in its backlog. */
    private final int readyAhead;

    private final Clock clock;
    private final Runnable wake;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition spaceFreed = lock.newCondition();
    private final Map<TopicIdPartition, PartitionQueue> queues = new HashMap<>();
    private final StickyPartitions sticky;
    private final Set<ProducerBatch> incomplete = new LinkedHashSet<>();
    private List<PartitionQueue> signalled = new ArrayList<>();

    /**
     * The topic that the latest record went to, and from the second record in a row its queues so far: most records go where
     * the one before went.
     */
    private TopicId latestTopic;

    private PartitionQueue[] latestQueues = NO_QUEUES;
    private long usedBytes;
    private int waitingForSpace;
    private LograftException closed;
    private Supplier<LograftException> rejection;

    /**
     * @param compressors null to send batches as they are
     * @param clock tells when a batch was begun
     * @param wake run, on whatever thread, when the loop has something to take; must only hand over to the loop
     */
    Accumulator(ProducerSettings settings, BatchCompressors compressors, Clock clock, Rng rng, Runnable wake) {
        this.settings = settings;
        this.compressors = compressors;
        // The batch that is being taken counts, so it takes two for one to be compressed during the round trip.
        int neededAhead = compressors == null ? 1 : Math.max(2, settings.maxInFlight());
        this.readyAhead = settings.merges() ? neededAhead : Integer.MAX_VALUE;
        this.clock = clock;
        this.sticky = new StickyPartitions(settings.batchBytes(), rng);
        this.wake = wake;
    }

    /**
     * Appends a record; false if there is no room for it now. From any thread.
     *
     * @param partition -1 to choose one: by the key's hash, without a key the one whose turn it is
     * @throws LograftException if the record can never be taken
     */
    public boolean tryAppend(
            TopicView topic,
            int partition,
            long timestampMs,
            byte[] key,
            byte[] value,
            List<RecordHeader> headers,
            RecordCallback callback) {
        long chargeBytes = charge(key, value, headers);
        boolean wakeLoop;
        lock.lock();
        try {
            if (closed != null) {
                throw closed;
            }
            if (rejection != null) {
                throw rejection.get();
            }
            if (usedBytes + chargeBytes > settings.bufferBytes()) {
                return false;
            }
            boolean idle = signalled.isEmpty();
            boolean keyless = partition < 0 && key == null;
            PartitionQueue queue = queue(topic, partition >= 0 ? partition : choose(topic, key));
            if (!fill(queue, timestampMs, key, value, headers, callback, chargeBytes)) {
                queue = keyless ? find(topic, sticky.atBatchEnd(topic)) : queue;
                queue.topicBytesMax = batchBytesMax(topic);
                begin(queue, timestampMs, key, value, headers, callback, chargeBytes);
            }
            if (keyless) {
                sticky.count(topic, queue.id().partition(), chargeBytes);
            }
            wakeLoop = idle && !signalled.isEmpty();
            usedBytes += chargeBytes;
        } finally {
            lock.unlock();
        }
        if (wakeLoop) {
            wake.run();
        }
        return true;
    }

    /** Bytes that a record takes of the buffer. */
    public static long charge(byte[] key, byte[] value, List<RecordHeader> headers) {
        long bytes = RECORD_OVERHEAD_BYTES + (key == null ? 0 : key.length) + (value == null ? 0L : value.length);
        for (int i = 0; i < headers.size(); i++) {
            byte[] content = headers.get(i).value();
            bytes +=
                    RECORD_OVERHEAD_BYTES + 3L * headers.get(i).key().length() + (content == null ? 0 : content.length);
        }
        return bytes;
    }

    /**
     * Waits until this many bytes fit, at most this long; somebody else may take them before the caller does. Blocks:
     * for application threads only. What is being filled goes on being filled while answers to other batches make room:
     * sent half full at every wait, batches would cost the brokers twice as much as they need to.
     */
    public void awaitSpace(long bytes, long timeoutNs) throws InterruptedException {
        long leftNs = timeoutNs;
        lock.lock();
        try {
            waitingForSpace++;
            boolean sendAll = nothingIsOnItsWay();
            while (closed == null && leftNs > 0 && usedBytes + bytes > settings.bufferBytes()) {
                if (sendAll) {
                    signalAllOpen();
                    wake.run();
                }
                long pauseNs = Math.min(leftNs, FILLING_PATIENCE_NS);
                long restNs = spaceFreed.awaitNanos(pauseNs);
                sendAll = restNs <= 0 || nothingIsOnItsWay();
                leftNs -= pauseNs - restNs;
            }
            waitingForSpace--;
        } finally {
            lock.unlock();
        }
    }

    /** Bytes taken by records that are not yet acknowledged or failed. From any thread. */
    public long usedBytes() {
        lock.lock();
        try {
            return usedBytes;
        } finally {
            lock.unlock();
        }
    }

    /** Sends what is being filled at once; completes when all that was appended before is acknowledged or failed. */
    public CompletableFuture<Void> flush() {
        List<CompletableFuture<Void>> waits = new ArrayList<>();
        lock.lock();
        try {
            signalAllOpen();
            incomplete.forEach(batch -> waits.add(batch.done()));
        } finally {
            lock.unlock();
        }
        wake.run();
        return CompletableFuture.allOf(waits.toArray(new CompletableFuture<?>[0]));
    }

    /** Ends the topic's open batches, so that later records do not join them. From any thread. */
    public void endBatches(TopicView topic) {
        lock.lock();
        try {
            for (int partition = 0; partition < topic.partitions().size(); partition++) {
                PartitionQueue queue = queues.get(new TopicIdPartition(topic.id(), partition));
                if (queue != null && queue.open != null) {
                    close(queue);
                    signal(queue);
                }
            }
        } finally {
            lock.unlock();
        }
        wake.run();
    }

    /** Rejects records while no transaction is open; null accepts them again. */
    void rejectWith(Supplier<LograftException> error) {
        lock.lock();
        try {
            rejection = error;
        } finally {
            lock.unlock();
        }
    }

    /** Refuses further records. */
    void close(LograftException why) {
        lock.lock();
        try {
            closed = why;
            spaceFreed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    // For the loop.

    /** The partitions that have got a first record, or a full batch, since the last call. */
    List<PartitionQueue> takeSignalled() {
        lock.lock();
        try {
            List<PartitionQueue> taken = signalled;
            signalled = new ArrayList<>();
            taken.forEach(queue -> queue.signalled = false);
            return taken;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Takes the partition's next batch if it is full, or has waited long enough, and is compressed if it is to be; else
     * null. Batches are taken in the order in which they were begun, whichever is compressed first.
     *
     * @param keepFilling whether an open batch stays open beyond its linger time
     * @param mergedBytesMax batches of the backlog are merged up to this size
     */
    ProducerBatch poll(PartitionQueue queue, long nowMs, boolean keepFilling, int mergedBytesMax) {
        lock.lock();
        try {
            while (queue.closed.size() < readyAhead && !queue.backlog.isEmpty()) {
                makeReady(queue.pollBacklog(mergedBytesMax));
            }
            if (!keepFilling
                    && queue.closed.isEmpty()
                    && queue.open != null
                    && nowMs - queue.open.createdMs() >= settings.lingerMs()) {
                close(queue);
            }
            ProducerBatch next = queue.closed.peek();
            return next == null || !next.isReady() ? null : queue.closed.poll();
        } finally {
            lock.unlock();
        }
    }

    /** Bytes of the partition's next batch, before it is compressed; 0 if there is none. */
    int nextBytes(PartitionQueue queue, int mergedBytesMax) {
        lock.lock();
        try {
            return queue.nextBytes(mergedBytesMax);
        } finally {
            lock.unlock();
        }
    }

    /** Takes the partition's next batch, to fail it, if it was created before; else null. It may still be compressed. */
    ProducerBatch pollCreatedBefore(PartitionQueue queue, long ms) {
        lock.lock();
        try {
            ProducerBatch oldest = queue.oldest();
            if (oldest == null || oldest.createdMs() >= ms) {
                return null;
            }
            return queue.pollOldest();
        } finally {
            lock.unlock();
        }
    }

    boolean isEmpty(PartitionQueue queue) {
        lock.lock();
        try {
            return queue.oldest() == null;
        } finally {
            lock.unlock();
        }
    }

    /** The partition has gone with its topic. */
    void forget(PartitionQueue queue) {
        lock.lock();
        try {
            if (queue.oldest() == null) {
                queues.remove(queue.id());
                latestTopic = null;
                sticky.forget(queue.partition().topic());
            }
        } finally {
            lock.unlock();
        }
    }

    /** Splits a merged batch that was sent. This is rare, so its parts are compressed on the loop. */
    void split(ProducerBatch batch) {
        batch.split(compressors == null ? part -> {} : compressors::compressNow);
    }

    /** A batch is over: its callbacks were told. */
    void release(ProducerBatch batch) {
        batch.parts().forEach(this::releasePart);
    }

    private void releasePart(ProducerBatch batch) {
        CompletableFuture<Void> waiting;
        lock.lock();
        try {
            usedBytes -= batch.chargedBytes();
            incomplete.remove(batch);
            waiting = batch.end();
            if (waitingForSpace > 0) {
                spaceFreed.signalAll();
            }
        } finally {
            lock.unlock();
        }
        if (waiting != null) {
            waiting.complete(null);
        }
    }

    // Under the lock.

    private static int batchBytesMax(TopicView topic) {
        String configured = topic.configs().get("max.message.bytes");
        try {
            return configured == null ? Integer.MAX_VALUE : Integer.parseInt(configured);
        } catch (NumberFormatException notANumber) {
            return Integer.MAX_VALUE;
        }
    }

    private PartitionQueue queue(TopicView topic, int partition) {
        int partitions = topic.partitions().size();
        if (topic.id() != latestTopic) {
            latestTopic = topic.id();
            latestQueues = NO_QUEUES;
            return find(topic, partition);
        }
        if (latestQueues.length != partitions) {
            latestQueues = new PartitionQueue[partitions];
        }
        if (partition >= latestQueues.length) {
            return find(topic, partition);
        }
        PartitionQueue queue = latestQueues[partition];
        if (queue == null) {
            queue = find(topic, partition);
            latestQueues[partition] = queue;
        }
        return queue;
    }

    private PartitionQueue find(TopicView topic, int partition) {
        if (partition >= topic.partitions().size()) {
            throw new LograftException(
                    ErrorCode.UNKNOWN_PARTITION,
                    "topic '" + topic.name() + "' has no partition " + partition + ", its partitions are 0 to "
                            + (topic.partitions().size() - 1) + "; choose one of them");
        }
        TopicIdPartition id = new TopicIdPartition(topic.id(), partition);
        PartitionQueue queue = queues.get(id);
        if (queue == null) {
            queue = new PartitionQueue(id, new TopicPartition(topic.name(), partition));
            queues.put(id, queue);
        }
        return queue;
    }

    private int choose(TopicView topic, byte[] key) {
        return key == null
                ? sticky.current(topic)
                : Murmur2.partition(key, topic.partitions().size());
    }

    /** Adds to the batch that is being filled; if there is none, or it is full, it is closed, and false returned. */
    private boolean fill(
            PartitionQueue queue,
            long timestampMs,
            byte[] key,
            byte[] value,
            List<RecordHeader> headers,
            RecordCallback callback,
            long chargeBytes) {
        if (queue.open == null) {
            return false;
        }
        if (queue.open.tryAppend(timestampMs, key, value, headers, callback, chargeBytes)) {
            return true;
        }
        close(queue);
        signal(queue);
        return false;
    }

    /** Begins a batch. */
    private void begin(
            PartitionQueue queue,
            long timestampMs,
            byte[] key,
            byte[] value,
            List<RecordHeader> headers,
            RecordCallback callback,
            long chargeBytes) {
        if (fill(queue, timestampMs, key, value, headers, callback, chargeBytes)) {
            return;
        }
        int limitBytes = Math.min(settings.batchBytes(), queue.topicBytesMax);
        ProducerBatch batch = new ProducerBatch(
                queue, queue.nextOrder(), clock.monotonicMs(), queue.firstBytes(limitBytes), limitBytes);
        batch.tryAppend(timestampMs, key, value, headers, callback, chargeBytes);
        queue.open = batch;
        incomplete.add(batch);
        if (batch.sizeInBytes() >= limitBytes) {
            close(queue);
        }
        signal(queue);
    }

    /** No more records are added to the batch that is being filled. */
    private void close(PartitionQueue queue) {
        ProducerBatch batch = queue.closeOpen();
        if (queue.closed.size() < readyAhead && queue.backlog.isEmpty()) {
            makeReady(batch);
        } else {
            queue.backlog.add(batch);
        }
    }

    private void makeReady(ProducerBatch batch) {
        batch.queue().closed.add(batch);
        if (compressors == null) {
            batch.ready();
        } else {
            compressors.compress(batch, this::compressed);
        }
    }

    /** On a worker's thread. */
    private void compressed(ProducerBatch batch) {
        lock.lock();
        try {
            batch.ready();
            signal(batch.queue());
        } finally {
            lock.unlock();
        }
        wake.run();
    }

    private boolean nothingIsOnItsWay() {
        for (ProducerBatch batch : incomplete) {
            if (batch.queue().open != batch) {
                return false;
            }
        }
        return true;
    }

    private void signalAllOpen() {
        for (ProducerBatch batch : incomplete) {
            PartitionQueue queue = batch.queue();
            if (queue.open == batch) {
                close(queue);
                signal(queue);
            }
        }
    }

    private void signal(PartitionQueue queue) {
        if (!queue.signalled) {
            queue.signalled = true;
            signalled.add(queue);
        }
    }
}
