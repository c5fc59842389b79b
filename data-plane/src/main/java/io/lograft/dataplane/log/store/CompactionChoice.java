package io.lograft.dataplane.log.store;

import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.segment.Segment;
import io.lograft.proto.batch.MessageIds;
import java.util.List;

/** Whether a log is to be compacted, and how far. Pure; the rules are Kafka's. */
final class CompactionChoice {
    /** A leader whose clock was further ahead than this does not hold up compaction with its stamps. */
    private static final long CLOCK_SLACK_MS = 3_600_000;

    private CompactionChoice() {}

    /** The segments that a pass takes, from the log's first one on; none if a pass is not worth it, or not allowed. */
    static List<Segment> of(LogState state, LogConfig config, long nowMs) {
        List<Segment> segments = cleanable(state, config, nowMs);
        long dirty = 0;
        long total = 0;
        boolean late = false;
        for (int i = 0; i < segments.size(); i++) {
            Segment segment = segments.get(i);
            total += segment.sizeBytes();
            if (segment.endOffset() > state.cleanedTo) {
                dirty += segment.sizeBytes();
                late |= nowMs - earliestMs(segments, i, config)
                        >= config.compaction().maxLagMs();
            }
        }
        boolean due = dirty > 0 && (late || dirty >= config.compaction().minDirtyRatio() * total);
        return due ? segments : List.of();
    }

    /** The segments of a pass for tombstones; none unless they include everything that was compacted before. */
    static List<Segment> forTombstones(LogState state, LogConfig config, long nowMs) {
        List<Segment> segments = cleanable(state, config, nowMs);
        boolean covered = !segments.isEmpty()
                && segments.get(0).baseOffset() < state.cleanedTo
                && segments.get(segments.size() - 1).endOffset() >= Math.min(state.cleanedTo, state.newestBase());
        return covered ? segments : List.of();
    }

    /** Sealed, durable, committed, under their names, older than the lag, and without message IDs that a new leader would have to read. */
    private static List<Segment> cleanable(LogState state, LogConfig config, long nowMs) {
        LogConfig.Compaction settings = config.compaction();
        long firstId = state.producers.nextMessageId(
                state.localLogStartOffset,
                MessageIds.firstLiveSecond(nowMs, config.indexing().messageIdWindowMs()));
        int count = 0;
        for (Segment segment : state.sealed) {
            boolean settled =
                    segment.endOffset() <= Math.min(state.lastStableOffset(state.highWatermark), state.durableOffset)
                            && state.retiring(segment.baseOffset()) == null;
            boolean young = settings.minLagMs() > 0 && segment.agedFromMs(nowMs) > nowMs - settings.minLagMs();
            boolean hasIds = segment.endOffset() > firstId
                    && nowMs - segment.writtenMs() <= config.indexing().messageIdWindowMs() + CLOCK_SLACK_MS;
            if (!settled || young || hasIds) {
                break;
            }
            count++;
        }
        return List.copyOf(state.sealed.subList(0, count));
    }

    /** No record of the segment is older than this; rather too early than too late. */
    private static long earliestMs(List<Segment> segments, int at, LogConfig config) {
        long latest = latestMs(segments.get(at));
        long own = latest - Math.min(config.rollMs(), latest);
        return at == 0 ? own : Math.max(own, Math.min(latestMs(segments.get(at - 1)), latest));
    }

    private static long latestMs(Segment segment) {
        return Math.min(segment.largestTimestampMs(), segment.writtenMs());
    }
}
