package io.lograft.dataplane.log.store;

import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.Tiering;
import io.lograft.dataplane.log.compaction.CompactedSegment;
import io.lograft.dataplane.log.compaction.CompactionPlan;
import io.lograft.dataplane.log.scrub.ScrubTask;
import io.lograft.dataplane.log.segment.ActiveSegment;
import io.lograft.dataplane.log.segment.IndexFile;
import io.lograft.dataplane.log.segment.Segment;
import io.lograft.dataplane.log.segment.SegmentIndex;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps one log as small as its topic's settings say, and sound: retention, and the loop's side of compaction and of
 * scrubbing. Owned by the partition's loop.
 */
final class LogUpkeep implements CompactionPlan.Owner, ScrubTask.Owner {
    /** A log that cannot be compacted is left alone for this many upkeep intervals. */
    private static final long PAUSE_ROUNDS = 40;

    /** A segment is read again at most once in so long. */
    private static final long SCRUB_CYCLE_MS = 24L * 60 * 60 * 1000;

    private static final long UNKNOWN_HORIZON = Long.MIN_VALUE;

    private final LogState state;
    private final LoopLogs loops;
    private final LogJobs jobs;
    private final SegmentRoller roller;
    private final LogReader reader;
    private final AbortedIndex aborted;
    private final Host host;
    private boolean compacting;
    private long pausedUntilMs = Long.MIN_VALUE;

    /** When the next tombstone expires. Stored only in the batches, so a restart is followed by a scan. */
    private long deleteHorizonMs = UNKNOWN_HORIZON;

    private boolean scrubbing;
    private long scrubbedTo;
    private long scrubCycleMs = Long.MIN_VALUE;

    /** The log. */
    interface Host {
        /** Its newest segment's file is open and nothing is being cut. */
        boolean isOpen();

        /** Its newest segment's file has not been opened. */
        boolean isIdle();

        /** Opens it. */
        void prepare();

        LogConfig config();

        LogStart start();

        void onCorrupt(String detail);
    }

    LogUpkeep(
            LogState state,
            LoopLogs loops,
            LogJobs jobs,
            SegmentRoller roller,
            LogReader reader,
            AbortedIndex aborted,
            Host host) {
        this.aborted = aborted;
        this.state = state;
        this.loops = loops;
        this.jobs = jobs;
        this.roller = roller;
        this.reader = reader;
        this.host = host;
    }

    /** Does what is due. */
    void round(long nowMs) {
        if (!host.isOpen() && !host.isIdle()) {
            return;
        }
        long expirationMs = loops.context().producers().expirationMs();
        state.producers.expire(nowMs - expirationMs);
        state.producers
                .files()
                .expire(nowMs, loops.loop().clock().monotonicMs(), expirationMs)
                .forEach(jobs::deleteEvicted);
        aborted.trim();
        if (host.config().tiering().mode() == Tiering.Mode.DELETE && state.uploadedEnd == 0) {
            // The leader is deleting the store's records, and may have evicted fewer than this replica.
            host.start().advance(state.localLogStartOffset);
        }
        freeDeletedSegments(nowMs);
        if (host.config().delete()) {
            retain(nowMs);
        }
        if (!host.config().compact()) {
            evict(host.config().tiering(), nowMs);
        } else if (!state.hasEvicted()) {
            // Tombstones would expire while evicted records still have their keys.
            compact(nowMs);
        }
        scrub(nowMs);
    }

    /**
     * Deletes what the topic's settings no longer keep. A newest segment that is too old as a whole is sealed, for the
     * next round to delete.
     */
    private void retain(long nowMs) {
        host.start().advance(Retention.startOf(state, host.config(), nowMs));
        if (Retention.isNewestExpired(state, host.config().retentionMs(), nowMs)) {
            rollNewest(nowMs);
        }
    }

    private void evict(Tiering tiering, long nowMs) {
        if (tiering.isEnabled()) {
            host.start().evictBelow(Retention.localStartOf(state, tiering, nowMs));
            if (state.uploadedEnd >= state.endOffset
                    && Retention.isNewestExpired(state, tiering.localRetentionMs(), nowMs)) {
                rollNewest(nowMs);
            }
        }
    }

    /** A newest segment whose records were all deleted is sealed, for a later round to delete. */
    private void freeDeletedSegments(long nowMs) {
        host.start().advance(state.logStartOffset());
        if (state.localLogStartOffset == state.endOffset && state.endOffset > state.newestBase()) {
            rollNewest(nowMs);
        }
    }

    private void rollNewest(long nowMs) {
        if (host.isIdle()) {
            host.prepare();
        } else if (host.isOpen()) {
            roller.rollWhenReady(nowMs);
        }
    }

    // ------------------------------------------------------------------------------------------------ scrubbing

    /** Offers the next segment; after the last one, begins again with the first once the cycle is over. */
    private void scrub(long nowMs) {
        if (scrubbing || !loops.context().scrubber().isEnabled()) {
            return;
        }
        if (scrubbedTo == 0) {
            if (nowMs < scrubCycleMs + SCRUB_CYCLE_MS) {
                return;
            }
            scrubCycleMs = nowMs;
        }
        for (Segment segment : state.sealed) {
            if (segment.endOffset() > scrubbedTo && state.retiring(segment.baseOffset()) == null) {
                scrubbing = true;
                loops.context()
                        .scrubber()
                        .offer(new ScrubTask(state.files, loops.loop(), this, segment, state.generation, state.layout));
                return;
            }
        }
        scrubbedTo = 0;
    }

    @Override
    public void onScrubbed(ScrubTask task, String damage) {
        scrubbing = false;
        scrubbedTo = task.segment().endOffset();
        boolean same = task.generation() == state.generation
                && task.layout() == state.layout
                && state.sealed.contains(task.segment());
        if (damage != null && same) {
            host.onCorrupt(damage);
        } else if (host.isOpen() || host.isIdle()) {
            scrub(loops.nowMs());
        }
    }

    // ------------------------------------------------------------------------------------------------ compaction

    private void compact(long nowMs) {
        if (roller.isDueByAge(host.config(), nowMs)) {
            rollNewest(nowMs);
        }
        if (compacting || nowMs < pausedUntilMs) {
            return;
        }
        List<Segment> segments = CompactionChoice.of(state, host.config(), nowMs);
        boolean scanOnly = segments.isEmpty() && deleteHorizonMs == UNKNOWN_HORIZON;
        if (segments.isEmpty() && nowMs >= deleteHorizonMs) {
            segments = CompactionChoice.forTombstones(state, host.config(), nowMs);
        }
        if (segments.isEmpty()) {
            return;
        }
        if (scanOnly) {
            segments = segments.stream()
                    .filter(segment -> segment.baseOffset() < state.cleanedTo)
                    .toList();
        }
        if (!scanOnly && !host.isOpen()) {
            host.prepare();
            return;
        }
        compacting = true;
        offer(segments, scanOnly, nowMs);
    }

    private void offer(List<Segment> segments, boolean scanOnly, long nowMs) {
        int generation = state.generation;
        long cleanedTo = Math.max(state.cleanedTo, segments.get(0).baseOffset());
        aborted.findSome(cleanedTo, segments.get(segments.size() - 1).endOffset(), found -> {
            compacting = found.isPresent() && (host.isOpen() || host.isIdle());
            if (compacting) {
                loops.context()
                        .cleaner()
                        .offer(new CompactionPlan(
                                state.files,
                                loops.loop(),
                                this,
                                host.config(),
                                generation,
                                segments,
                                state.localLogStartOffset,
                                cleanedTo,
                                nowMs,
                                state.producers.neededHeaders(),
                                found.get(),
                                scanOnly));
            }
        });
    }

    @Override
    public boolean onCompacted(CompactionPlan plan, CompactedSegment compacted) {
        int at = state.sealed.indexOf(compacted.sources().get(0));
        int count = compacted.sources().size();
        boolean same = host.isOpen()
                && plan.generation() == state.generation
                && at >= 0
                && at + count <= state.sealed.size()
                && state.sealed.subList(at, at + count).equals(compacted.sources());
        if (!same) {
            return false;
        }
        Segment replacement = compacted.segment();
        List<Segment> sealed = new ArrayList<>(state.sealed.subList(0, at));
        sealed.add(replacement);
        sealed.addAll(state.sealed.subList(at + count, state.sealed.size()));
        state.sealed = sealed;
        state.layout++;
        state.tail.dropBelow(replacement.endOffset());
        reader.forget();
        ActiveSegment open = new ActiveSegment(
                compacted.file(),
                compacted.uuid(),
                compacted.createdMs(),
                replacement.baseOffset(),
                compacted.index(),
                false);
        open.retire();
        state.retiring.add(open);
        SegmentIndex index = compacted.index();
        ByteBuffer frames = IndexFile.encodeFrames(index, 0, index.blocks(), replacement.largestTimestampMs(), true);
        List<Long> replaced =
                compacted.sources().stream().map(Segment::baseOffset).skip(1).toList();
        jobs.replace(open, frames, replaced);
        return true;
    }

    @Override
    public void onDamagedSource(CompactionPlan plan, Segment source, String detail) {
        boolean stillThere = plan.generation() == state.generation
                && state.sealed.contains(source)
                && state.retiring(source.baseOffset()) == null;
        if (stillThere) {
            host.onCorrupt(detail);
        }
    }

    @Override
    public void onPassEnded(CompactionPlan plan, CompactionPlan.PassResult result) {
        compacting = false;
        if (result.ending() != CompactionPlan.Ending.COMPLETE) {
            boolean blocked = result.ending() == CompactionPlan.Ending.BLOCKED;
            pausedUntilMs =
                    blocked ? plan.nowMs() + PAUSE_ROUNDS * loops.context().upkeepIntervalMs() : Long.MIN_VALUE;
            return;
        }
        deleteHorizonMs = result.deleteHorizonMs();
        if (plan.scanOnly()) {
            return;
        }
        if (plan.generation() == state.generation && result.cleanedTo() > state.cleanedTo) {
            state.cleanedTo = result.cleanedTo();
            jobs.noteCleaned(state.cleanedTo);
        }
        if (result.cleanedTo() < plan.end()) {
            round(loops.nowMs());
        }
    }
}
