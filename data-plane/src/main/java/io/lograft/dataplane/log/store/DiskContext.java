package io.lograft.dataplane.log.store;

import io.lograft.base.Clock;
import io.lograft.base.Disk;
import io.lograft.base.Rng;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.WorkerPool;
import io.lograft.dataplane.log.DerivedFiles;
import io.lograft.dataplane.log.checkpoint.CheckpointLog;
import io.lograft.dataplane.log.compaction.DiskCleaner;
import io.lograft.dataplane.log.disk.DiskJobs;
import io.lograft.dataplane.log.disk.SpaceGuard;
import io.lograft.dataplane.log.producer.ProducerBudget;
import io.lograft.dataplane.log.producer.ProducerTable;
import io.lograft.dataplane.log.read.ReadThrottle;
import io.lograft.dataplane.log.scrub.DiskScrubber;
import io.lograft.dataplane.log.segment.DirectWrites;
import io.lograft.dataplane.log.segment.LogFiles;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/** What the logs of one disk share. */
record DiskContext(
        Disk disk,
        Clock clock,
        Rng rng,
        Path directory,
        DiskJobs jobs,
        GentleDeletion deletion,
        CheckpointLog checkpoints,
        SpaceGuard space,
        WorkerPool flushers,
        LongConsumer syncs,
        WorkerPool readers,
        ReadThrottle throttle,
        WorkerPool repairer,
        DiskJobs.Outcome outcome,
        DiskCleaner cleaner,
        DiskScrubber scrubber,
        ProducerBudget producers,
        long upkeepIntervalMs,
        StallDetector stalls,
        DiskJournal journal,
        DirectWrites directWrites) {
    void trackProducers(TopicIdPartition id, ProducerTable table) {
        producers.track(directory, id, table, eviction -> {
            StallDetector.Call call = stalls.begin();
            try {
                return eviction.run();
            } finally {
                stalls.end(call);
            }
        });
        limitProducers(table, clock.wallMs());
    }

    /** Not on the readers, where cold reads could delay it. */
    void limitProducers(ProducerTable grown, long nowMs) {
        producers.enforce(grown, flushers, nowMs);
    }

    /** With {@link #awaitEviction}, must precede any rebuild of the table from the log's files. */
    void retireProducers(TopicIdPartition id) {
        producers.retire(directory, id);
    }

    void awaitEviction(TopicIdPartition id) {
        producers.awaitEviction(directory, id);
    }

    LogFiles files(String name, TopicIdPartition id) {
        return new LogFiles(disk, clock, rng, directory.resolve(name), id);
    }

    DerivedFiles derivedFiles(Path replica) {
        return new DerivedFiles(disk, replica, readers, rng, () -> !space.isFull());
    }
}
