package io.lograft.metadata.image;

import io.lograft.proto.metadata.v1.LossCause;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Which losses need an operator's consent. Pure. */
@NullMarked
public final class LostData {
    private LostData() {}

    /** Whether the partition stays without a leader until its data returns or an operator accepts the loss. */
    public static boolean awaitsOperator(Map<String, String> configs, PartitionImage partition) {
        return !partition.hasLeader()
                && partition.isr().isEmpty()
                && partition.elr().isEmpty()
                && !needsNoOperator(partition.faults(), partition.lastKnownElr(), flushesAsync(configs));
    }

    /** Whether a topic with these settings acknowledges records before they are on disk. */
    public static boolean flushesAsync(Map<String, String> configs) {
        return "async".equals(configs.get("flush"));
    }

    /** Whether one of the last known ELR has all its files, and no other reaches further. */
    public static boolean needsNoOperator(
            List<ReplicaFault> faults, Collection<Integer> lastKnownElr, boolean flushAsync) {
        List<ReplicaFault> last = faults.stream()
                .filter(fault -> lastKnownElr.contains(fault.brokerId()))
                .toList();
        // A failed disk may have lost records that a replica on an unmounted one still has.
        boolean missing = last.stream().anyMatch(fault -> fault.cause() == LossCause.LOSS_CAUSE_MISSING_DATA);
        return last.stream()
                .filter(fault -> hasItsFiles(fault, flushAsync))
                .filter(fault -> !missing || fault.cause() != LossCause.LOSS_CAUSE_DISK_FAILURE)
                .anyMatch(fault -> last.stream().noneMatch(other -> other.reachesFurtherThan(fault)));
    }

    /** Below feature level 10 no cause is stored. A log with {@code flush=async} that is not empty then counts as after a power cut. */
    public static boolean hasItsFiles(ReplicaFault fault, boolean flushAsync) {
        return switch (fault.cause()) {
            case LOSS_CAUSE_POWER_CUT, LOSS_CAUSE_DISK_FAILURE -> true;
            case LOSS_CAUSE_UNSPECIFIED -> flushAsync && fault.kind() == FaultKind.LOSSY && fault.lastEpoch() >= 0;
            case LOSS_CAUSE_MISSING_DATA, UNRECOGNIZED -> false;
        };
    }
}
