package io.lograft.dataplane.log.producer;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.ProducerStates;
import io.lograft.dataplane.log.transaction.TransactionIndex;
import io.lograft.proto.batch.EmptyBatch;
import io.lograft.proto.batch.MessageIds;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import io.lograft.proto.v1.ActiveProducer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The idempotent producers that wrote to one log. An open-addressed table by producer id, made when the first producer
 * comes. Only the partition's loop changes entries; {@link ProducerBudget} evicts them on a worker. A producer with an open
 * transaction is never dropped; its coordinator charges it to the transaction budget instead.
 */
@NullMarked
public final class ProducerTable implements ProducerStates {

    /** At this many, the half with the lowest rank is evicted. */
    static final int MAX_PRODUCERS = 100_000;

    /** Their snapshot fits a message between nodes. */
    private static final int TRANSFERRED_MAX = 20_000;

    private static final int INITIAL_SLOTS = 8;
    private static final ProducerEntry[] NO_SLOTS = {};

    private final EvictedProducers evicted = new EvictedProducers();
    private final TransactionIndex transactions = new TransactionIndex();
    private final IdSpans idSpans = new IdSpans();
    private final Lock evictionLock = new ReentrantLock();
    private AtomicLong counter = new AtomicLong();
    private ProducerEntry[] slots = NO_SLOTS;
    private int size;
    private int inTransaction;
    private boolean forgetful;
    private long newestMs;
    private long endOffset;
    private volatile boolean unwritable;

    /** Null if evicted state is not stored. */
    private @Nullable EvictedFiles files;

    /** Its log has gone on without this table, so it must not write to the files any more. */
    private boolean retired;

    /** The files hold nothing more of this producer. Valid until the next eviction. */
    private long restoredId = -1;

    /** No entry was last seen before this time. */
    private long oldestMs = Long.MAX_VALUE;

    /** Stores evicted state in these files, which must match this table at this log end offset. */
    public synchronized ProducerTable attach(EvictedFiles evictedFiles, long logEndOffset) {
        files = evictedFiles;
        endOffset = logEndOffset;
        return this;
    }

    /** For a table that has been attached. */
    public synchronized EvictedFiles files() {
        return Objects.requireNonNull(files);
    }

    /** Learns from the files which producers were evicted, when no snapshot says so. Blocks. */
    public synchronized void readEvictedIds() throws IOException {
        EvictedScan scan = files().scan(EvictedScan.ANY_PRODUCER);
        for (boolean more = true; more; ) {
            more = scan.step(entry -> {
                noteEvicted(entry);
                return true;
            });
        }
    }

    @Override
    public synchronized int size() {
        return size;
    }

    @Override
    public synchronized int epochOf(long producerId) {
        ProducerEntry entry = find(producerId);
        return entry == null ? -1 : entry.epoch;
    }

    public TransactionIndex transactions() {
        return transactions;
    }

    IdSpans idSpans() {
        return idSpans;
    }

    @Override
    public synchronized long nextMessageId(long offset, long firstLiveSecond) {
        return idSpans.next(offset, firstLiveSecond);
    }

    @Override
    public synchronized int openTransactions() {
        return inTransaction;
    }

    @Override
    public synchronized @Nullable ActiveProducer stateOf(long producerId) {
        ProducerEntry entry = find(producerId);
        if (entry == null) {
            return null;
        }
        TransactionIndex.Open open = transactions.open().get(producerId);
        return ActiveProducer.newBuilder()
                .setProducerId(producerId)
                .setProducerEpoch(entry.epoch)
                .setLastSequence(entry.batches() == 0 ? -1 : (entry.nextSequence() - 1) & Integer.MAX_VALUE)
                .setLastWriteMs(entry.lastSeenMs)
                .setTransactionNumber(entry.transactionNumber)
                .setTransactionStartOffset(entry.transactionFirstOffset)
                .setTransactionStartedAtMs(open == null ? -1 : open.startedMs())
                .build();
    }

    @Override
    public synchronized List<ActiveProducer> describe(int countMax) {
        List<ProducerEntry> others = countMax <= inTransaction ? List.of() : evictable();
        return Stream.concat(
                        transactions.open().keySet().stream(),
                        others.stream().map(entry -> entry.producerId).sorted())
                .limit(countMax)
                .map(id -> Objects.requireNonNull(stateOf(id)))
                .toList();
    }

    /**
     * Whether producers may have been here that are not known any more. Until then the first batch of an unknown producer
     * must have sequence 0; afterwards a {@linkplain RecordBatch#isResuming resuming} batch may have any.
     */
    public synchronized boolean isForgetful() {
        return forgetful;
    }

    public synchronized void markForgetful() {
        forgetful = true;
    }

    @Override
    public synchronized @Nullable AppendResult check(RecordBatch batch) {
        if (!batch.hasProducerId() || batch.isControl()) {
            return null;
        }
        ProducerEntry entry = find(batch.producerId());
        if (needsRestore(entry, batch)) {
            return AppendResult.refused(
                    ErrorCode.THROTTLED, "the state of producer " + batch.producerId() + " was just evicted; retry");
        }
        if (entry == null) {
            // Without state there is no open transaction in which the batch could be a duplicate.
            return batch.isStarting() || (batch.isTransactional() && batch.baseSequence() == 0)
                    ? null
                    : checkUnknown(batch);
        }
        if (batch.producerEpoch() < entry.epoch) {
            return AppendResult.refused(
                    ErrorCode.FENCED_PRODUCER,
                    "producer " + batch.producerId() + " wrote with epoch " + entry.epoch + ", the batch has epoch "
                            + batch.producerEpoch() + "; a newer instance has taken over, stop this one");
        }
        if (entry.isInTransaction() && !batch.isTransactional()) {
            return AppendResult.refused(
                    ErrorCode.INVALID_TRANSACTION_STATE,
                    "producer " + batch.producerId()
                            + " sent a batch outside its open transaction; end the transaction first");
        }
        if (batch.producerEpoch() > entry.epoch) {
            return batch.baseSequence() == 0 ? null : outOfOrder(batch, 0);
        }
        return checkSequence(entry, batch);
    }

    @Override
    public synchronized boolean needsRestore(RecordBatch batch) {
        return needsRestore(find(batch.producerId()), batch);
    }

    /** A producer with an open transaction is never evicted, so a transactional batch without state is no retry. */
    private boolean needsRestore(@Nullable ProducerEntry entry, RecordBatch batch) {
        boolean lacking = entry == null
                || (entry.mayLackEarlier()
                        && entry.epoch == batch.producerEpoch()
                        && entry.precedes(batch.baseSequence()));
        return lacking
                && batch.isSearchable()
                && !batch.isTransactional()
                && batch.producerId() != restoredId
                && evicted.mayContain(batch.producerId());
    }

    public synchronized EvictedLookup lookup(long producerId, long expiredBeforeMs) {
        ProducerEntry known = find(producerId);
        return new EvictedLookup(
                this,
                producerId,
                known == null ? null : known.copy(),
                files == null ? null : files.scan(producerId),
                expiredBeforeMs);
    }

    synchronized void restore(long producerId, @Nullable ProducerEntry found, long nowMs) {
        ProducerEntry known = find(producerId);
        if (found != null && known == null) {
            found.lastSeenMs = Math.max(newestMs, nowMs);
            insert(found);
        } else if (found != null && known != null && known.epoch == found.epoch) {
            known.evicting = false;
            known.addEarlier(found);
        }
        restoredId = producerId;
    }

    /** Accepting any sequence, as Kafka does, would let a batch overtake an earlier one that was refused. */
    private @Nullable AppendResult checkUnknown(RecordBatch batch) {
        if (evicted.mayContain(batch.producerId())) {
            return AppendResult.refused(
                    ErrorCode.OUT_OF_ORDER_SEQUENCE,
                    "the state of producer " + batch.producerId() + " may have been evicted to stay within"
                            + " producer.state.bytes.max; this attempt was not written, an earlier one may have been;"
                            + " continue with a new producer id, and reuse producers or raise the limit");
        }
        return batch.baseSequence() == 0 || (forgetful && batch.isResuming()) ? null : outOfOrder(batch, 0);
    }

    private static @Nullable AppendResult checkSequence(ProducerEntry entry, RecordBatch batch) {
        if (batch.baseSequence() == entry.nextSequence()) {
            return null;
        }
        int repeated = entry.repeated(batch);
        if (repeated >= 0) {
            long base = entry.offset(repeated);
            return AppendResult.duplicateOf(base, base + batch.lastOffsetDelta() + 1);
        }
        if (entry.isBeforeWindow(batch.baseSequence())) {
            return AppendResult.refused(
                    ErrorCode.DUPLICATE_SEQUENCE,
                    "producer " + batch.producerId() + " sent sequence " + batch.baseSequence() + ", the next is "
                            + entry.nextSequence() + " and only the last " + ProducerEntry.BATCHES
                            + " batches are remembered; if this batch is a retry, it was written before, and otherwise it was not");
        }
        return outOfOrder(batch, entry.nextSequence());
    }

    private static AppendResult outOfOrder(RecordBatch batch, int expected) {
        return AppendResult.refused(
                ErrorCode.OUT_OF_ORDER_SEQUENCE,
                "producer " + batch.producerId() + " (epoch " + batch.producerEpoch() + ") sent sequence "
                        + batch.baseSequence() + ", expected is " + expected
                        + "; an earlier batch is missing, the sequence was used for other records, or the producer's state expired; continue with a new producer id");
    }

    /** Accepts the batches whose headers are needed for a new replica to recognize a retry. The result is immutable. */
    public synchronized Predicate<RecordBatch> neededHeaders() {
        List<ProducerEntry> entries = all();
        long[] offsets = entries.stream()
                .flatMapToLong(entry -> LongStream.range(0, entry.batches()).map(i -> entry.offset((int) i)))
                .sorted()
                .toArray();
        long[] ids =
                entries.stream().mapToLong(entry -> entry.producerId).sorted().toArray();
        List<EvictedProducers.Range> ranges = evicted.ranges();
        long evictedFrom = files == null ? Long.MAX_VALUE : files.firstOffset();
        return batch -> {
            if (Arrays.binarySearch(ids, batch.producerId()) >= 0) {
                return Arrays.binarySearch(offsets, batch.baseOffset()) >= 0;
            }
            return !batch.isTransactional()
                    && batch.baseOffset() >= evictedFrom
                    && ranges.stream().anyMatch(range -> range.contains(batch.producerId()));
        };
    }

    /** The state that the batches from this stable offset on cannot rebuild. Of too many producers, the least recent count as evicted. */
    public synchronized ProducerTable below(long offset) {
        ProducerTable older = new ProducerTable();
        older.forgetful = true;
        idSpans.copyBelow(offset, older.idSpans);
        evicted.ranges().forEach(older::noteEvicted);
        List<ProducerEntry> entries = all();
        entries.removeIf(entry -> entry.batches() > 0 && entry.offset(0) >= offset);
        entries.sort(Comparator.comparingLong((ProducerEntry entry) -> entry.lastSeenMs)
                .reversed());
        for (ProducerEntry entry : entries) {
            if (older.size < TRANSFERRED_MAX) {
                older.insert(entry.copyBelow(offset));
            } else {
                older.noteEvicted(entry);
            }
        }
        return older;
    }

    /** Remembers a batch that is in the log. Where compaction left an empty one, there may have been producers. */
    public synchronized void update(RecordBatch batch, long nowMs) {
        endOffset = batch.nextOffset();
        if (!batch.hasProducerId()) {
            if (MessageIds.isStamped(batch)) {
                idSpans.add(batch);
            }
            forgetful |= EmptyBatch.is(batch);
            if (EmptyBatch.endsTransactions(batch)) {
                transactions.open().keySet().forEach(id -> setTransaction(Objects.requireNonNull(find(id)), -1));
                transactions.update(batch, nowMs);
            }
            return;
        }
        ProducerEntry entry = find(batch.producerId());
        if (entry == null
                && TransactionMarker.is(batch)
                && TransactionMarker.number(batch) == TransactionMarker.NO_NUMBER) {
            // It ends evicted records. An entry would expect the sequence number 0 from their producer.
            return;
        }
        if (entry == null) {
            entry = new ProducerEntry(batch.producerId(), batch.producerEpoch());
            entry.lastSeenMs = Math.max(newestMs, nowMs);
            insert(entry);
        } else if (entry.epoch != batch.producerEpoch()) {
            entry.begin(batch.producerEpoch());
        }
        entry.evicting = false;
        if (!batch.isControl()) {
            entry.add(batch.baseSequence(), batch.lastOffsetDelta(), batch.baseOffset());
        } else if (TransactionMarker.is(batch) && TransactionMarker.number(batch) != TransactionMarker.NO_NUMBER) {
            entry.transactionNumber = TransactionMarker.number(batch);
        }
        if (batch.isTransactional()) {
            transactions.update(batch, nowMs);
            TransactionIndex.Open open = transactions.open().get(entry.producerId);
            setTransaction(entry, open == null ? -1 : open.firstOffset());
        }
        // Who wrote while the clock was wrongly back must not look old once it is put right.
        newestMs = Math.max(newestMs, nowMs);
        entry.lastSeenMs = newestMs;
    }

    private void setTransaction(ProducerEntry entry, long firstOffset) {
        int opened = (firstOffset >= 0 ? 1 : 0) - (entry.isInTransaction() ? 1 : 0);
        entry.transactionFirstOffset = firstOffset;
        inTransaction += opened;
        counter.addAndGet(-opened);
    }

    private List<ProducerEntry> evictable() {
        List<ProducerEntry> entries = all();
        entries.removeIf(ProducerEntry::isInTransaction);
        return entries;
    }

    synchronized void insert(ProducerEntry entry) {
        if (slots.length == 0) {
            slots = new ProducerEntry[INITIAL_SLOTS];
        } else if (2 * (size + 1) > slots.length) {
            rebuild(all(), 2 * slots.length);
        }
        place(entry);
        size++;
        if (entry.isInTransaction()) {
            inTransaction++;
        } else {
            counter.incrementAndGet();
        }
        entry.firstSeenMs = entry.lastSeenMs;
        oldestMs = Math.min(oldestMs, entry.lastSeenMs);
        newestMs = Math.max(newestMs, entry.lastSeenMs);
    }

    /** Drops the producers whose last write was before this time. */
    public synchronized void expire(long beforeMs) {
        evicted.expire(beforeMs);
        if (oldestMs >= beforeMs) {
            return;
        }
        List<ProducerEntry> entries = all();
        if (entries.removeIf(entry -> entry.lastSeenMs < beforeMs && !entry.isInTransaction())) {
            keepOnly(entries);
        }
        oldestMs = entries.stream().mapToLong(entry -> entry.lastSeenMs).min().orElse(Long.MAX_VALUE);
    }

    public synchronized List<ProducerEntry> all() {
        List<ProducerEntry> entries = new ArrayList<>(size + 1);
        for (ProducerEntry entry : slots) {
            if (entry != null) {
                entries.add(entry);
            }
        }
        return entries;
    }

    /** No eviction of this table begins after this. */
    synchronized void retire() {
        countIn(new AtomicLong());
        retired = true;
    }

    /** Moves this table's entries, present and future, to another counter. */
    synchronized void countIn(AtomicLong other) {
        retired = false;
        counter.addAndGet(inTransaction - size);
        counter = other;
        counter.addAndGet(size - inTransaction);
    }

    synchronized long[] ranks() {
        return retired
                ? new long[0]
                : evictable().stream().mapToLong(ProducerEntry::rank).toArray();
    }

    /** Whether the table has reached its own limit, apart from the node's. */
    public synchronized boolean isFull() {
        return size - inTransaction >= MAX_PRODUCERS;
    }

    /** Whether eviction has fallen so far behind that a snapshot could become too large. */
    synchronized boolean isOverfull() {
        return size - inTransaction >= 2 * MAX_PRODUCERS;
    }

    /** Blocks, like {@link #evict}. */
    public int evictIfFull() throws IOException {
        return isFull() ? evict(MAX_PRODUCERS / 2) : 0;
    }

    /**
     * Writes up to this many entries to the files, lowest rank first, and drops those that have not changed meanwhile. Returns their
     * number. Writes without holding the table's lock.
     */
    int evict(int countMax) throws IOException {
        evictionLock.lock();
        try {
            return evictAlone(countMax);
        } catch (IOException failed) {
            unwritable = true;
            throw failed;
        } finally {
            evictionLock.unlock();
        }
    }

    /** Whether the last eviction could not write to the files. */
    public boolean isUnwritable() {
        return unwritable;
    }

    /** Blocks until an eviction that is in progress has ended. */
    void awaitEviction() {
        evictionLock.lock();
        evictionLock.unlock();
    }

    private int evictAlone(int countMax) throws IOException {
        EvictedFiles target;
        EvictedFiles.Chunk chunk;
        synchronized (this) {
            int count = Math.min(countMax, size - inTransaction);
            if (count == 0 || retired) {
                return 0;
            }
            List<ProducerEntry> entries = evictable();
            entries.sort(Comparator.comparingLong(ProducerEntry::rank).thenComparingLong(ProducerEntry::newestOffset));
            for (int i = 0; i < entries.size(); i++) {
                entries.get(i).evicting = i < count;
            }
            target = files;
            chunk = EvictedFiles.Chunk.of(entries.subList(0, count), endOffset, newestMs);
        }
        if (target != null) {
            target.append(chunk);
        }
        unwritable = false;
        return dropEvicting();
    }

    private synchronized int dropEvicting() {
        List<ProducerEntry> entries = all();
        entries.stream().filter(entry -> entry.evicting).forEach(this::noteEvicted);
        entries.removeIf(entry -> entry.evicting);
        int dropped = size - entries.size();
        restoredId = -1;
        keepOnly(entries);
        return dropped;
    }

    private void noteEvicted(ProducerEntry entry) {
        noteEvicted(new EvictedProducers.Range(entry.producerId, entry.producerId, entry.lastSeenMs));
    }

    synchronized void noteEvicted(EvictedProducers.Range range) {
        evicted.add(range);
    }

    synchronized List<EvictedProducers.Range> evictedRanges() {
        return evicted.ranges();
    }

    private void keepOnly(List<ProducerEntry> entries) {
        forgetful = true;
        counter.addAndGet(entries.size() - size);
        rebuild(entries, Math.max(INITIAL_SLOTS, 4 * Integer.highestOneBit(entries.size())));
    }

    private void rebuild(List<ProducerEntry> entries, int length) {
        slots = new ProducerEntry[length];
        entries.forEach(this::place);
        size = entries.size();
    }

    private void place(ProducerEntry entry) {
        int at = slotOf(entry.producerId, slots.length);
        while (slots[at] != null) {
            at = (at + 1) & (slots.length - 1);
        }
        slots[at] = entry;
    }

    private @Nullable ProducerEntry find(long producerId) {
        if (slots.length == 0) {
            return null;
        }
        int at = slotOf(producerId, slots.length);
        while (slots[at] != null && slots[at].producerId != producerId) {
            at = (at + 1) & (slots.length - 1);
        }
        return slots[at];
    }

    private static int slotOf(long producerId, int length) {
        long mixed = producerId * 0x9E3779B97F4A7C15L;
        return (int) (mixed >>> 40) & (length - 1);
    }
}
