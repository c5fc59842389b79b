package io.lograft.metadata.op;

import io.lograft.metadata.image.LostData;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.ReplicaFault;
import io.lograft.proto.metadata.v1.LossCause;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Which elections may have lost acknowledged records. Pure. */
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
        if (LostData.awaitsOperator(configs, before)) {
            return Optional.of(Election.ACCEPTED);
        }
        ReplicaFault fault = before.fault(leader);
        boolean diskFailed = fault != null && fault.cause() == LossCause.LOSS_CAUSE_DISK_FAILURE;
        return Optional.of(diskFailed ? Election.DISK_FAILURE : Election.FLUSH_ASYNC);
    }
}
