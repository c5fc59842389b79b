package io.lograft.dataplane.log.producer;

import io.lograft.proto.batch.RecordBatch;

/** What a log remembers of one idempotent producer: its epoch and its last five batches. */
public final class ProducerEntry {
    public static final int BATCHES = 5;

    private static final int HALF_OF_SEQUENCES = 1 << 30;
    private static final long SENIORITY_MS_MAX = 300_000;

    public final long producerId;
    public short epoch;
    public long lastSeenMs;

    /** When this process saw the producer first. Not stored in snapshots. */
    long firstSeenMs;

    /** It is being written to disk, and has not changed since it was encoded. */
    boolean evicting;

    /** Where its transaction began, -1 outside of one. */
    long transactionFirstOffset = -1;

    /** The number of its last ended transaction, -1 if none. */
    int transactionNumber = -1;

    private final int[] sequences = new int[BATCHES];
    private final int[] deltas = new int[BATCHES];
    private final long[] offsets = new long[BATCHES];
    private int count;
    private int newest = -1;

    ProducerEntry(long producerId, short epoch) {
        this.producerId = producerId;
        this.epoch = epoch;
    }

    boolean isInTransaction() {
        return transactionFirstOffset >= 0;
    }

    public int batches() {
        return count;
    }

    /** Slot of the i-th oldest batch. */
    private int slot(int i) {
        return (newest - count + 1 + i + BATCHES) % BATCHES;
    }

    public int sequence(int i) {
        return sequences[slot(i)];
    }

    int delta(int i) {
        return deltas[slot(i)];
    }

    public long offset(int i) {
        return offsets[slot(i)];
    }

    /** The sequence that its next batch must begin with; 0 if it has written nothing in this epoch. */
    int nextSequence() {
        return count == 0 ? 0 : (sequences[newest] + deltas[newest] + 1) & Integer.MAX_VALUE;
    }

    void begin(short newEpoch) {
        epoch = newEpoch;
        count = 0;
        newest = -1;
    }

    void add(int baseSequence, int lastOffsetDelta, long baseOffset) {
        newest = (newest + 1) % BATCHES;
        sequences[newest] = baseSequence;
        deltas[newest] = lastOffsetDelta;
        offsets[newest] = baseOffset;
        count = Math.min(count + 1, BATCHES);
    }

    /** Fills up the window with the batches of an older entry of the same epoch. */
    void addEarlier(ProducerEntry older) {
        ProducerEntry later = copy();
        begin(epoch);
        for (int i = 0; i < older.count && (later.count == 0 || older.offset(i) < later.offset(0)); i++) {
            add(older.sequence(i), older.delta(i), older.offset(i));
        }
        addAll(later);
    }

    private void addAll(ProducerEntry other) {
        for (int i = 0; i < other.count; i++) {
            add(other.sequence(i), other.delta(i), other.offset(i));
        }
    }

    /** Outside of a transaction. */
    ProducerEntry copy() {
        ProducerEntry copy = new ProducerEntry(producerId, epoch);
        copy.transactionNumber = transactionNumber;
        copy.addAll(this);
        return copy;
    }

    /** Outside of a transaction, and without the batches from this offset on. */
    ProducerEntry copyBelow(long offset) {
        ProducerEntry copy = new ProducerEntry(producerId, epoch);
        copy.transactionNumber = transactionNumber;
        copy.lastSeenMs = lastSeenMs;
        for (int i = 0; i < count && offset(i) < offset; i++) {
            copy.add(sequence(i), delta(i), offset(i));
        }
        return copy;
    }

    /** Whether the window has room, and begins after the epoch's first batch. */
    boolean mayLackEarlier() {
        return count > 0 && count < BATCHES && sequence(0) != 0;
    }

    /** Which of the remembered batches this one repeats, as an index for {@link #offset}; -1 if none. */
    int repeated(RecordBatch batch) {
        for (int i = count - 1; i >= 0; i--) {
            if (sequence(i) == batch.baseSequence() && delta(i) == batch.lastOffsetDelta()) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Whether the sequence precedes a full window of remembered batches; sequences wrap. Never true for a retry of a
     * producer that has at most {@link #BATCHES} batches in flight.
     */
    boolean isBeforeWindow(int sequence) {
        return count == BATCHES && precedes(sequence);
    }

    /** Whether the sequence precedes the remembered batches, of which there must be one. */
    boolean precedes(int sequence) {
        return ((sequence - sequence(0)) & Integer.MAX_VALUE) >= HALF_OF_SEQUENCES;
    }

    /** Lower ranks are evicted first. A producer that has been writing for a while outranks a burst of short-lived ones. */
    long rank() {
        return lastSeenMs + Math.min(lastSeenMs - firstSeenMs, SENIORITY_MS_MAX);
    }

    long newestOffset() {
        return count == 0 ? -1 : offsets[newest];
    }
}
