package io.lograft.torture.sim;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Reads a quiet replica as a cluster link does, so that only markers decide transactions, and checks the ends of its leader epochs. */
@NullMarked
final class UncommittedScan implements ReplicaLog.ReadCallback {
    private final Region region;
    private final String invariant;
    private final ReplicaLog log;
    private final LogLedger expected;
    private final LogLedger seen = new LogLedger();
    private long offset;
    private int epoch = -1;
    private boolean done;

    private UncommittedScan(Region region, String invariant, ReplicaLog log, LogLedger expected) {
        this.region = region;
        this.invariant = invariant;
        this.log = log;
        this.expected = expected;
    }

    static void ofAllReplicas(Region region, String invariant, List<LogLedger> expected) {
        List<UncommittedScan> scans = new ArrayList<>();
        region.cluster()
                .nodes()
                .forEach(node -> node.visitPartitions(replica -> {
                    if (replica.metadata().topic().equals(Workload.TOPIC)
                            && !replica.metadata().config().compact()) {
                        UncommittedScan scan = new UncommittedScan(
                                region,
                                invariant,
                                replica.log(),
                                expected.get(replica.id().partition()));
                        scans.add(scan);
                        scan.readFrom(replica.log().logStartOffset());
                    }
                }));
        region.cluster().scheduler().runFor(100);
        region.cluster()
                .scheduler()
                .runUntil("all replicas are read", () -> scans.stream().allMatch(scan -> scan.done), 10_000);
    }

    private void readFrom(long next) {
        offset = next;
        if (offset < log.endOffset()) {
            log.read(offset, log.endOffset(), 1_000, this);
            return;
        }
        done = true;
        for (LogLedger.Entry entry : seen.between(Math.min(log.logStartOffset(), seen.end()), seen.end())) {
            if (entry.offset() >= seen.stableEnd() || seen.isVisible(entry) != expected.isVisible(entry)) {
                throw region.invariants().violated(invariant, log.id() + " lacks the right marker for " + entry);
            }
        }
    }

    @Override
    public void onBatches(List<ByteBuffer> buffers, long nextOffset) {
        RecordBatch batch = new RecordBatch();
        for (ByteBuffer buffer : buffers) {
            for (int at = buffer.position(); at < buffer.limit(); at = batch.endPosition()) {
                seen.add(batch.wrap(buffer, at));
                checkEpoch(batch);
            }
        }
        readFrom(nextOffset);
    }

    private void checkEpoch(RecordBatch batch) {
        boolean evicted = batch.baseOffset() >= log.logStartOffset() && batch.baseOffset() < log.localLogStartOffset();
        if (evicted
                && epoch >= 0
                && epoch < batch.leaderEpoch()
                && log.endOffsetFor(epoch).epoch() < 0
                && log.endOfOlderEpoch(epoch) != batch.baseOffset()) {
            throw region.invariants()
                    .violated(
                            invariant,
                            "epoch " + epoch + " of " + log.id() + " ends at " + batch.baseOffset() + ", not "
                                    + log.endOfOlderEpoch(epoch));
        }
        epoch = batch.leaderEpoch();
    }

    @Override
    public void onError(ErrorCode code, String message) {
        if (offset >= log.logStartOffset()) {
            throw region.invariants().violated(invariant, log.id() + ": " + message);
        }
        // Retention has overtaken the scan.
        done = true;
    }
}
