package io.lograft.torture.sim;

import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimFailure;
import io.lograft.base.sim.SimRng;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.batch.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** What clients were told about their transactions, held against the committed logs. Knows nothing of the coordinator. */
@NullMarked
final class TransactionHistory {
    private static final int KEYS = 4;

    /** One transaction, as its client knows it. */
    static final class Attempt {
        private final int id;
        private final List<Stored> stored = new ArrayList<>();
        private final Set<TopicIdPartition> endedIn = new HashSet<>();
        private int sent;
        private int mergedBatches;
        private boolean commitRequested;
        private Optional<Boolean> committed = Optional.empty();

        private Attempt(int id) {
            this.id = id;
        }

        /** The value of its next record. {@code input} is the value that it copies, or -1. */
        byte[] nextValue(long input) {
            return ByteBuffer.allocate(2 * Long.BYTES)
                    .putInt(id)
                    .putInt(sent++)
                    .putLong(input)
                    .array();
        }

        void onCommitRequested() {
            commitRequested = true;
        }

        boolean isCommitted() {
            return committed.orElse(false);
        }

        @Override
        public String toString() {
            return "transaction " + id;
        }
    }

    /** A record below the high watermark. */
    private record Stored(Attempt attempt, TopicIdPartition partition, long offset, long value, long input, byte key) {
        boolean isVisible() {
            return attempt.isCommitted() && attempt.endedIn.contains(partition);
        }
    }

    private static final class Log {
        final NavigableMap<Long, Stored> records = new TreeMap<>();
        /** The first record of each open transaction, by producer id, oldest first. */
        final Map<Long, Stored> open = new LinkedHashMap<>();

        long end;
    }

    private final SimulatedCluster cluster;
    private final List<Attempt> attempts = new ArrayList<>();
    private final Map<TopicIdPartition, Log> logs = new TreeMap<>();
    private final RecordCursor cursor = new RecordCursor();
    private long batches;
    private long acknowledgedRecords;
    private long readRecords;

    TransactionHistory(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    static byte[] key(SimRng rng) {
        return new byte[] {(byte) rng.nextInt(KEYS)};
    }

    static long valueOf(RecordCursor record) {
        return ByteBuffer.wrap(record.value()).getLong();
    }

    Attempt begin() {
        Attempt attempt = new Attempt(attempts.size());
        attempts.add(attempt);
        return attempt;
    }

    long end(TopicIdPartition id) {
        return log(id).end;
    }

    long lastStableOffset(TopicIdPartition id) {
        Log log = log(id);
        return log.open.isEmpty()
                ? log.end
                : log.open.values().iterator().next().offset();
    }

    boolean hasOpenTransactions() {
        return logs.values().stream().anyMatch(log -> !log.open.isEmpty());
    }

    long batches() {
        return batches;
    }

    /** The merged batches of committed transactions, provided that only {@link Copier}s have copied. */
    long mergedBatches() {
        return attempts.stream()
                .filter(Attempt::isCommitted)
                .mapToLong(attempt -> attempt.mergedBatches)
                .sum();
    }

    long acknowledgedRecords() {
        return acknowledgedRecords;
    }

    long readRecords() {
        return readRecords;
    }

    /** The client was told the outcome. */
    void onAcknowledged(Attempt attempt, boolean commit) {
        acknowledgedRecords += commit ? attempt.sent : 0;
        decide(attempt, commit, "its client");
    }

    /** A marker, a client or a group offset shows the outcome. */
    void decide(Attempt attempt, boolean commit, String witness) {
        if (attempt.committed.orElse(commit) != commit) {
            throw violated(
                    "OneOutcome",
                    attempt + " is " + (commit ? "committed" : "aborted") + " according to " + witness
                            + ", but was not before");
        }
        if (commit && (!attempt.commitRequested || attempt.stored.size() != attempt.sent)) {
            throw violated(
                    "CommitIsRequestedAndWhole",
                    attempt + " is committed according to " + witness + " with " + attempt.stored.size() + " of "
                            + attempt.sent + " records; requested: " + attempt.commitRequested);
        }
        attempt.committed = Optional.of(commit);
    }

    /** The high watermark has passed the partition's next batch. */
    void onCommitted(TopicIdPartition id, RecordBatch batch) {
        Log log = log(id);
        log.end = batch.nextOffset();
        batches++;
        if (batch.isControl()) {
            Stored first = log.open.remove(batch.producerId());
            if (first != null) {
                first.attempt().endedIn.add(id);
                decide(first.attempt(), TransactionMarker.isCommit(batch), "the marker " + batch + " of " + id);
            }
        } else if (batch.isTransactional()) {
            cursor.reset(batch);
            while (cursor.next()) {
                onRecord(id, batch.producerId());
            }
            if (Merging.isMerged(cluster.scheduler().seed(), batch)) {
                Stored last = log.records.lastEntry().getValue();
                last.attempt().mergedBatches += last.input() >= 0 ? 1 : 0;
            }
        }
    }

    private void onRecord(TopicIdPartition id, long producerId) {
        ByteBuffer value = ByteBuffer.wrap(cursor.value());
        Attempt attempt = attempts.get(value.getInt(0));
        Stored record = new Stored(attempt, id, cursor.offset(), value.getLong(), value.getLong(), cursor.key()[0]);
        Stored first = log(id).open.computeIfAbsent(producerId, absent -> record);
        if (attempt.endedIn.contains(id) || attempt.isCommitted()) {
            throw violated("FencedChangesNothing", record + " was written after its transaction had ended");
        }
        if (!first.attempt().equals(attempt)) {
            throw violated("TransactionsDoNotMix", record + " follows " + first + " without a marker");
        }
        attempt.stored.add(record);
        log(id).records.put(record.offset(), record);
    }

    /** A read_committed reader at this position got the batch: it must have exactly the committed records that compaction keeps. */
    void onRead(TopicIdPartition id, long position, RecordBatch batch, String invariant) {
        Log log = log(id);
        if (batch.baseOffset() > position || batch.nextOffset() > lastStableOffset(id)) {
            throw violated(
                    invariant, id + ": read " + batch + " from " + position + ", stable up to " + lastStableOffset(id));
        }
        Map<Long, Stored> expected = new TreeMap<>(log.records.subMap(batch.baseOffset(), batch.nextOffset()));
        cursor.reset(batch);
        while (!batch.isControl() && cursor.next()) {
            Stored record = expected.remove(cursor.offset());
            readRecords++;
            if (record == null || !record.isVisible() || record.value() != valueOf(cursor)) {
                throw violated(invariant, id + ": read " + record + ", which is not committed");
            }
        }
        boolean compacted = TransactionWorkload.isCompacted(cluster.profile());
        for (Stored missing : expected.values()) {
            if (missing.isVisible()
                    && !(compacted
                            && log.records.tailMap(missing.offset(), false).values().stream()
                                    .anyMatch(later -> later.key() == missing.key() && later.isVisible()))) {
                throw violated(
                        compacted ? "CompactionKeepsCommittedView" : invariant,
                        id + ": " + batch + " lacks " + missing);
            }
        }
    }

    /** Whether every committed input has a committed copy. None may have two. */
    boolean isCopied() {
        Set<Long> inputs = new HashSet<>();
        Set<Long> copied = new HashSet<>();
        attempts.stream()
                .filter(Attempt::isCommitted)
                .flatMap(attempt -> attempt.stored.stream())
                .forEach(record -> {
                    if (record.input() < 0) {
                        inputs.add(record.value());
                    } else if (!copied.add(record.input())) {
                        throw violated("CopiedExactlyOnce", record + " is a second copy");
                    }
                });
        return inputs.equals(copied);
    }

    SimFailure violated(String invariant, String what) {
        return cluster.violated(invariant, what);
    }

    private Log log(TopicIdPartition id) {
        return logs.computeIfAbsent(id, absent -> new Log());
    }
}
