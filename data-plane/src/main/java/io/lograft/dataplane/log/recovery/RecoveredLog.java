package io.lograft.dataplane.log.recovery;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.log.LogHealth;
import io.lograft.dataplane.log.checkpoint.EpochLog;
import io.lograft.dataplane.log.producer.ProducerTable;
import io.lograft.dataplane.log.segment.Segment;
import io.lograft.dataplane.log.segment.SegmentIndex;
import java.util.List;

/**
 * A log with data that is not open: as recovery left it, or as it was closed.
 *
 * @param directory name of its directory
 * @param sealed sealed segments in order
 * @param activeBase base offset of the segment that takes appends
 * @param activeIndex its index, complete
 * @param persistedBlocks how many of the index's blocks are in its file
 * @param localLogStartOffset first offset
 * @param endOffset next offset; everything below is durable
 * @param highWatermark as last noted, at most the end
 * @param flushAsync whether the checkpoint has it as acknowledged before durable
 * @param cleanedTo compaction has seen every key below
 * @param activeCreatedMs no append to the newest segment was earlier
 * @param activeWrittenMs time of the last append to it; an estimate after a restart
 * @param remoteStart first offset if tiered storage has records before {@code localLogStartOffset}, else -1
 */
public record RecoveredLog(
        TopicIdPartition id,
        String directory,
        List<Segment> sealed,
        long activeBase,
        SegmentIndex activeIndex,
        int persistedBlocks,
        long localLogStartOffset,
        long endOffset,
        long highWatermark,
        EpochLog epochs,
        ProducerTable producers,
        boolean flushAsync,
        LogHealth health,
        long cleanedTo,
        long activeCreatedMs,
        long activeWrittenMs,
        long remoteStart) {}
