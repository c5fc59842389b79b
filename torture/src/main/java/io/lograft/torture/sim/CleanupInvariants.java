package io.lograft.torture.sim;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimFailure;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Checks that retention, record deletion, compaction and producer expiry remove all that is due, and nothing else. */
@NullMarked
final class CleanupInvariants {
    private static final long READ_TIMEOUT_MS = 10_000;

    private final SimulatedCluster cluster;
    private final Function<TopicIdPartition, CommittedLog> logs;
    private final Map<TopicIdPartition, Long> deletionsRequested = new HashMap<>();
    private final Map<TopicIdPartition, Integer> newestEpochs = new HashMap<>();
    private final Map<TopicIdPartition, Confirmed> deletionsConfirmed = new HashMap<>();
    private final RecordCursor cursor = new RecordCursor();
    private int scansRunning;

    /** A deletion, and the newest leader epoch that had begun when it was confirmed. */
    private record Confirmed(long beforeOffset, int leaderEpoch) {}

    CleanupInvariants(SimulatedCluster cluster, Function<TopicIdPartition, CommittedLog> logs) {
        this.cluster = cluster;
        this.logs = logs;
    }

    void onDeletionRequested(TopicIdPartition id, long beforeOffset) {
        deletionsRequested.merge(id, beforeOffset, Math::max);
    }

    void onDeletionConfirmed(TopicIdPartition id, long beforeOffset) {
        if (logs.apply(id).startOffset() < beforeOffset) {
            throw violated("CleanupCompletes", id, "deletion below " + beforeOffset + " was confirmed and not done");
        }
        deletionsConfirmed.merge(
                id,
                new Confirmed(beforeOffset, newestEpochs.getOrDefault(id, 0)),
                (earlier, later) -> later.beforeOffset() > earlier.beforeOffset() ? later : earlier);
    }

    void onNewLeader(TopicIdPartition id, int leaderEpoch, long startOffset) {
        newestEpochs.merge(id, leaderEpoch, Math::max);
        Confirmed deletion = deletionsConfirmed.get(id);
        if (deletion != null && leaderEpoch > deletion.leaderEpoch() && startOffset < deletion.beforeOffset()) {
            throw violated(
                    "DeletedNeverReturns",
                    id,
                    "the leader of epoch " + leaderEpoch + " starts at " + startOffset + " after " + deletion);
        }
    }

    /** Every record below a replica's start offset is committed, and has expired or was to be deleted. */
    void onStartOffset(TopicIdPartition id, long startOffset) {
        CommittedLog log = logs.apply(id);
        for (long offset = log.startOffset(); offset < startOffset; offset++) {
            boolean due = cluster.profile() == Profile.RETENTION
                    && offset < log.end()
                    && (offset < deletionsRequested.getOrDefault(id, 0L) || ageMs(log, offset) >= Profile.RETENTION_MS);
            if (!due) {
                throw violated(
                        "DeletedOnlyWhenDue",
                        id,
                        "the log starts at " + startOffset + ", but " + offset + " is not due");
            }
            log.onStartOffset(offset + 1);
        }
    }

    /** Whether the batch is a committed one, or what compaction may leave of committed ones. */
    boolean matchesCommitted(TopicIdPartition id, RecordBatch batch) {
        CommittedLog log = logs.apply(id);
        if (CommittedBatch.of(batch).equals(log.batchAt(batch.baseOffset()))) {
            return true;
        }
        if (cluster.profile() != Profile.COMPACTION || batch.nextOffset() > log.end()) {
            return false;
        }
        long next = batch.baseOffset();
        cursor.reset(batch);
        while (cursor.next()) {
            if (!SentRecord.of(cursor).equals(log.recordAt(cursor.offset()))) {
                return false;
            }
            requireRemovable(id, next, cursor.offset());
            next = cursor.offset() + 1;
        }
        requireRemovable(id, next, batch.nextOffset());
        return true;
    }

    private void requireRemovable(TopicIdPartition id, long from, long to) {
        CommittedLog log = logs.apply(id);
        for (long offset = from; offset < to; offset++) {
            boolean expired = log.recordAt(offset).isTombstone() && ageMs(log, offset) >= Profile.DELETE_RETENTION_MS;
            if (!expired && !log.isOverwritten(offset)) {
                throw violated(
                        "CompactionKeepsLatest", id, "offset " + offset + " is the latest of its key, and is gone");
            }
        }
    }

    /** Lets the healed cluster idle, then inspects every replica of the main topic. */
    void checkAfterIdling() {
        SimScheduler scheduler = cluster.scheduler();
        scheduler.runFor(Profile.IDLE_MS);
        cluster.nodes()
                .forEach(node -> node.visitPartitions(replica -> {
                    if (replica.metadata().topic().equals(Workload.TOPIC)) {
                        checkIdle(replica.log());
                    }
                }));
        scheduler.runFor(100);
        scheduler.runUntil("the compacted replicas are read", () -> scansRunning == 0, READ_TIMEOUT_MS);
    }

    private void checkIdle(ReplicaLog log) {
        if (log.producers().size() > 0) {
            throw violated("CleanupCompletes", log.id(), log.producers().size() + " idle producers have not expired");
        }
        if (cluster.profile() == Profile.RETENTION && log.logStartOffset() < log.endOffset()) {
            throw violated(
                    "CleanupCompletes", log.id(), "records from " + log.logStartOffset() + " on have not expired");
        }
        if (cluster.profile() == Profile.COMPACTION) {
            scansRunning++;
            new CompactedScan(log).readFrom(log.logStartOffset());
        }
    }

    /** By the fastest clock of the cluster. */
    private long ageMs(CommittedLog log, long offset) {
        return cluster.nodes().stream()
                        .mapToLong(node -> node.node().clock().wallMs())
                        .max()
                        .orElseThrow()
                - log.sentMs(offset);
    }

    private SimFailure violated(String invariant, TopicIdPartition id, String what) {
        return cluster.scheduler().failure(invariant + " violated for partition " + id + ": " + what, null);
    }

    /** Reads one batch at a time, so that every cache is asked. No key may appear twice, and no tombstone at all. */
    private final class CompactedScan implements ReplicaLog.ReadCallback {
        private final ReplicaLog log;
        private final Set<Integer> keys = new HashSet<>();

        CompactedScan(ReplicaLog log) {
            this.log = log;
        }

        void readFrom(long offset) {
            if (offset < log.endOffset()) {
                log.read(offset, log.endOffset(), 1, this);
            } else {
                scansRunning--;
            }
        }

        @Override
        public void onBatches(List<ByteBuffer> batches, long nextOffset) {
            RecordBatch batch = RecordBatch.of(batches.get(0));
            if (!matchesCommitted(log.id(), batch)) {
                throw violated("ConsistentRead", log.id(), batch + " was never committed");
            }
            cursor.reset(batch);
            while (cursor.next()) {
                SentRecord record = SentRecord.of(cursor);
                if (record.isTombstone() || !keys.add(record.key())) {
                    throw violated(
                            "CleanupCompletes",
                            log.id(),
                            "a tombstone or repeated key is served at " + cursor.offset());
                }
            }
            readFrom(batch.nextOffset());
        }

        @Override
        public void onError(ErrorCode code, String message) {
            throw violated("ConsistentRead", log.id(), code + " " + message);
        }
    }
}
