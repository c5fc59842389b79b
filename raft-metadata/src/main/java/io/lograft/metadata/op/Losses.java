package io.lograft.metadata.op;

import io.lograft.metadata.image.FaultKind;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.ReplicaFault;
import io.lograft.proto.metadata.v1.LossCause;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Which losses need an operator's consent, and which elections may have lost acknowledged records. Pure. */
@NullMarked
public final class Losses {
    /** Why a replica that may lack acknowledged records was elected. */
    public enum Election {
        /** An operator accepted the loss. */
        ACCEPTED,
        /** An unclean election, on request or by the topic's setting. */
        UNCLEAN,
        /** All in-sync replicas lost power with {@code flush=async}. */
        FLUSH_ASYNC,
        /** The disks of all in-sync replicas had failed, and no record is known to be missing. */
        DISK_FAILURE
    }

    private Losses() {}

    /** Whether the partition stays without a leader until its data returns or an operator accepts the loss. */
    public static boolean awaitsOperator(Map<String, String> configs, PartitionImage partition) {
        return !partition.hasLeader()
                && partition.isr().isEmpty()
                && partition.elr().isEmpty()
                && !needsNoOperator(partition.faults(), partition.lastKnownElr(), TopicConfigs.flushesAsync(configs));
    }

    /** What the change of a partition says about its records; empty unless it elects a leader that may lack some. */
    public static Optional<Election> election(
            Map<String, String> configs, PartitionImage before, PartitionImage after) {
        int leader = after.leader();
        boolean hadEverything = before.isr().contains(leader) || before.elr().contains(leader);
        if (!after.hasLeader() || !after.recovering() || (hadEverything && before.recovering())) {
            return Optional.empty();
        }
        if (!before.isr().isEmpty() || !before.elr().isEmpty() || TopicConfigs.allowsUncleanElection(configs)) {
            return Optional.of(Election.UNCLEAN);
        }
        if (awaitsOperator(configs, before)) {
            return Optional.of(Election.ACCEPTED);
        }
        ReplicaFault fault = before.fault(leader);
        boolean diskFailed = fault != null && fault.cause() == LossCause.LOSS_CAUSE_DISK_FAILURE;
        return Optional.of(diskFailed ? Election.DISK_FAILURE : Election.FLUSH_ASYNC);
    }

    /** Whether one of the last known ELR has all its files, and no other reaches further. */
    static boolean needsNoOperator(List<ReplicaFault> faults, Collection<Integer> lastKnownElr, boolean flushAsync) {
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
    static boolean hasItsFiles(ReplicaFault fault, boolean flushAsync) {
        return switch (fault.cause()) {
            case LOSS_CAUSE_POWER_CUT, LOSS_CAUSE_DISK_FAILURE -> true;
            case LOSS_CAUSE_UNSPECIFIED -> flushAsync && fault.kind() == FaultKind.LOSSY && fault.lastEpoch() >= 0;
            case LOSS_CAUSE_MISSING_DATA, UNRECOGNIZED -> false;
        };
    }
}
