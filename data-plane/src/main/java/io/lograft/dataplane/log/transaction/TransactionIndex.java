package io.lograft.dataplane.log.transaction;

import io.lograft.dataplane.log.disk.CorruptFileException;
import io.lograft.proto.batch.EmptyBatch;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of one log. Recent aborts are held here, and older ones in {@linkplain AbortedPage files}. Saved in the producer
 * snapshot, and so rebuilt with it after a truncation or restart. Owned by the partition's loop.
 */
public final class TransactionIndex {
    /** Recent aborts move to a file when there are this many. */
    public static final int PAGE_ENTRIES = 4_096;

    private static final int UNREPLICATED_MAX = 256;

    /** A transaction without a marker. */
    public record Open(long producerId, long firstOffset, long startedMs) {}

    /** Holds the last stable offset at {@code firstOffset} until the high watermark has passed the marker. */
    private record Unreplicated(long firstOffset, long markerOffset) {}

    /** In order of first offset. */
    private final Map<Long, Open> open = new LinkedHashMap<>();
    /** Ascending in both offsets. */
    private final ArrayDeque<Unreplicated> unreplicated = new ArrayDeque<>(0);

    private final List<AbortedPage> pages = new ArrayList<>();
    private List<AbortedTransaction> recent = new ArrayList<>();
    private int lastAbortEpoch;

    /** Takes the log's next batch. */
    public void update(RecordBatch batch, long nowMs) {
        if (batch.hasTransactionalRecords()) {
            open.computeIfAbsent(batch.producerId(), id -> new Open(id, batch.baseOffset(), nowMs));
        } else if (TransactionMarker.is(batch)) {
            end(batch.producerId(), batch, TransactionMarker.isCommit(batch));
        } else if (EmptyBatch.endsTransactions(batch)) {
            List.copyOf(open.keySet()).forEach(id -> end(id, batch, false));
        }
    }

    private void end(long producerId, RecordBatch marker, boolean commit) {
        Open ended = open.remove(producerId);
        if (ended == null) {
            return;
        }
        if (!commit) {
            recent.add(new AbortedTransaction(producerId, ended.firstOffset(), marker.lastOffset()));
            lastAbortEpoch = marker.leaderEpoch();
        }
        while (!unreplicated.isEmpty() && unreplicated.getLast().firstOffset() >= ended.firstOffset()) {
            unreplicated.removeLast();
        }
        // Merging with the newest entry only holds the offset back for longer.
        long firstOffset = unreplicated.size() < UNREPLICATED_MAX
                ? ended.firstOffset()
                : unreplicated.removeLast().firstOffset();
        unreplicated.addLast(new Unreplicated(firstOffset, marker.lastOffset()));
    }

    public void onHighWatermark(long highWatermark) {
        while (!unreplicated.isEmpty() && unreplicated.getFirst().markerOffset() < highWatermark) {
            unreplicated.removeFirst();
        }
    }

    /** Every transaction with a record below this offset has its marker below the high watermark. */
    public long lastStableOffset(long highWatermark) {
        onHighWatermark(highWatermark);
        long stable = open.isEmpty()
                ? highWatermark
                : Math.min(highWatermark, open.values().iterator().next().firstOffset());
        return unreplicated.isEmpty()
                ? stable
                : Math.min(stable, unreplicated.getFirst().firstOffset());
    }

    /** By producer id, oldest first. */
    public Map<Long, Open> open() {
        return Collections.unmodifiableMap(open);
    }

    /** The aborts that are in no page. */
    public List<AbortedTransaction> recent() {
        return Collections.unmodifiableList(recent);
    }

    /** The pages that may have a transaction with records in this range, in order. */
    public List<AbortedPage> pages(long startOffset, long endOffset) {
        int first = pages.size();
        while (first > 0 && pages.get(first - 1).lastMarker() >= startOffset) {
            first--;
        }
        return first == pages.size()
                ? List.of()
                : pages.subList(first, pages.size()).stream()
                        .filter(page -> page.firstOffset() < endOffset)
                        .toList();
    }

    /** A new page, which the caller must write. */
    public record Sealed(AbortedPage page, List<AbortedTransaction> entries) {}

    /** Moves the recent aborts to a page; null if there are fewer than {@code entriesMin}, which is at least 1. */
    public @Nullable Sealed seal(int entriesMin) {
        if (recent.size() < entriesMin) {
            return null;
        }
        List<AbortedTransaction> entries = recent;
        recent = new ArrayList<>();
        AbortedPage page = new AbortedPage(
                entries.stream()
                        .mapToLong(AbortedTransaction::firstOffset)
                        .min()
                        .orElseThrow(),
                entries.get(0).markerOffset(),
                entries.get(entries.size() - 1).markerOffset(),
                lastAbortEpoch,
                entries.size());
        pages.add(page);
        return new Sealed(page, entries);
    }

    /** No aborted record is left below this offset. Returns whether pages were dropped. */
    public boolean dropBelow(long offset) {
        recent.removeIf(entry -> entry.markerOffset() < offset);
        return pages.removeIf(page -> page.lastMarker() < offset);
    }

    public boolean isEmpty() {
        return open.isEmpty() && unreplicated.isEmpty() && recent.isEmpty() && pages.isEmpty();
    }

    public int encodedBytes() {
        return 5 * Integer.BYTES
                + (3 * open.size() + 2 * unreplicated.size()) * Long.BYTES
                + recent.size() * AbortedTransaction.BYTES
                + pages.size() * AbortedPage.BYTES;
    }

    public void write(ByteBuffer target) {
        target.putInt(open.size());
        open.values()
                .forEach(one -> target.putLong(one.producerId())
                        .putLong(one.firstOffset())
                        .putLong(one.startedMs()));
        target.putInt(unreplicated.size());
        unreplicated.forEach(one -> target.putLong(one.firstOffset()).putLong(one.markerOffset()));
        target.putInt(recent.size());
        recent.forEach(entry -> entry.write(target));
        target.putInt(pages.size());
        pages.forEach(page -> page.write(target));
        target.putInt(lastAbortEpoch);
    }

    /** Fills an empty index from what {@link #write} wrote. */
    public void read(ByteBuffer source, Path file) throws IOException {
        try {
            for (int left = source.getInt(); left > 0; left--) {
                Open one = new Open(source.getLong(), source.getLong(), source.getLong());
                open.put(one.producerId(), one);
            }
            for (int left = source.getInt(); left > 0; left--) {
                unreplicated.add(new Unreplicated(source.getLong(), source.getLong()));
            }
            for (int left = source.getInt(); left > 0; left--) {
                recent.add(AbortedTransaction.read(source));
            }
            for (int left = source.getInt(); left > 0; left--) {
                pages.add(AbortedPage.read(source));
            }
            lastAbortEpoch = source.getInt();
        } catch (BufferUnderflowException truncated) {
            throw new CorruptFileException(file, source.position(), "it ends within the transaction index");
        }
    }
}
