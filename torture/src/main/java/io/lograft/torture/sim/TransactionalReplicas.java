package io.lograft.torture.sim;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.replica.Partition;
import io.lograft.dataplane.replica.ReplicaState;
import io.lograft.metadata.op.InternalTopics;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Feeds the history with what leaders commit, and checks the replicas' own view of transactions against it. */
@NullMarked
final class TransactionalReplicas {
    private final SimulatedCluster cluster;
    private final TransactionHistory history;
    private int scans;

    TransactionalReplicas(SimulatedCluster cluster, TransactionHistory history) {
        this.cluster = cluster;
        this.history = history;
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
        TopicIdPartition id = replica.id();
        long highWatermark = replica.highWatermark();
        if (highWatermark > history.end(id)) {
            Invariants.batchesFrom(replica, history.end(id)).stream()
                    .map(RecordBatch::of)
                    .takeWhile(batch -> batch.nextOffset() <= highWatermark)
                    .forEach(batch -> history.onCommitted(id, batch));
        }
        // The history's offset never falls, and is at most the high watermark.
        long stable = replica.log().lastStableOffset(highWatermark);
        if (highWatermark == history.end(id) && stable != history.lastStableOffset(id)) {
            throw history.violated(
                    "LastStableOffset", id + " has " + stable + " instead of " + history.lastStableOffset(id));
        }
    }

    /** Reads every replica as a read_committed consumer would if it were the leader. For a healed cluster. */
    void checkAll() {
        cluster.nodes()
                .forEach(node -> node.visitPartitions(replica -> {
                    ReplicaLog log = replica.log();
                    if (!InternalTopics.isInternal(replica.metadata().topic())) {
                        if (log.highWatermark() == history.end(log.id())
                                && log.lastStableOffset(log.highWatermark()) != history.lastStableOffset(log.id())) {
                            throw history.violated(
                                    "ReplicaMatchesLog",
                                    log.id() + " on node " + node.id() + " has "
                                            + log.producers().describe(1));
                        }
                        scans++;
                        scan(log, log.logStartOffset());
                    }
                }));
        cluster.scheduler().runFor(100);
        cluster.scheduler().runUntil("all replicas are read", () -> scans == 0, 10_000);
    }

    private void scan(ReplicaLog log, long offset) {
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
                        history.onRead(log.id(), batch.wrap(buffer, at).baseOffset(), batch, "ReplicaMatchesLog");
                    }
                }
                scan(log, nextOffset);
            }

            @Override
            public void onError(ErrorCode code, String message) {
                if (offset >= log.logStartOffset()) {
                    throw history.violated("ReplicaMatchesLog", log.id() + ": " + message);
                }
                scan(log, log.logStartOffset());
            }
        });
    }
}
