package io.lograft.features.queues.delivery;

import io.lograft.base.LograftException;
import io.lograft.base.ReadBuffers;
import io.lograft.base.Timer;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.partition.PartitionReader;
import io.lograft.dataplane.api.FetchSubscription;
import io.lograft.features.queues.window.Window;
import io.lograft.proto.batch.DeliveryDelay;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordDecompressor;
import io.lograft.proto.batch.RecordPart;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Fills a window from the log, with each record's key hash and delay. Holds no record beyond its call. Owned by the partition's loop. */
final class WindowScan implements PartitionReader.Receiver {
    private static final int BYTES_MIN = 16 << 10;
    private static final int BYTES_MAX = 1 << 20;
    private static final long RETRY_MS = 100;

    /** How long a batch waits for room for all of its records. The whole batch would be scanned and fetched for each of its parts. */
    private static final long SPLIT_AFTER_MS = 50;

    /** Longer keys that share this prefix and their length are taken for one key. */
    private static final int KEY_BYTES_MAX = 256;

    private static final long FNV_PRIME = 0x100000001B3L;

    private final QueueLeadership led;
    private final Window window;
    private final Runnable onScanned;
    private final MemoryPool.Reservation memory;
    private final RecordPart key = new RecordPart(KEY_BYTES_MAX, DeliveryDelay.HEADER);
    private @Nullable FetchSubscription source;
    private @Nullable PartitionReader reader;
    private boolean readCommitted;
    private long recordBytes = 256;

    /** The last batch that waited for room, and the room that it still waits for. */
    private long postponedOffset = -1;

    private int awaitedSpace;
    private Timer splitTimer = () -> {};

    private boolean full;

    WindowScan(QueueLeadership led, Window window, Runnable onScanned) {
        this.led = led;
        this.window = window;
        this.onScanned = onScanned;
        this.memory = led.node().memory().responses().newReservation();
    }

    /** Reads on if there is room. A few free places wait for more while the workers have records, since a batch is decompressed as a whole. */
    void proceed() {
        if (source != null && readCommitted != window.settings().readCommitted()) {
            // A parked read has the old bound. One in progress is dropped.
            cancelRead();
        }
        int capacity = led.node().capacity(window);
        if (source == null && window.space(capacity) >= awaitedSpace && hasSpace(window, capacity)) {
            awaitedSpace = 0;
            splitTimer.cancel();
            readCommitted = window.settings().readCommitted();
            source = led.subscribe(window.scanOffset(), readCommitted);
            read();
        }
    }

    static boolean hasSpace(Window window, int capacity) {
        int space = window.space(capacity);
        return space > 0 && (space >= capacity / 4 || window.hasUnread() || !window.hasDeliverable());
    }

    private void read() {
        long wanted = recordBytes * window.space(led.node().capacity(window));
        reader = new PartitionReader(
                Objects.requireNonNull(source),
                led.loop()::run,
                PartitionReader.Memory.of(memory),
                ReadBuffers.NONE.newLoan(),
                this);
        reader.start((int) Math.max(BYTES_MIN, Math.min(BYTES_MAX, wanted)));
    }

    void close() {
        splitTimer.cancel();
        cancelRead();
    }

    private void cancelRead() {
        if (reader != null) {
            reader.cancel();
        }
        source = null;
    }

    @Override
    public boolean readsAgain(long nextOffset) {
        return true;
    }

    @Override
    public boolean watchesParking() {
        return true;
    }

    @Override
    public void onParked(PartitionReader.Bounds bounds) {
        window.dropBelow(bounds.logStartOffset());
    }

    @Override
    public void onNoMemory(int neededBytes, PartitionReader.Bounds bounds) {
        window.dropBelow(bounds.logStartOffset());
        FetchSubscription asking = source;
        Runnable again = () -> led.schedule(0, () -> {
            if (Objects.equals(source, asking)) {
                read();
            }
        });
        if (memory.reserve(neededBytes, again)) {
            again.run();
        }
    }

    @Override
    public void onBatches(List<ByteBuffer> batches, long nextOffset, PartitionReader.Bounds bounds) {
        window.dropBelow(bounds.logStartOffset());
        int capacity = led.node().capacity(window);
        RecordBatch batch = new RecordBatch();
        full = false;
        for (ByteBuffer buffer : batches) {
            for (int at = buffer.position(); at < buffer.limit() && !full; at = batch.endPosition()) {
                scan(batch.wrap(buffer, at), capacity);
            }
        }
        memory.release();
        source = null;
        onScanned.run();
    }

    /** Returns whether the batch is left for later. Each waits at most once. */
    private boolean postpone(RecordBatch batch, int capacity) {
        if (batch.baseOffset() != window.scanOffset()
                || batch.baseOffset() == postponedOffset
                || !window.willHaveSpaceFor(batch.recordCount(), capacity)) {
            return false;
        }
        postponedOffset = batch.baseOffset();
        awaitedSpace = batch.recordCount();
        splitTimer = led.schedule(SPLIT_AFTER_MS, () -> {
            awaitedSpace = 0;
            onScanned.run();
        });
        return true;
    }

    private void scan(RecordBatch batch, int capacity) {
        if (postpone(batch, capacity)) {
            full = true;
            return;
        }
        window.beginBatch(
                batch.baseOffset(), batch.nextOffset(), batch.sizeInBytes(), readCommitted && batch.recordCount() == 0);
        if (!batch.isControl() && batch.recordCount() > 0 && batch.nextOffset() > window.scanOffset()) {
            recordBytes = 1L + batch.sizeInBytes() / batch.recordCount();
            try {
                led.here
                        .scanner()
                        .scan(
                                batch,
                                RecordDecompressor.DEFAULT_LIMIT_BYTES,
                                key,
                                null,
                                (offset, timestampMs, hasKey) ->
                                        add(offset, hasKey ? keyHash() : 0, notBeforeMs(timestampMs), capacity));
            } catch (LograftException unreadable) {
                // The workers may be able to read it.
                for (long offset = Math.max(batch.baseOffset(), window.scanOffset());
                        offset < batch.nextOffset() && !full;
                        offset++) {
                    add(offset, 0, 0, capacity);
                }
            }
        }
        if (!full) {
            window.skipTo(batch.nextOffset());
        }
        window.setTimestamp(batch.baseOffset(), batch.nextOffset(), batch.maxTimestamp());
        window.endBatch(batch.leaderEpoch());
    }

    private boolean add(long offset, long keyHash, long notBeforeMs, int capacity) {
        full = !window.add(offset, keyHash, notBeforeMs, capacity);
        return !full;
    }

    /** FNV-1a with 64 bits, so that a record hardly ever waits for one of a million parked keys by chance. Pages store it, so it must not change. */
    private long keyHash() {
        ByteBuffer bytes = key.bytes();
        long hash = (0xCBF29CE484222325L ^ key.length()) * FNV_PRIME;
        for (int at = bytes.position(); at < bytes.limit(); at++) {
            hash = (hash ^ (bytes.get(at) & 0xFF)) * FNV_PRIME;
        }
        return hash == 0 ? 1 : hash;
    }

    private long notBeforeMs(long timestampMs) {
        ByteBuffer header = key.header();
        long delayMs = header == null ? 0 : DeliveryDelay.parse(header);
        // A timestamp in the future must not lengthen the delay beyond the retention.
        return delayMs <= 0 ? 0 : Math.min(timestampMs, led.nowMs()) + delayMs;
    }

    @Override
    public void onEnd(FetchSubscription.End end) {
        FetchSubscription ended = source;
        boolean deleted = end.logStartOffset() > window.scanOffset();
        window.dropBelow(end.logStartOffset());
        led.schedule(deleted ? 0 : RETRY_MS, () -> {
            if (Objects.equals(source, ended)) {
                source = null;
                onScanned.run();
            }
        });
    }
}
