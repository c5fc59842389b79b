package io.lograft.features.tiering.partition;

import io.lograft.base.EventLoop;
import io.lograft.client.BrokerStorage.Replica;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.log.RemoteLog;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.Tiering;
import io.lograft.dataplane.replica.ReplicaExtension;
import org.jspecify.annotations.Nullable;

/** One replica's use of tiered storage. It costs an untiered one nothing. Owned by the partition's loop. */
public final class ReplicaTier implements RemoteLog, ReplicaExtension {
    private final RemoteStorage storage;
    private final EventLoop loop;
    private final ReplicaLog log;
    private final Replica replica;
    private @Nullable RemoteReads reads;
    private @Nullable TierLeader leader;
    private @Nullable Reconciliation reconciliation;

    private ReplicaTier(RemoteStorage storage, Replica replica) {
        this.storage = storage;
        this.replica = replica;
        this.loop = replica.loop();
        this.log = replica.log();
    }

    /** Serves the log's evicted records from now on. */
    public static ReplicaTier of(RemoteStorage storage, Replica replica) {
        ReplicaTier tier = new ReplicaTier(storage, replica);
        replica.log().tiered().ifPresent(tiered -> tiered.readEvictedFrom(tier));
        return tier;
    }

    /** A leader that may lack committed records first compares its log with tiered storage, which may reset the log. */
    @Override
    public boolean delaysRole(PartitionState state, boolean mayLackRecords) {
        if (!mayLackRecords) {
            onStopped();
            return false;
        }
        Tiering tiering = state.config().tiering();
        boolean needed = tiering.isEnabled() || (tiering.mode() == Tiering.Mode.OFF && log.hasEvicted());
        if (reconciliation != null
                && reconciliation.leaderEpoch() == state.leaderEpoch()
                && (needed || reconciliation.isDone())) {
            return !reconciliation.isDone();
        }
        onStopped();
        if (needed) {
            reconciliation = new Reconciliation(
                    objects(),
                    log,
                    state,
                    new Reconciliation.Owner(
                            replica::onTruncationBegins, replica::onTruncated, reads()::onManifest, replica::resume));
            reconciliation.start();
        }
        return needed;
    }

    @Override
    public void onLeading(PartitionState state, Leader role) {
        Tiering tiering = state.config().tiering();
        boolean deletes = tiering.mode() == Tiering.Mode.DELETE && storage.isConfigured();
        if (leader != null) {
            leader.onConfig(state.config());
        } else if (tiering.isEnabled() || deletes || log.hasEvicted()) {
            leader = new TierLeader(objects(), log, reads(), state, role::isReady, role::endIfForgotten);
            leader.start();
        } else {
            log.tiered().ifPresent(tiered -> tiered.noteUploaded(0));
        }
    }

    @Override
    public void onStopped() {
        if (leader != null) {
            leader.close();
            leader = null;
        }
        if (reconciliation != null) {
            reconciliation.close();
            reconciliation = null;
        }
    }

    @Override
    public void read(long offset, long boundOffset, int maxBytes, boolean committed, ReplicaLog.ReadCallback callback) {
        reads().read(offset, boundOffset, maxBytes, committed, callback);
    }

    @Override
    public long endOfEpoch(int epoch) {
        return reads().endOfEpoch(epoch);
    }

    @Override
    public long endOfLoadedEpoch(int epoch) {
        long end = reads == null ? 0 : reads.endOfLoadedEpoch(epoch);
        return end == 0 && leader != null && leader.awaitsBackup() ? -1 : end;
    }

    @Override
    public void offsetForTimestamp(long timestampMs, long boundOffset, ReplicaLog.TimestampCallback callback) {
        reads().offsetForTimestamp(timestampMs, boundOffset, callback);
    }

    private RemoteReads reads() {
        if (reads == null) {
            reads = new RemoteReads(objects(), log);
        }
        return reads;
    }

    private PartitionObjects objects() {
        return new PartitionObjects(storage.bucket(loop), log.id());
    }
}
