package io.lograft.features.links.copy;

import io.lograft.dataplane.api.MirrorLogs;
import io.lograft.dataplane.api.Mirroring;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.EmptyBatch;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.batch.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The end of a copy: turns the source's next batches into those that continue the local log. */
final class CopyTail {
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int GAP_MAX = Integer.MAX_VALUE - 1;

    /** Batches for one append. */
    record Chunk(ByteBuffer batches, long end) {}

    /** A transaction without a marker, under its local producer ID. */
    record Open(long producerId, short epoch, long firstOffset) {}

    private final int leaderEpoch;
    private final Map<Long, Open> open = new LinkedHashMap<>();
    private final List<ByteBuffer> pending = new ArrayList<>();
    private final List<Chunk> chunks = new ArrayList<>();
    private int pendingBytes;
    private long end;

    CopyTail(MirrorLogs.Position position, int leaderEpoch) {
        this.leaderEpoch = leaderEpoch;
        this.end = position.end();
        position.open()
                .forEach(one -> open.put(
                        one.getProducerId(),
                        new Open(
                                one.getProducerId(), (short) one.getProducerEpoch(), one.getTransactionStartOffset())));
    }

    long end() {
        return end;
    }

    /** By local producer ID, oldest first. */
    Map<Long, Open> open() {
        return new LinkedHashMap<>(open);
    }

    /** After an adoption, a transaction that began here returns with the bit, and must continue under its own ID. */
    long localId(long sourceId) {
        long plain = sourceId & ~Mirroring.PRODUCER_BIT;
        return sourceId != plain && open.containsKey(plain) ? plain : sourceId | Mirroring.PRODUCER_BIT;
    }

    /**
     * Continues the log. Changes the batches in place.
     *
     * @param sourceStart the source's log start offset
     * @param doomed the open transactions that have no record left at the source, and may have lost their marker
     */
    List<Chunk> add(List<RecordBatch> batches, long sourceStart, Set<Long> doomed) {
        for (RecordBatch batch : batches) {
            if (batch.nextOffset() <= end) {
                continue;
            }
            if (batch.recordCount() == 0) {
                skipTo(batch.nextOffset(), sourceStart > end || EmptyBatch.endsTransactions(batch), doomed);
            } else if (batch.baseOffset() < end) {
                throw Stop.diverged(
                        "the copy ends at offset " + end + ", inside the source's batch from " + batch.baseOffset());
            } else {
                skipTo(batch.baseOffset(), sourceStart > end, doomed);
                copy(batch, doomed);
            }
        }
        return take();
    }

    /** Continues the log up to the start of a source that has deleted all its records. */
    List<Chunk> skipTo(long sourceStart) {
        skipTo(sourceStart, true, new HashSet<>());
        return take();
    }

    private void copy(RecordBatch batch, Set<Long> doomed) {
        long producerId = batch.hasProducerId() ? localId(batch.producerId()) : BatchLayout.NO_PRODUCER_ID;
        if (batch.isControl()) {
            RecordCursor record = new RecordCursor().reset(batch);
            int type = record.next() && record.keyLength() >= Integer.BYTES
                    ? ByteBuffer.wrap(record.key()).getShort(Short.BYTES)
                    : -1;
            if (batch.hasProducerId() && (type == 0 || type == 1)) {
                addMarker(producerId, batch.producerEpoch(), type == 1, batch.maxTimestamp());
                doomed.remove(producerId);
            }
            skipTo(batch.nextOffset(), false, doomed);
            return;
        }
        if (batch.hasProducerId()) {
            batch.setProducer(producerId, batch.producerEpoch(), batch.baseSequence());
        }
        if (batch.isTransactional()) {
            open.putIfAbsent(producerId, new Open(producerId, batch.producerEpoch(), end));
            doomed.remove(producerId);
        }
        add(batch.buffer().slice(batch.position(), batch.sizeInBytes()));
    }

    private void addMarker(long producerId, short epoch, boolean commit, long timestampMs) {
        open.remove(producerId);
        add(TransactionMarker.of(producerId, epoch, commit, TransactionMarker.NO_NUMBER, timestampMs));
    }

    private void skipTo(long offset, boolean abortsAll, Set<Long> doomed) {
        boolean ends = abortsAll || (!open.isEmpty() && doomed.containsAll(open.keySet()));
        for (Open one : end >= offset || ends || doomed.isEmpty() ? List.<Open>of() : List.copyOf(open.values())) {
            if (end < offset && doomed.remove(one.producerId())) {
                addMarker(one.producerId(), one.epoch(), false, -1);
            }
        }
        if (ends && end < offset) {
            open.clear();
            doomed.clear();
        }
        while (end < offset) {
            add(EmptyBatch.of(end, Math.min(offset, end + GAP_MAX), leaderEpoch, ends));
        }
    }

    private void add(ByteBuffer batch) {
        if (pendingBytes + batch.remaining() > CHUNK_BYTES) {
            seal();
        }
        RecordBatch view = RecordBatch.of(batch);
        view.stamp(end, leaderEpoch);
        end = view.nextOffset();
        pending.add(batch);
        pendingBytes += batch.remaining();
    }

    /** The log keeps the buffer, which therefore must not be a view of a whole response. */
    private void seal() {
        if (pendingBytes > 0) {
            ByteBuffer joined = ByteBuffer.allocate(pendingBytes);
            pending.forEach(joined::put);
            chunks.add(new Chunk(joined.flip(), end));
            pending.clear();
            pendingBytes = 0;
        }
    }

    private List<Chunk> take() {
        seal();
        List<Chunk> taken = List.copyOf(chunks);
        chunks.clear();
        return taken;
    }
}
