package io.lograft.features.queues.window;

import com.google.protobuf.InvalidProtocolBufferException;
import io.lograft.proto.group.v1.ShareClaim;
import io.lograft.proto.group.v1.SharePage;
import io.lograft.proto.group.v1.ShareRun;
import io.lograft.proto.group.v1.ShareRunState;
import io.lograft.proto.group.v1.ShareWindow;
import io.lograft.proto.v1.QueuePartition;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes and reads the stored form of windows. Pure. */
public final class StoredWindows {
    /** A record with this many failed attempts is reported. So is one that waits out a backoff for longer than the default takes to get there. */
    private static final int FAILURES_MIN = 3;

    private static final long BACKOFF_MS_MIN = 4_000;

    /** Below feature level 10, this end of a delay marks a suspect. Older nodes see a record that is due. A suspect in its backoff has no mark. */
    private static final long SUSPECT_MARK_MS = 1;

    /** Every write repeats the reasons of the dead records, so only the oldest ones are stored. */
    private static final int REASON_CHARACTERS_MAX = 16 << 10;

    private StoredWindows() {}

    /** The oldest record that waits for a worker, or the window's end. {@code dueMs} is the end of its delay or backoff, or 0. */
    public record Oldest(long offset, long dueMs) {}

    private record Run(
            long offset,
            long gap,
            int deliveries,
            ShareRunState state,
            long notBeforeMs,
            boolean suspect,
            boolean delayChosen,
            long lockId,
            String reason) {}

    public static ShareWindow parse(ShareClaim claim) {
        try {
            return ShareWindow.parseFrom(claim.getWindow());
        } catch (InvalidProtocolBufferException foreign) {
            throw new IllegalStateException("a share group's window cannot be read", foreign);
        }
    }

    static ArrayDeque<Slot> slots(long startOffset, ShareWindow stored, long endOffset) {
        ArrayDeque<Slot> slots = new ArrayDeque<>(0);
        long offset = startOffset;
        for (ShareRun run : stored.getRunsList()) {
            offset += run.getGap();
            for (long end = Math.min(endOffset, offset + run.getLength()); offset < end; offset++) {
                Slot slot = new Slot(offset);
                slot.deliveries = (short) (run.getDeliveries() + (run.getLockId() == 0 ? 0 : 1));
                slot.suspect = run.getSuspect() || run.getNotBeforeMs() == SUSPECT_MARK_MS;
                slot.dueMs = run.getNotBeforeMs();
                slot.state = switch (run.getState()) {
                    case SHARE_RUN_STATE_REJECTED -> Slot.State.REJECTED;
                    case SHARE_RUN_STATE_EXHAUSTED -> Slot.State.EXHAUSTED;
                    default -> run.getLockId() == 0 ? Slot.State.AVAILABLE : Slot.State.ACQUIRED;
                };
                slot.delayChosen = run.getDelayChosen();
                slot.lockId = run.getLockId();
                slot.reason = run.getReason();
                slots.add(slot);
            }
        }
        return slots;
    }

    /** A delivery in progress is not counted: if its leader fails, it may never have reached the worker. */
    static void addRuns(
            ShareWindow.Builder stored,
            long startOffset,
            List<Collection<Slot>> parts,
            boolean withSuspects,
            long nowMs) {
        Run run = null;
        int reasonCharacters = 0;
        long next = startOffset;
        for (Collection<Slot> part : parts) {
            for (Slot slot : part) {
                boolean acquired = slot.state == Slot.State.ACQUIRED;
                int deliveries = slot.deliveries - (acquired ? 1 : 0);
                long notBeforeMs = acquired || slot.isDead() ? 0 : slot.dueMs;
                if (slot.lockId != 0) {
                    notBeforeMs = slot.dueMs == Slot.UNSENT ? nowMs + slot.lockMs : slot.dueMs;
                }
                String reason = reasonCharacters < REASON_CHARACTERS_MAX ? slot.reason : "";
                ShareRunState state = stateOf(slot);
                boolean suspect = withSuspects && slot.suspect;
                if (slot.suspect && !withSuspects && !slot.isDead()) {
                    notBeforeMs = Math.max(notBeforeMs, SUSPECT_MARK_MS);
                }
                if (run == null
                        || slot.offset != next
                        || run.deliveries() != deliveries
                        || run.state() != state
                        || run.suspect() != suspect
                        || run.delayChosen() != slot.delayChosen
                        || run.notBeforeMs() != notBeforeMs
                        || run.lockId() != slot.lockId
                        || !run.reason().equals(reason)) {
                    end(stored, run, next);
                    run = new Run(
                            slot.offset,
                            slot.offset - next,
                            deliveries,
                            state,
                            notBeforeMs,
                            suspect,
                            slot.delayChosen,
                            slot.lockId,
                            reason);
                    reasonCharacters += reason.length();
                }
                next = slot.offset + 1;
            }
        }
        end(stored, run, next);
    }

    private static void end(ShareWindow.Builder stored, @Nullable Run run, long endOffset) {
        if (run != null) {
            stored.addRunsBuilder()
                    .setGap(run.gap())
                    .setLength((int) (endOffset - run.offset()))
                    .setDeliveries(run.deliveries())
                    .setState(run.state())
                    .setSuspect(run.suspect())
                    .setDelayChosen(run.delayChosen())
                    .setLockId(run.lockId())
                    .setReason(run.reason())
                    .setNotBeforeMs(run.notBeforeMs());
        }
    }

    private static ShareRunState stateOf(Slot slot) {
        return switch (slot.state) {
            case ACQUIRED -> ShareRunState.SHARE_RUN_STATE_ACQUIRED;
            case REJECTED -> ShareRunState.SHARE_RUN_STATE_REJECTED;
            case EXHAUSTED -> ShareRunState.SHARE_RUN_STATE_EXHAUSTED;
            default -> ShareRunState.SHARE_RUN_STATE_UNSPECIFIED;
        };
    }

    /** {@code lastOfKeys} holds each key's last unfinished record. */
    static void addHotKey(ShareWindow.Builder stored, Collection<Slot> lastOfKeys) {
        for (Slot last : lastOfKeys) {
            int behind = 0;
            long firstOffset = last.offset;
            for (Slot slot = last.predecessor(); slot != null; slot = slot.predecessor()) {
                behind++;
                firstOffset = slot.offset;
            }
            if (behind > stored.getHotKeyRecords()) {
                stored.setHotKeyRecords(behind).setHotKeyOffset(firstOffset);
            }
        }
    }

    /**
     * The figures of a stored window.
     *
     * @param logEndOffset -1 if it is not known
     * @param hasWorkers if not, locks are left over from a failed leader, and the window may have room by now
     */
    public static QueuePartition.Builder describe(
            long startOffset,
            ShareWindow stored,
            List<SharePage> pages,
            long logStartOffset,
            long logEndOffset,
            boolean hasWorkers,
            long nowMs) {
        QueuePartition.Builder measurements = QueuePartition.newBuilder()
                .setStartOffset(startOffset)
                .setReadEndOffset(startOffset + stored.getLength())
                .setDeadLettered(stored.getDeadLettered())
                .setHotKeyRecords(stored.getHotKeyRecords())
                .setHotKeyOffset(stored.getHotKeyOffset())
                .setProblem(stored.getProblem());
        addFailures(measurements, startOffset, stored, pages, nowMs);
        long unread = Math.max(0, logEndOffset - Math.max(logStartOffset, startOffset + stored.getLength()));
        long waiting = unread;
        // Without a worker, no leader notices what retention deletes.
        long deleted = stored.hasEndEpoch() ? Math.max(0, logStartOffset - measurements.getReadEndOffset()) : 0;
        long offset = startOffset;
        for (ShareRun run : stored.getRunsList()) {
            offset += run.getGap() + run.getLength();
            int retained = (int) Math.max(0, Math.min(run.getLength(), offset - logStartOffset));
            if (waits(run, hasWorkers, nowMs)) {
                waiting += retained;
                deleted += run.getLength() - retained;
            } else if (run.getState() == ShareRunState.SHARE_RUN_STATE_ACQUIRED) {
                measurements.setInFlight(measurements.getInFlight() + run.getLength());
            } else if (run.getState() == ShareRunState.SHARE_RUN_STATE_UNSPECIFIED) {
                measurements.setDelayed(measurements.getDelayed() + retained);
                deleted += run.getLength() - retained;
            } else {
                measurements.setDeadPending(measurements.getDeadPending() + run.getLength());
            }
        }
        for (SharePage page : pages) {
            int retained = StoredPages.countAfter(page, logStartOffset, Long.MIN_VALUE);
            int delayed = StoredPages.countAfter(page, logStartOffset, nowMs);
            measurements.setDelayed(measurements.getDelayed() + delayed);
            waiting += retained - delayed;
            deleted += page.getCount() - retained;
        }
        return measurements
                .setDiscarded(stored.getDiscarded() + deleted)
                .setWaiting(logEndOffset < 0 ? -1 : waiting)
                .setWindowFull(stored.getFull() && hasWorkers && unread > 0);
    }

    /** Counts the records that keep failing, and describes them unless the partition has another problem. */
    private static void addFailures(
            QueuePartition.Builder measurements,
            long startOffset,
            ShareWindow stored,
            List<SharePage> pages,
            long nowMs) {
        long offset = startOffset;
        int records = 0;
        String oldest = "";
        for (ShareRun run : stored.getRunsList()) {
            offset += run.getGap();
            boolean alive = run.getState() == ShareRunState.SHARE_RUN_STATE_UNSPECIFIED
                    || run.getState() == ShareRunState.SHARE_RUN_STATE_ACQUIRED;
            long backoffEndMs = run.getLockId() == 0 && !run.getDelayChosen() ? run.getNotBeforeMs() : 0;
            if (alive && isFailing(run.getDeliveries(), backoffEndMs, nowMs)) {
                oldest = records > 0 ? oldest : failure(offset, run.getDeliveries());
                records += run.getLength();
            }
            offset += run.getLength();
        }
        for (SharePage page : pages) {
            if (records == 0 && page.getFailing() > 0) {
                Slot worst =
                        Collections.max(StoredPages.decode(page), Comparator.comparingInt(slot -> slot.deliveries));
                oldest = failure(worst.offset, worst.deliveries);
            }
            records += page.getFailing();
        }
        measurements.setFailing(records);
        if (records > 0 && stored.getProblem().isEmpty()) {
            measurements.setProblemIsFailing(true).setProblem("failing records: " + records + "; " + oldest);
        }
    }

    static boolean isFailing(int failures, long backoffEndMs, long nowMs) {
        return failures >= FAILURES_MIN || (failures > 0 && backoffEndMs > nowMs + BACKOFF_MS_MIN);
    }

    private static String failure(long offset, int attempt) {
        return "offset " + offset + " has failed attempt " + attempt;
    }

    public static Oldest oldest(
            long startOffset, ShareWindow stored, List<SharePage> pages, boolean hasWorkers, long nowMs) {
        Oldest inWindow = oldest(startOffset, stored, hasWorkers, nowMs);
        return pages.stream()
                .filter(page -> page.getFirstDueMs() <= nowMs)
                .limit(1)
                .flatMap(page -> StoredPages.decode(page).stream())
                .filter(slot -> slot.dueMs <= nowMs && slot.offset < inWindow.offset())
                .findFirst()
                .map(slot -> new Oldest(slot.offset, slot.dueMs))
                .orElse(inWindow);
    }

    private static Oldest oldest(long startOffset, ShareWindow stored, boolean hasWorkers, long nowMs) {
        long offset = startOffset;
        for (ShareRun run : stored.getRunsList()) {
            offset += run.getGap();
            if (waits(run, hasWorkers, nowMs)) {
                return new Oldest(offset, run.getNotBeforeMs());
            }
            offset += run.getLength();
        }
        return new Oldest(startOffset + stored.getLength(), 0);
    }

    private static boolean waits(ShareRun run, boolean hasWorkers, long nowMs) {
        return run.getState() == ShareRunState.SHARE_RUN_STATE_ACQUIRED
                ? (run.getLockId() == 0 ? !hasWorkers : run.getNotBeforeMs() <= nowMs)
                : run.getState() == ShareRunState.SHARE_RUN_STATE_UNSPECIFIED && run.getNotBeforeMs() <= nowMs;
    }
}
