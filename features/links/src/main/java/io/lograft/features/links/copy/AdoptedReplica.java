package io.lograft.features.links.copy;

import io.lograft.dataplane.api.Mirroring;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.log.EpochEnd;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.replica.ReplicaExtension;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** After a link has adopted a partition, drops the records that its source never had, before the replica takes any role. */
record AdoptedReplica(ReplicaExtension.Replica replica) implements ReplicaExtension {
    private static final Logger LOG = LogManager.getLogger(AdoptedReplica.class);

    @Override
    public boolean delaysRole(PartitionState state, boolean mayLackRecords) {
        Mirroring mirroring = state.mirroring();
        if (mirroring.mode() != Mirroring.Mode.MIRRORED || mirroring.sinceEpoch() == 0) {
            return false;
        }
        ReplicaLog log = replica.log();
        EpochEnd before = log.endOffsetFor(mirroring.sinceEpoch() - 1);
        if (before.epoch() < 0 || before.endOffset() <= mirroring.commonEnd()) {
            return false;
        }
        LOG.warn(
                "{}: truncating from {} to {}, where the log of its link's source differs",
                log.id(),
                log.endOffset(),
                mirroring.commonEnd());
        replica.onTruncationBegins();
        if (log.localLogStartOffset() > mirroring.commonEnd()) {
            log.resetTo(mirroring.commonEnd(), replica::onTruncated);
        } else {
            log.truncateTo(mirroring.commonEnd(), replica::onTruncated);
        }
        return true;
    }
}
