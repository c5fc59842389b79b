package io.lograft.torture.sim;

import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/** All that was ever committed to one partition, in order. */
final class CommittedLog {
    /** Sequences start again in each epoch. */
    private record Producer(long id, short epoch) {}

    private final List<CommittedBatch> batches = new ArrayList<>();

    /** Of each batch, the leader epoch in which it was committed. */
    private final List<Integer> committedIn = new ArrayList<>();

    private final BitSet acknowledged = new BitSet();
    private final Map<Long, CommittedBatch> byOffset = new HashMap<>();
    private final Map<Long, SentRecord> records = new HashMap<>();
    private final Map<SentRecord, Long> offsets = new HashMap<>();
    private final Map<Integer, Long> newestOfWriter = new HashMap<>();
    private final Map<Producer, Integer> nextSequence = new HashMap<>();
    private final RecordCursor cursor = new RecordCursor();
    private final Map<Long, Long> sentMs = new HashMap<>();
    private final Map<Integer, Long> newestOfKey = new HashMap<>();
    private final Set<SentRecord> givenUp = new HashSet<>();
    private final Set<Integer> skippingWriters = new HashSet<>();
    private long startOffset;

    /** The highest log start offset that any replica has had. */
    long startOffset() {
        return startOffset;
    }

    void onStartOffset(long offset) {
        startOffset = offset;
    }

    long sentMs(long offset) {
        return sentMs.get(offset);
    }

    /** Whether a later record has the same key. */
    boolean isOverwritten(long offset) {
        return newestOfKey.get(records.get(offset).key()) > offset;
    }

    /** A record whose writer gave up may still be written, also behind later ones. */
    void onGivenUp(SentRecord record) {
        givenUp.add(record);
    }

    /** After a timeout Kafka's producer goes on with its sequence, and a log without its state accepts the gap. */
    void allowSequenceGaps(int writer) {
        skippingWriters.add(writer);
    }

    long end() {
        return batches.isEmpty() ? 0 : batches.get(batches.size() - 1).nextOffset();
    }

    /** The newest batch, null if there is none. */
    CommittedBatch last() {
        return batches.isEmpty() ? null : batches.get(batches.size() - 1);
    }

    int size() {
        return batches.size();
    }

    CommittedBatch get(int index) {
        return batches.get(index);
    }

    CommittedBatch batchAt(long baseOffset) {
        return byOffset.get(baseOffset);
    }

    SentRecord recordAt(long offset) {
        return records.get(offset);
    }

    boolean holds(SentRecord record) {
        return offsets.containsKey(record);
    }

    /** Where the record is, -1 if it is not committed. */
    long offsetOf(SentRecord record) {
        return offsets.getOrDefault(record, -1L);
    }

    /** A writer heard that the record at this offset is there. */
    void onAcknowledged(long offset) {
        acknowledged.set(batchesBelow(offset));
    }

    /** Of how many batches a writer heard that they are there. */
    int acknowledgedBatches() {
        return acknowledged.cardinality();
    }

    /** How many batches end at or before the offset. */
    int batchesBelow(long offset) {
        return firstBatch(index -> batches.get(index).nextOffset() > offset);
    }

    /** How many batches were committed by the leaders before that of the epoch, which must have them all. */
    int batchesBefore(int leaderEpoch) {
        return firstBatch(index -> committedIn.get(index) >= leaderEpoch);
    }

    /** The first batch that is so, as all after it are. */
    private int firstBatch(IntPredicate isSo) {
        int low = 0;
        int high = batches.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (isSo.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /**
     * Adds the next batch.
     *
     * @param leaderEpoch of the leader that committed it
     * @return what is wrong with its producer's sequence or order, null if nothing is
     */
    String add(RecordBatch batch, int leaderEpoch) {
        boolean rewritten = batch.hasProducerId() && repeatsDeleted(batch);
        if (batch.hasProducerId()) {
            Integer due =
                    nextSequence.put(new Producer(batch.producerId(), batch.producerEpoch()), batch.lastSequence() + 1);
            if (due != null && batch.baseSequence() != due && !rewritten && !maySkip(batch)) {
                return "sequence " + batch.baseSequence() + " of producer " + batch.producerId() + " instead of " + due;
            }
        }
        CommittedBatch added = CommittedBatch.of(batch);
        committedIn.add(batches.isEmpty() ? leaderEpoch : Math.max(leaderEpoch, committedIn.get(batches.size() - 1)));
        batches.add(added);
        byOffset.put(added.baseOffset(), added);
        if (!batch.hasProducerId()) {
            // A coordinator's, not a writer's.
            return null;
        }
        cursor.reset(batch);
        while (cursor.next()) {
            SentRecord record = SentRecord.of(cursor);
            long newest = newestOfWriter.merge(record.writer(), record.number(), Math::max);
            if (!rewritten && (holds(record) || (newest > record.number() && !givenUp.contains(record)))) {
                return record + " after number " + newest;
            }
            sentMs.put(cursor.offset(), SentRecord.sentMs(cursor.timestamp()));
            newestOfKey.put(record.key(), cursor.offset());
            records.put(cursor.offset(), record);
            offsets.put(record, cursor.offset());
        }
        return null;
    }

    private boolean maySkip(RecordBatch batch) {
        return cursor.reset(batch).next()
                && skippingWriters.contains(SentRecord.of(cursor).writer());
    }

    /** A replica that was copied after a batch was deleted cannot recognize a retry of it. */
    private boolean repeatsDeleted(RecordBatch batch) {
        long earlier = cursor.reset(batch).next() ? offsetOf(SentRecord.of(cursor)) : -1;
        return earlier >= 0 && earlier < startOffset;
    }
}
