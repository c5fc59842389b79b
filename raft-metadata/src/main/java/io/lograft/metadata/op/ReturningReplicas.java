package io.lograft.metadata.op;

import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.DirectoryMark;
import io.lograft.metadata.image.FaultKind;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.LostData;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.ReplicaFault;
import io.lograft.proto.internal.v1.DirectoryHistory;
import io.lograft.proto.internal.v1.Register;
import io.lograft.proto.internal.v1.ReplicaHealth;
import io.lograft.proto.internal.v1.ReplicaState;
import io.lograft.proto.metadata.v1.LossCause;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the replicas of a broker's new incarnation are those that the controller knew. Pure.
 *
 * <p>A broker records its incarnation in every data directory before it registers, and each mark before it publishes
 * it. A directory that lacks the mark at which a replica was last seen is therefore a replacement or an older copy, and
 * one that has it is the original.
 */
@NullMarked
final class ReturningReplicas {
    private final BrokerImage old;
    private final List<DirectoryHistory> histories;
    private final boolean directoryUnusable;
    private final boolean directoryLost;

    /** @param directoryLost whether a directory of the previous registration is not online */
    ReturningReplicas(FeatureLevel level, BrokerImage old, Register body, boolean directoryLost) {
        this.old = old;
        // Below that level, the previous incarnation may have run a release that records nothing.
        this.histories = level.number() >= FeatureLevel.ACCEPTED_LOSS ? body.getHistoriesList() : List.of();
        this.directoryUnusable = body.getUnusableDirectories() > 0;
        this.directoryLost = directoryLost;
    }

    /** The mark of a directory that has the replica as the controller knows it; {@link DirectoryMark#NONE} if none has. */
    static DirectoryMark lastSeen(BrokerImage broker, PartitionImage partition) {
        ReplicaFault fault = partition.fault(broker.id());
        if (fault == null || fault.kind() == FaultKind.CUT) {
            return broker.directoryMark();
        }
        boolean wasPresent = fault.kind() == FaultKind.LOSSY && LostData.hasItsFiles(fault, false);
        return wasPresent ? broker.directoryMark() : fault.lastSeen();
    }

    /** @param report null if the broker did not find the replica */
    void judge(PartitionImage partition, @Nullable ReplicaHealth report, PartitionTransition transition) {
        DirectoryMark last = lastSeen(old, partition);
        if (report == null ? directoryUnusable : report.getState() == ReplicaState.REPLICA_STATE_OFFLINE) {
            transition.fault(
                    new ReplicaFault(old.id(), FaultKind.OFFLINE, -1, 0, LossCause.LOSS_CAUSE_UNSPECIFIED, last));
            return;
        }
        boolean verifiable = !histories.isEmpty() && !last.equals(DirectoryMark.NONE);
        boolean original = verifiable && (report == null ? allDirectoriesSaw(last) : directorySaw(report, last));
        if (!original && (verifiable || (report == null && directoryLost))) {
            transition.fault(new ReplicaFault(
                    old.id(),
                    FaultKind.LOSSY,
                    report == null ? -1 : report.getLastEpoch(),
                    report == null ? 0 : report.getEndOffset(),
                    LossCause.LOSS_CAUSE_MISSING_DATA,
                    last));
            return;
        }
        ReplicaFault known = partition.fault(old.id());
        if (original && known != null && known.cause() == LossCause.LOSS_CAUSE_MISSING_DATA) {
            transition.restored(old.id());
        }
        if (report == null) {
            transition.returned(old.id());
        } else if (report.getState() == ReplicaState.REPLICA_STATE_GOOD) {
            transition.returned(old.id());
            if (report.getLastEpoch() >= 0) {
                transition.reaches(old.id(), report.getLastEpoch(), report.getEndOffset());
            }
        } else {
            ReplicaStates.apply(transition, old.id(), report, DirectoryMark.NONE);
        }
    }

    private boolean directorySaw(ReplicaHealth report, DirectoryMark last) {
        int index = report.getDirectory();
        return index >= 0 && index < histories.size() && saw(histories.get(index), last);
    }

    /** A replica that was never written has no files, so only all directories together show that nothing is missing. */
    private boolean allDirectoriesSaw(DirectoryMark last) {
        List<DirectoryHistory> current =
                histories.stream().filter(history -> saw(history, last)).toList();
        return !current.isEmpty()
                && current.size()
                        >= current.get(0)
                                .getIncarnationsOrThrow(last.incarnation())
                                .getDirectories();
    }

    private static boolean saw(DirectoryHistory history, DirectoryMark last) {
        return history.containsIncarnations(last.incarnation())
                && history.getIncarnationsOrThrow(last.incarnation()).getMark() >= last.mark();
    }
}
