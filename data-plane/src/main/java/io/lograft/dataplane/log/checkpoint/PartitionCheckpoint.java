package io.lograft.dataplane.log.checkpoint;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.log.EpochStart;
import io.lograft.dataplane.log.LogHealth;
import io.lograft.dataplane.log.LogStore;
import java.util.ArrayList;
import java.util.List;

/** What a disk's checkpoint says about one partition. {@link #apply} is the only writer. */
public final class PartitionCheckpoint {
    private static final long NO_RESET = -1;

    private final TopicIdPartition id;
    private final String directory;
    private final EpochLog epochs = new EpochLog();
    private boolean flushAsync;
    private long recoveryPoint;
    private long highWatermark;
    private long localLogStartOffset;
    private long resetOffset = NO_RESET;
    private long cleanedTo;
    private long remoteStart = -1;
    private LogHealth health = LogHealth.GOOD;

    PartitionCheckpoint(CheckpointRecord.Registered registered) {
        id = registered.id();
        directory = registered.directory();
        flushAsync = registered.flushAsync();
    }

    void apply(CheckpointRecord record) {
        if (record instanceof CheckpointRecord.EpochBegun epoch) {
            epochs.assign(epoch.epoch(), epoch.startOffset());
        } else if (record instanceof CheckpointRecord.Truncated truncated) {
            epochs.truncateTo(truncated.endOffset());
            recoveryPoint = Math.min(recoveryPoint, truncated.endOffset());
            cleanedTo = Math.min(cleanedTo, truncated.endOffset());
        } else if (record instanceof CheckpointRecord.Positions positions) {
            recoveryPoint = positions.recoveryPoint();
            highWatermark = positions.highWatermark();
            localLogStartOffset = positions.localLogStartOffset();
            epochs.trimTo(localLogStartOffset);
        } else if (record instanceof CheckpointRecord.ResetBegun reset) {
            resetOffset = reset.offset();
        } else if (record instanceof CheckpointRecord.ResetDone && resetOffset != NO_RESET) {
            epochs.clear();
            recoveryPoint = resetOffset;
            localLogStartOffset = resetOffset;
            highWatermark = resetOffset;
            cleanedTo = resetOffset;
            remoteStart = -1;
            resetOffset = NO_RESET;
        } else if (record instanceof CheckpointRecord.HealthNoted noted) {
            health = noted.health();
        } else if (record instanceof CheckpointRecord.FlushNoted flush) {
            flushAsync = flush.flushAsync();
        } else if (record instanceof CheckpointRecord.Cleaned cleaned) {
            cleanedTo = cleaned.offset();
        } else if (record instanceof CheckpointRecord.RemoteStart remote) {
            remoteStart = remote.offset();
        }
    }

    public PartitionCheckpoint copy() {
        PartitionCheckpoint copy = new PartitionCheckpoint(new CheckpointRecord.Registered(id, directory, flushAsync));
        records().forEach(copy::apply);
        return copy;
    }

    /** The records that make this state from nothing. */
    List<CheckpointRecord> records() {
        List<CheckpointRecord> records = new ArrayList<>();
        records.add(new CheckpointRecord.Registered(id, directory, flushAsync));
        for (EpochStart epoch : epochs.tail(Integer.MAX_VALUE)) {
            records.add(new CheckpointRecord.EpochBegun(id, epoch.epoch(), epoch.startOffset()));
        }
        records.add(new CheckpointRecord.Positions(id, recoveryPoint, highWatermark, localLogStartOffset));
        if (remoteStart >= 0) {
            records.add(new CheckpointRecord.RemoteStart(id, remoteStart));
        }
        if (cleanedTo > 0) {
            records.add(new CheckpointRecord.Cleaned(id, cleanedTo));
        }
        if (resetOffset != NO_RESET) {
            records.add(new CheckpointRecord.ResetBegun(id, resetOffset));
        }
        if (health.state() != LogStore.Health.GOOD) {
            records.add(new CheckpointRecord.HealthNoted(id, health));
        }
        return records;
    }

    public TopicIdPartition id() {
        return id;
    }

    public String directory() {
        return directory;
    }

    public EpochLog epochs() {
        return epochs;
    }

    public boolean flushAsync() {
        return flushAsync;
    }

    /** Everything below was durable. */
    public long recoveryPoint() {
        return recoveryPoint;
    }

    public long highWatermark() {
        return highWatermark;
    }

    public long localLogStartOffset() {
        return localLogStartOffset;
    }

    /** Compaction has seen every key below. */
    public long cleanedTo() {
        return cleanedTo;
    }

    /** As in {@link CheckpointRecord.RemoteStart}. */
    public long remoteStart() {
        return remoteStart;
    }

    public boolean resetPending() {
        return resetOffset != NO_RESET;
    }

    public long resetOffset() {
        return resetOffset;
    }

    public LogHealth health() {
        return health;
    }
}
