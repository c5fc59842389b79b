package io.lograft.dataplane.tier;

import io.lograft.base.EventLoop;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.log.RemoteLog;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.Tiering;
import io.lograft.proto.tier.v1.SpanningTransaction;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One replica's use of tiered storage. It costs an untiered one nothing. Owned by the partition's loop. */
public final class ReplicaTier implements RemoteLog {
    private final RemoteStorage storage;
    private final EventLoop loop;
    private final ReplicaLog log;
    private @Nullable RemoteReads reads;
    private @Nullable TierLeader leader;
    private @Nullable Reconciliation reconciliation;

    private ReplicaTier(RemoteStorage storage, EventLoop loop, ReplicaLog log) {
        this.storage = storage;
        this.loop = loop;
        this.log = log;
    }

    /** Serves the log's evicted records from now on. */
    public static ReplicaTier of(RemoteStorage storage, EventLoop loop, ReplicaLog log) {
        ReplicaTier tier = new ReplicaTier(storage, loop, log);
        log.tiered().ifPresent(tiered -> tiered.readEvictedFrom(tier));
        return tier;
    }

    /**
     * Whether the replica must wait before it leads in this epoch; {@code onDone} is called when it need not any more. Its log may be reset meanwhile,
     * between the other two calls.
     */
    public boolean reconcile(PartitionState state, Runnable onCutBegins, Runnable onCutDone, Runnable onDone) {
        Tiering tiering = state.config().tiering();
        boolean needed = tiering.isEnabled() || (tiering.mode() == Tiering.Mode.OFF && log.hasEvicted());
        if (reconciliation != null
                && reconciliation.leaderEpoch() == state.leaderEpoch()
                && (needed || reconciliation.isDone())) {
            return !reconciliation.isDone();
        }
        stop();
        if (needed) {
            reconciliation = new Reconciliation(
                    objects(),
                    log,
                    state,
                    new Reconciliation.Owner(onCutBegins, onCutDone, reads()::onManifest, onDone));
            reconciliation.start();
        }
        return needed;
    }

    /** The replica has begun to lead, or its metadata has changed within the leader epoch. */
    public void lead(PartitionState state, BooleanSupplier ready, Predicate<SpanningTransaction> endIfForgotten) {
        Tiering tiering = state.config().tiering();
        boolean deletes = tiering.mode() == Tiering.Mode.DELETE && storage.isConfigured();
        if (leader != null) {
            leader.onConfig(state.config());
        } else if (tiering.isEnabled() || deletes || log.hasEvicted()) {
            leader = new TierLeader(objects(), log, reads(), state, ready, endIfForgotten);
            leader.start();
        } else {
            log.tiered().ifPresent(tiered -> tiered.noteUploaded(0));
        }
    }

    /** The replica does not lead, and is not about to. */
    public void stop() {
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
