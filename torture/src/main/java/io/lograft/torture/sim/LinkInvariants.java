package io.lograft.torture.sim;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimFailure;
import io.lograft.dataplane.api.Mirroring;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.replica.Partition;
import io.lograft.dataplane.replica.ReplicaState;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;

/** Holds what one cluster commits against what the other has, by the rules in {@code docs/design/links.md}. */
@NullMarked
final class LinkInvariants {
    private final SimulatedCluster cluster;
    private final byte writer;
    private final Map<TopicIdPartition, LogLedger> ledgers = new TreeMap<>();
    private final Map<TopicIdPartition, Long> highWatermarks = new HashMap<>();
    private IntFunction<LogLedger> source = index -> new LogLedger();
    private long copiedBatches;
    private long readRecords;
    private int scans;

    /** The values of the cluster's own plain records have one byte and a counter, and begin with {@code writer}. */
    LinkInvariants(SimulatedCluster cluster, byte writer) {
        this.cluster = cluster;
        this.writer = writer;
    }

    /** The partitions of the topic that this cluster mirrors. */
    void mirrors(IntFunction<LogLedger> partitions) {
        source = partitions;
    }

    LogLedger ledger(TopicIdPartition id) {
        return ledgers.computeIfAbsent(id, absent -> new LogLedger());
    }

    /** Of any topic. */
    long committedEnd(TopicIdPartition id) {
        return highWatermarks.getOrDefault(id, 0L);
    }

    long copiedBatches() {
        return copiedBatches;
    }

    long readRecords() {
        return readRecords;
    }

    /** After each event. */
    void check() {
        for (SimulatedNode node : cluster.nodes()) {
            if (node.node().equals(cluster.scheduler().lastOwner())) {
                node.forEachPartitionOf(cluster.scheduler().lastLoop(), this::checkLeader);
            }
        }
    }

    private void checkLeader(Partition replica) {
        if (replica.role() != ReplicaState.LEADING) {
            return;
        }
        long highWatermark = replica.highWatermark();
        highWatermarks.merge(replica.id(), highWatermark, Math::max);
        LogLedger ledger = ledger(replica.id());
        if (!replica.metadata().topic().equals(Workload.TOPIC) || replica.leaderEpoch() < ledger.sinceEpoch()) {
            return;
        }
        Mirroring mirroring = replica.metadata().mirroring();
        if (mirroring.mode() == Mirroring.Mode.MIRRORED && mirroring.sinceEpoch() > ledger.sinceEpoch()) {
            ledger.truncate(mirroring.commonEnd(), mirroring.sinceEpoch());
        }
        if (highWatermark > ledger.end()) {
            Invariants.batchesFrom(replica, ledger.end()).stream()
                    .map(RecordBatch::of)
                    .takeWhile(batch -> batch.nextOffset() <= highWatermark)
                    .forEach(batch -> {
                        if (mirroring.mode() == Mirroring.Mode.MIRRORED
                                || (mirroring.mode() == Mirroring.Mode.PROMOTED
                                        && batch.leaderEpoch() < mirroring.sinceEpoch())) {
                            onCopied(replica.id(), batch);
                        } else {
                            onWritten(replica.id(), batch, mirroring.mode() == Mirroring.Mode.PROMOTED);
                        }
                    });
        }
        ledger.advanceStart(replica.log().logStartOffset());
    }

    private void onCopied(TopicIdPartition id, RecordBatch batch) {
        LogLedger original = source.apply(id.partition());
        List<LogLedger.Entry> entries = LogLedger.entries(batch);
        copiedBatches++;
        for (LogLedger.Entry entry : entries) {
            if (!original.at(entry.offset()).filter(entry::hasContentOf).isPresent()) {
                throw violated(
                        isOwn(entry) ? "CopyIsReadOnly" : "SameRecordAtSameOffset",
                        id + " has " + entry + ", and its source " + original.at(entry.offset()));
            }
        }
        if (batch.nextOffset() > original.end()) {
            throw violated(
                    "NeverContinuesAnotherLog", id + " has " + batch + ", and its source ended at " + original.end());
        }
        for (LogLedger.Entry entry :
                original.between(Math.min(ledger(id).end(), batch.nextOffset()), batch.nextOffset())) {
            if (entries.stream().noneMatch(copy -> copy.offset() == entry.offset()) && !mayLack(original, entry)) {
                throw violated("SameRecordAtSameOffset", id + " has " + batch + " without " + entry);
            }
        }
        if (batch.hasProducerId()
                && !batch.isControl()
                && (batch.producerId() & Mirroring.PRODUCER_BIT) == 0
                && !continuesOwnTransaction(id, batch)) {
            throw violated("ProducerIdsDiffer", id + " has " + batch + " under an ID that this cluster could allocate");
        }
        for (LogLedger.Entry entry : ledger(id).add(batch)) {
            if (!original.isVisible(entry) && entry.offset() >= original.start()) {
                throw violated("NoAbortedRecordIsRead", id + " commits " + entry + " with " + batch);
            }
        }
    }

    /** A forced promotion's end may lie within a local transaction, whose later batches return with the failback. */
    private boolean continuesOwnTransaction(TopicIdPartition id, RecordBatch batch) {
        long mirroredId = batch.producerId() | Mirroring.PRODUCER_BIT;
        LogLedger original = source.apply(id.partition());
        return ledger(id).hasOpenTransaction(batch.producerId())
                && original.between(batch.baseOffset(), batch.nextOffset()).stream()
                        .allMatch(entry -> entry.producerId() == mirroredId);
    }

    /** Only plain records are written after a promotion. */
    private void onWritten(TopicIdPartition id, RecordBatch batch, boolean promoted) {
        boolean abort = batch.isControl() && !TransactionMarker.isCommit(batch);
        if (promoted
                && !abort
                && (batch.isControl() || !LogLedger.entries(batch).stream().allMatch(this::isOwn))) {
            throw violated("PromotionEndsTheCopy", id + " has the source's " + batch + " after its promotion");
        }
        ledger(id).add(batch);
    }

    private boolean isOwn(LogLedger.Entry entry) {
        return entry.producerId() < 0 && entry.value().byteAt(0) == writer;
    }

    private boolean mayLack(LogLedger ledger, LogLedger.Entry entry) {
        return entry.offset() < ledger.start()
                || (TransactionWorkload.isCompacted(cluster.profile()) && ledger.isObsolete(entry));
    }

    /** Reads every replica of a healed cluster with read_committed. It must have what {@code expected} has, up to its own stable offset. */
    void checkReplicas(String invariant, IntFunction<LogLedger> expected) {
        cluster.nodes()
                .forEach(node -> node.visitPartitions(replica -> {
                    if (replica.metadata().topic().equals(Workload.TOPIC)) {
                        scans++;
                        scan(
                                invariant,
                                replica.log(),
                                expected.apply(replica.id().partition()),
                                replica.log().logStartOffset());
                    }
                }));
        cluster.scheduler().runFor(100);
        cluster.scheduler().runUntil("all replicas are read", () -> scans == 0, 10_000);
    }

    private void scan(String invariant, ReplicaLog log, LogLedger expected, long offset) {
        long stable = log.lastStableOffset(log.highWatermark());
        if (offset >= stable) {
            scans--;
            return;
        }
        log.readCommitted(offset, stable, 1_000, new ReplicaLog.ReadCallback() {
            @Override
            public void onBatches(List<ByteBuffer> buffers, long nextOffset) {
                RecordBatch batch = new RecordBatch();
                for (ByteBuffer buffer : buffers) {
                    for (int at = buffer.position(); at < buffer.limit(); at = batch.endPosition()) {
                        onRead(invariant, log.id(), expected, batch.wrap(buffer, at));
                    }
                }
                scan(invariant, log, expected, nextOffset);
            }

            @Override
            public void onError(ErrorCode code, String message) {
                if (offset >= log.logStartOffset()) {
                    throw violated(invariant, log.id() + ": " + message);
                }
                scan(invariant, log, expected, log.logStartOffset());
            }
        });
    }

    private void onRead(String invariant, TopicIdPartition id, LogLedger expected, RecordBatch batch) {
        List<LogLedger.Entry> read = LogLedger.entries(batch);
        readRecords += read.size();
        for (LogLedger.Entry entry : read) {
            if (entry.offset() >= expected.start()
                    && !expected.at(entry.offset())
                            .filter(entry::hasContentOf)
                            .filter(expected::isVisible)
                            .isPresent()) {
                throw violated(
                        invariant,
                        "a replica of " + id + " returns " + entry + " instead of " + expected.at(entry.offset()));
            }
        }
        for (LogLedger.Entry entry : expected.between(batch.baseOffset(), batch.nextOffset())) {
            if (expected.isVisible(entry)
                    && read.stream().noneMatch(entry::hasContentOf)
                    && !mayLack(expected, entry)) {
                throw violated(invariant, "a replica of " + id + " lacks " + entry);
            }
        }
    }

    SimFailure violated(String invariant, String what) {
        return cluster.violated(invariant, what);
    }
}
