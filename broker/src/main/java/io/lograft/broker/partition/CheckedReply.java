package io.lograft.broker.partition;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.CheckedProduce;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.AppendChecks;
import io.lograft.proto.v1.AppendVerdict;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** The reply to a gateway's batch with message IDs and conditions. Called on the partition's loop. */
public final class CheckedReply implements ProduceReply, CheckedProduce {
    private static final int RECORDS_MAX = 10_000;

    /** Gets the outcome once, on any loop. */
    public interface Target {
        void onChecked(AppendVerdict verdict);

        void onError(ErrorCode error, String message, LeaderHint leader);
    }

    private final AppendChecks checks;
    private final IntSupplier partitionCount;
    private final Consumer<Consumer<Boolean>> confirmLeadership;
    private final Target target;
    private AppendVerdict verdict = AppendVerdict.getDefaultInstance();

    CheckedReply(
            AppendChecks checks,
            IntSupplier partitionCount,
            Consumer<Consumer<Boolean>> confirmLeadership,
            Target target) {
        this.checks = checks;
        this.partitionCount = partitionCount;
        this.confirmLeadership = confirmLeadership;
        this.target = target;
    }

    /** Whether the checks describe the records of a batch that has no producer. */
    public static boolean fit(AppendChecks checks, ByteBuffer bytes) {
        if (!RecordBatch.isComplete(bytes, bytes.position())) {
            return false;
        }
        RecordBatch batch = RecordBatch.of(bytes);
        int count = batch.recordCount();
        return count <= RECORDS_MAX
                && !batch.hasProducerId()
                && batch.compression() == Compression.NONE
                && checks.getUnitRecordsList().stream().allMatch(records -> records > 0)
                && checks.getUnitRecordsList().stream()
                                .mapToLong(records -> records)
                                .sum()
                        == count
                && checks.getConditionsList().stream()
                        .allMatch(each -> each.getRecord() >= 0 && each.getRecord() < count);
    }

    @Override
    public Optional<CheckedProduce> checked() {
        return Optional.of(this);
    }

    @Override
    public AppendChecks checks() {
        return checks;
    }

    @Override
    public int partitionCount() {
        return partitionCount.getAsInt();
    }

    @Override
    public void onVerdict(AppendVerdict decided) {
        verdict = decided;
    }

    /** A caller that expects a later offset than this log has may have seen it at a new leader, so that is ruled out first. */
    @Override
    public void onAppended(long baseOffset) {
        if (verdict.getRefusalsCount() == 0 || !expectsLaterOffset()) {
            target.onChecked(verdict);
            return;
        }
        confirmLeadership.accept(leads -> {
            if (leads) {
                target.onChecked(verdict);
            } else {
                target.onError(
                        ErrorCode.NOT_LEADER,
                        "the leader could not confirm that it still leads; retry",
                        LeaderHint.UNKNOWN);
            }
        });
    }

    private boolean expectsLaterOffset() {
        Map<Integer, Long> expected = new HashMap<>();
        checks.getConditionsList()
                .forEach(each -> expected.put(
                        each.getRecord(),
                        Math.max(
                                each.hasExpectedEndOffset() ? each.getExpectedEndOffset() : -1,
                                each.hasExpectedKeyOffset() ? each.getExpectedKeyOffset() : -1)));
        return verdict.getRefusalsList().stream()
                .anyMatch(refusal -> refusal.hasActualOffset()
                        && expected.getOrDefault(refusal.getRecord(), -1L) > refusal.getActualOffset());
    }

    @Override
    public void onError(ErrorCode error, String message, LeaderHint leader) {
        target.onError(error, message, leader);
    }
}
