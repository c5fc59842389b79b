package io.lograft.torture.sim;

import com.google.protobuf.ByteString;
import io.lograft.proto.batch.EmptyBatch;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.batch.TransactionMarker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Everything that one partition has committed, also what compaction and retention have removed since. */
@NullMarked
final class LogLedger {
    /** A record. A plain one has the producer ID -1. */
    record Entry(long offset, long timestampMs, ByteString key, ByteString value, long producerId) {
        boolean hasContentOf(Entry other) {
            return timestampMs == other.timestampMs && key.equals(other.key) && value.equals(other.value);
        }
    }

    private final NavigableMap<Long, Entry> records = new TreeMap<>();
    private final List<Entry> open = new ArrayList<>();

    /** For each record that read_committed returns, the offset that made it so. */
    private final NavigableMap<Long, Long> visible = new TreeMap<>();

    /** For each record of an ended transaction, the offset of the end. */
    private final Map<Long, Long> endedAt = new HashMap<>();

    private long start;
    private long end;
    private int sinceEpoch;

    static List<Entry> entries(RecordBatch batch) {
        List<Entry> entries = new ArrayList<>();
        RecordCursor cursor = new RecordCursor().reset(batch);
        while (!batch.isControl() && cursor.next()) {
            entries.add(new Entry(
                    cursor.offset(),
                    cursor.timestamp(),
                    ByteString.copyFrom(cursor.key()),
                    ByteString.copyFrom(cursor.value()),
                    batch.isTransactional() ? batch.producerId() : -1));
        }
        return entries;
    }

    long start() {
        return start;
    }

    long end() {
        return end;
    }

    /** The first offset of an open transaction, or the end. */
    long stableEnd() {
        return open.isEmpty() ? end : open.get(0).offset();
    }

    int sinceEpoch() {
        return sinceEpoch;
    }

    boolean hasOpenTransactions() {
        return !open.isEmpty();
    }

    boolean hasOpenTransaction(long producerId) {
        return open.stream().anyMatch(entry -> entry.producerId() == producerId);
    }

    Optional<Entry> at(long offset) {
        return Optional.ofNullable(records.get(offset));
    }

    Collection<Entry> between(long from, long to) {
        return records.subMap(from, to).values();
    }

    boolean isVisible(Entry entry) {
        return visible.containsKey(entry.offset());
    }

    /** Whether compaction may remove the record. */
    boolean isObsolete(Entry entry) {
        return (!isVisible(entry) && !open.contains(entry))
                || visible.tailMap(entry.offset(), false).keySet().stream()
                        .flatMap(later -> at(later).stream())
                        .anyMatch(later -> later.key().equals(entry.key()));
    }

    void advanceStart(long offset) {
        start = Math.max(start, offset);
    }

    /** Returns the records that the batch makes visible. */
    List<Entry> add(RecordBatch batch) {
        end = batch.nextOffset();
        List<Entry> shown = new ArrayList<>();
        for (Entry entry : entries(batch)) {
            records.put(entry.offset(), entry);
            (batch.isTransactional() ? open : shown).add(entry);
        }
        List<Entry> ended = open.stream()
                .filter(entry -> EmptyBatch.endsTransactions(batch)
                        || (batch.isControl() && entry.producerId() == batch.producerId()))
                .toList();
        open.removeAll(ended);
        ended.forEach(entry -> endedAt.put(entry.offset(), batch.baseOffset()));
        if (batch.isControl() && TransactionMarker.isCommit(batch)) {
            shown.addAll(ended);
        }
        shown.forEach(entry -> visible.put(entry.offset(), batch.baseOffset()));
        return shown;
    }

    /** These records were lost, and their offsets may be used again. Earlier ones keep their outcome. */
    void forgetFrom(long offset) {
        records.tailMap(offset).clear();
    }

    /** A link has adopted the partition in this leader epoch. Transactions whose end is dropped are open again. */
    void truncate(long commonEnd, int epoch) {
        sinceEpoch = epoch;
        end = Math.min(end, commonEnd);
        visible.values().removeIf(offset -> offset >= end);
        records.values().stream()
                .filter(entry -> endedAt.getOrDefault(entry.offset(), -1L) >= end)
                .forEach(open::add);
        endedAt.values().removeIf(offset -> offset >= end);
        open.removeIf(entry -> entry.offset() >= end);
        records.tailMap(end).clear();
    }
}
