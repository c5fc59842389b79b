package io.lograft.features.queues.window;

import io.lograft.base.ErrorCode;
import io.lograft.features.queues.window.Slot.State;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.proto.QueueDecision;
import io.lograft.proto.group.v1.ShareWindow;
import io.lograft.proto.v1.QueueOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished records of a queue in one partition. Every other record below {@link #endOffset} is finished or {@linkplain ParkedRecords parked}, so one stuck record holds up no other.
 * Times are in ms since 1970. Not thread-safe.
 *
 * <p>A scanned record is {@code DELAYED} or {@code AVAILABLE}. {@code DELAYED} becomes {@code AVAILABLE} when it is due, and that {@code ACQUIRED} for a worker.
 * From there it is {@code FINISHED} if accepted, {@code REJECTED}, or after a failure {@code DELAYED}, {@code AVAILABLE} or {@code EXHAUSTED}. The two
 * dead states end in {@code FINISHED}. A delivery that ends without an answer is a failure only for one of the {@link Suspects}.
 */
public final class Window {
    /** Refuses a release whose delay would end after retention may have deleted the record. */
    public static final ErrorCode OUTLASTS_RETENTION = ErrorCode.OFFSET_OUT_OF_RANGE;

    /** Further than any read goes. */
    private static final long GAP_BYTES = Integer.MAX_VALUE;

    /** A record that is due within this time is not worth parking. */
    private static final long SOON_MS = 100;

    /** Kafka's protocol has 16 bits for the number of a delivery, so the count stops here. It is far above any delivery limit. */
    private static final short FAILURES_MAX = Short.MAX_VALUE - 1;

    /** Workers that have taken nothing for this long have no other records to handle. */
    private static final long IDLE_MS = 500;

    /** A suspect that was due at {@code dueMs}, and waits until {@code untilMs} for the sake of other records. */
    private record Postponed(Slot slot, long dueMs, long untilMs) {
        boolean isWaiting() {
            return slot.state == State.DELAYED && slot.dueMs == untilMs;
        }
    }

    private static final Comparator<Slot> BY_OFFSET = Comparator.comparingLong(slot -> slot.offset);

    /** By offset; finished ones stay until the next {@link #tidy}. */
    private final List<Slot> slots = new ArrayList<>();

    /** Stored records that have not been scanned under this claim. They follow the slots. */
    private final ArrayDeque<Slot> unread;

    private final Map<Long, Slot> lastOfKey = new HashMap<>();
    private final Suspects suspects = new Suspects();
    private final List<Postponed> postponed = new ArrayList<>(0);
    private final ReadEpochs epochs;
    private final ParkedRecords parked;
    private QueueSettings settings;
    private Slot.Place place;
    private long placeBaseOffset = -1;
    private long placeEndOffset = -1;
    private long endOffset;
    private int endEpoch;
    private int unfinished;
    private int dead;
    private long deadLettered;
    private long discarded;
    private long nextDueMs = Long.MAX_VALUE;
    private long changes;
    private long openedMs;
    private long reasonBytes;
    private long retentionMs = -1;

    /** False only if no slot is delayed, or behind a parked record. */
    private boolean mayHaveIdle;

    /** Whether the last acquisition with a lock ID was that of a suspect. */
    private boolean pulledSuspect;

    /** The end offset when parked records last returned. The next ones wait for the records below it, so that they do not starve new ones. */
    private long roundEndOffset;

    /** When further parked records can return, unless they wait for the workers. */
    private long parkedDueMs = Long.MAX_VALUE;

    /** The time of the last {@link #advance}. */
    private long advancedMs;

    /** No slot before this index is deliverable, apart from suspects. */
    private int searchIndex;

    /** The result of the last {@link #indexOf}. Most lookups are for the next record. */
    private int foundIndex;

    /** For a stored window without pages. */
    public Window(long startOffset, ShareWindow stored, long logEndOffset, QueueSettings settings) {
        this(startOffset, stored, new ParkedRecords(), logEndOffset, settings);
    }

    /** Takes over a stored window, without its records from {@code logEndOffset} on. */
    public Window(
            long startOffset, ShareWindow stored, ParkedRecords parked, long logEndOffset, QueueSettings settings) {
        this.settings = settings;
        this.parked = parked;
        this.place = new Slot.Place(parked.endPosition(), 0);
        this.endOffset = Math.min(logEndOffset, startOffset + stored.getLength());
        this.endEpoch = stored.hasEndEpoch() ? stored.getEndEpoch() : -1;
        this.epochs = new ReadEpochs(stored.getEpochsList(), endOffset);
        this.deadLettered = stored.getDeadLettered();
        this.discarded = stored.getDiscarded();
        this.unread = StoredWindows.slots(startOffset, stored, endOffset);
        this.unfinished = unread.size();
        this.dead = (int) unread.stream().filter(Slot::isDead).count();
        this.reasonBytes = unread.stream().mapToLong(Window::reasonBytes).sum();
        parked.truncate(endOffset);
    }

    /**
     * Delays the stored suspects that have failed by at least half of their backoff from now. A worker that takes longer than the backoff to restart
     * would otherwise always begin with the record that crashes it.
     */
    public void postponeFailedSuspects(long nowMs) {
        openedMs = nowMs;
        for (Slot slot : unread) {
            if (slot.suspect && slot.deliveries > 0 && slot.isWaiting()) {
                long untilMs = Math.max(slot.dueMs, nowMs + settings.backoffAfter(slot.deliveries) / 2);
                postponed.add(new Postponed(slot, slot.dueMs, untilMs));
                slot.dueMs = untilMs;
            }
        }
    }

    /** Ends the delay of {@link #postponeFailedSuspects} once the workers have nothing else to do. One that never stays long would not get them. */
    public void resumeFailedSuspects(Stream<Holder> workers, long nowMs) {
        if (postponed.isEmpty()
                || hasUnread()
                || hasRecords()
                || nowMs < openedMs + IDLE_MS
                || !workers.allMatch(worker -> worker.isIdleSince(nowMs - IDLE_MS))) {
            return;
        }
        for (Postponed each : postponed) {
            if (each.isWaiting()) {
                offer(each.slot(), each.dueMs());
                changes++;
            }
        }
        postponed.clear();
    }

    public QueueSettings settings() {
        return settings;
    }

    public void configure(QueueSettings changed) {
        boolean reorders = changed.keyOrder() != settings.keyOrder();
        settings = changed;
        if (reorders) {
            reorder();
            parked.wakeAll();
        }
    }

    /** Takes the topic's {@code retention.ms}, or -1 if it deletes no record by age. */
    public void setRetention(long ms) {
        retentionMs = ms;
    }

    private void reorder() {
        tidy();
        lastOfKey.clear();
        slots.forEach(this::order);
    }

    public ParkedRecords parked() {
        return parked;
    }

    /** What the reasons of its dead records take in memory. */
    public long reasonBytes() {
        return reasonBytes;
    }

    private static long reasonBytes(Slot slot) {
        return slot.reason.isEmpty() ? 0 : 48 + 2L * slot.reason.length();
    }

    /** The number of unfinished records that are not parked. */
    public int size() {
        return unfinished;
    }

    public boolean hasDead() {
        return dead > 0;
    }

    /** Whether records of the stored window have not been scanned yet. */
    public boolean hasUnread() {
        return !unread.isEmpty();
    }

    /** Grows whenever {@link #store} would give something else. */
    public long changes() {
        return changes;
    }

    /** When {@link #advance} or {@link #unpark} has something to do, at the earliest. */
    public long nextDueMs() {
        return Math.min(nextDueMs, parkedDueMs);
    }

    // -- scanning

    /** Where the log is to be scanned next. */
    public long scanOffset() {
        return unread.isEmpty() ? endOffset : unread.element().offset;
    }

    /** How many records a scan could add. */
    public int space(int capacity) {
        return parked.isTruncating() ? 0 : unread.size() + Math.max(0, capacity - unfinished);
    }

    /** Whether a batch that does not fit will soon: more than half of the window is with workers or ready for them, and it needs at most half. */
    public boolean willHaveSpaceFor(int records, int capacity) {
        return !hasUnread()
                && records > space(capacity)
                && records <= capacity / 2
                && slots.stream()
                                .filter(slot -> slot.state == State.ACQUIRED || slot.isDeliverable())
                                .count()
                        > capacity / 2;
    }

    /** The records that are added next are in this batch. An empty one of a filtered read may stand for any number of bytes. */
    public void beginBatch(long baseOffset, long nextOffset, int bytes, boolean sizeUnknown) {
        if (baseOffset != placeBaseOffset) {
            placeBaseOffset = baseOffset;
            place = new Slot.Place(place.end() + (baseOffset != placeEndOffset || sizeUnknown ? GAP_BYTES : 0), bytes);
            placeEndOffset = nextOffset;
        }
    }

    /** Takes the next record of the scan; false if there is no room for it. */
    public boolean add(long offset, long key, long notBeforeMs, int capacity) {
        skipTo(offset);
        Slot slot;
        if (offset < endOffset) {
            if (scanOffset() != offset) {
                return true;
            }
            slot = unread.remove();
        } else if (unfinished >= capacity) {
            return false;
        } else {
            slot = new Slot(offset);
            slot.dueMs = notBeforeMs;
            unfinished++;
            endOffset = offset + 1;
            changes++;
        }
        slot.key = key;
        slot.place = place;
        if (slot.state == State.ACQUIRED) {
            setDue(slot, slot.dueMs);
        } else if (!slot.isDead()) {
            offer(slot, slot.dueMs);
        }
        slots.add(slot);
        order(slot);
        return true;
    }

    /** The scan has seen all records below this offset. Stored ones that it has not seen were compacted away. */
    public void skipTo(long offset) {
        while (!unread.isEmpty() && unread.element().offset < offset) {
            Slot gone = unread.remove();
            if (gone.isDead()) {
                // Its letter needs no record.
                gone.place = place;
                slots.add(gone);
            } else {
                finish(gone);
            }
        }
        if (offset > endOffset) {
            endOffset = offset;
            changes++;
        }
    }

    /** After a batch, of which the scan may have taken only a part. */
    public void endBatch(int leaderEpoch) {
        if (endOffset > placeBaseOffset && endOffset <= placeEndOffset) {
            endEpoch = leaderEpoch;
            epochs.onBatch(leaderEpoch, placeBaseOffset);
        }
    }

    /** Takes the largest timestamp of a batch that was scanned, or read for a delivery. */
    public void setTimestamp(long baseOffset, long nextOffset, long timestampMs) {
        int found = indexOf(baseOffset);
        for (int i = found < 0 ? -found - 1 : found; i < slots.size() && slots.get(i).offset < nextOffset; i++) {
            slots.get(i).timestampMs = timestampMs;
        }
    }

    /** Retention has deleted the records below this offset. Those that workers hold can still be acknowledged, and those that have failed get a dead letter. */
    public void dropBelow(long logStartOffset) {
        int before = unfinished;
        parked.onLogStart(logStartOffset);
        // A queue that has read nothing yet was only to begin at the earliest record.
        if (logStartOffset > endOffset && endEpoch >= 0) {
            discarded += logStartOffset - endOffset;
            endEpoch = -1;
        }
        if (!settings.deadLetterTopic().isEmpty()) {
            Stream.concat(slots.stream(), unread.stream())
                    .takeWhile(slot -> slot.offset < logStartOffset)
                    .filter(slot -> slot.deliveries > 0 && slot.isWaiting())
                    .forEach(slot -> {
                        kill(slot, State.EXHAUSTED);
                        changes++;
                    });
        }
        skipTo(logStartOffset);
        for (int i = 0; i < slots.size() && slots.get(i).offset < logStartOffset; i++) {
            if (slots.get(i).isWaiting()) {
                finish(slots.get(i));
            }
        }
        discarded += before - unfinished;
    }

    private void order(Slot slot) {
        slot.previous = settings.keyOrder() && slot.key != 0 ? lastOfKey.put(slot.key, slot) : null;
        slot.behindParked = settings.keyOrder() && parked.hasBefore(slot.key, slot.offset);
        mayHaveIdle |= slot.behindParked;
    }

    // -- parking

    /** Parks the records that wait for a delay, their own or one of their key, once they take a quarter of a window that is nearly full. */
    public void park(int capacity, long nowMs) {
        if (!mayHaveIdle || unfinished < capacity - capacity / 4 || hasUnread() || !parked.mayChange()) {
            return;
        }
        List<Slot> idle = idle(nowMs);
        mayHaveIdle = !idle.isEmpty();
        if (idle.size() >= Math.max(1, capacity / 4)) {
            for (Slot slot : idle.subList(0, parked.add(idle, settings.keyOrder(), nowMs))) {
                // The page has a copy.
                slot.state = State.FINISHED;
                unfinished--;
            }
            changes++;
            reorder();
        }
    }

    private List<Slot> idle(long nowMs) {
        List<Slot> idle = new ArrayList<>();
        Set<Long> keys = new HashSet<>();
        for (Slot slot : slots) {
            if (slot.isWaiting()
                    && (slot.behindParked
                            || (slot.state == State.DELAYED && slot.dueMs > nowMs + SOON_MS)
                            || (slot.previous != null && keys.contains(slot.key)))) {
                idle.add(slot);
                if (settings.keyOrder()) {
                    keys.add(slot.key);
                }
            }
        }
        return idle;
    }

    /** Takes back parked records that are due or deleted. They may overfill the window by a quarter, since its records may all wait for them. */
    public void unpark(int capacity, long nowMs) {
        parkedDueMs = parked.nextDueMs();
        if (nowMs < parkedDueMs) {
            return;
        }
        int space = Math.min(capacity / 2, capacity + capacity / 4 - unfinished);
        if (space <= 0 || hasUnread() || (hasDeliverable() && slots.get(searchIndex).offset < roundEndOffset)) {
            parkedDueMs = Long.MAX_VALUE;
            return;
        }
        List<Slot> due = parked.take(space, nowMs, this::isFirstOfKey);
        parkedDueMs = parked.nextDueMs();
        if (!due.isEmpty()) {
            roundEndOffset = endOffset;
            unfinished += due.size();
            changes++;
            due.forEach(this::makeAvailable);
            slots.addAll(due);
            slots.sort(BY_OFFSET);
            reorder();
            dropBelow(parked.logStartOffset());
        }
    }

    private boolean isFirstOfKey(Slot waiting) {
        if (!settings.keyOrder()) {
            return true;
        }
        Slot last = lastOfKey.get(waiting.key);
        return !parked.hasBefore(waiting.key, waiting.offset) && (last == null || !last.reachesBelow(waiting.offset));
    }

    // -- workers

    /** Whether there are records for any worker, which suspects are not. */
    public boolean hasDeliverable() {
        while (searchIndex < slots.size()
                && (slots.get(searchIndex).suspect || !slots.get(searchIndex).isDeliverable())) {
            searchIndex++;
        }
        return searchIndex < slots.size();
    }

    public boolean hasRecords() {
        return hasDeliverable() || suspects.next() != null;
    }

    /** Whether a record is due, or locked for this worker and not yet left to a lock ID. Those that are not scanned yet do not count. */
    public boolean hasDue(Holder holder, long nowMs) {
        return hasRecords()
                || hasUnread()
                || parked.isTruncating()
                || nextDueMs() <= nowMs
                || postponed.stream().anyMatch(each -> each.dueMs() <= nowMs && each.isWaiting())
                || (holder.holdsRecords() && slots.stream().anyMatch(slot -> holder.equals(slot.holder)));
    }

    public boolean hasRecordsFor(Holder holder) {
        return !holder.isPaused(suspects) && (hasDeliverable() || suspectFor(holder) != null);
    }

    private @Nullable Slot suspectFor(Holder holder) {
        Slot next = holder.mayTakeSuspect() ? suspects.next() : null;
        return next == null || holder.restsFrom(next, advancedMs) ? null : next;
    }

    /** The size of the batches that hold deliverable records. */
    public long deliverableBytes() {
        return slots.stream()
                .filter(Slot::isDeliverable)
                .map(slot -> slot.place)
                .distinct()
                .mapToLong(Slot.Place::bytes)
                .sum();
    }

    /** Locks one suspect, or else the oldest records that can be delivered. Under a delivery limit, a suspect is the only record of its worker. */
    public Taken acquire(Holder holder, Limit limit) {
        if (holder.isPaused(suspects)) {
            return Taken.NONE;
        }
        // A pull holds nothing once it is sent, so it could take every suspect before any other record.
        boolean pulls = limit.lockId() != 0;
        Slot suspect = pulls && pulledSuspect && hasDeliverable() ? null : suspectFor(holder);
        if (suspect == null) {
            pulledSuspect &= !pulls;
            return acquireOldest(holder, limit);
        }
        if (!suspects.give(suspect, holder, settings.hasDeliveryLimit())) {
            return Taken.NONE;
        }
        pulledSuspect |= pulls;
        holder.onLocked(1, advancedMs);
        return new Taken(List.of(lock(suspect, holder, limit)), suspect.place.bytes(), true);
    }

    private Taken acquireOldest(Holder holder, Limit limit) {
        List<Taken.Delivery> taken = new ArrayList<>();
        Slot.Place first = place;
        Slot.Place last = place;
        for (int i = hasDeliverable() ? searchIndex : slots.size(); i < slots.size(); i++) {
            Slot slot = slots.get(i);
            if (slot.suspect || !slot.isDeliverable()) {
                continue;
            }
            boolean sameBatch = slot.place.equals(last);
            if (taken.isEmpty()) {
                first = slot.place;
            } else if ((taken.size() >= limit.records() && !(sameBatch && limit.wholeBatches()))
                    || (!sameBatch && slot.place.isBeyond(first, last, limit.bytes()))) {
                break;
            }
            last = slot.place;
            taken.add(lock(slot, holder, limit));
        }
        holder.onLocked(taken.size(), advancedMs);
        return taken.isEmpty() ? Taken.NONE : new Taken(taken, (int) (last.end() - first.position()), false);
    }

    private Taken.Delivery lock(Slot slot, Holder holder, Limit limit) {
        slot.lockId = limit.lockId();
        slot.state = State.ACQUIRED;
        slot.holder = holder;
        slot.deliveries++;
        slot.dueMs = Slot.UNSENT;
        slot.delayChosen = false;
        slot.lockMs = settings.lockMs();
        changes++;
        return new Taken.Delivery(slot.offset, slot.deliveries, false);
    }

    /** Leaves the worker's sent records to their lock ID, so that it can take others, and any session can decide about them. */
    public void handOver(Holder holder, List<Taken.Delivery> records) {
        for (Taken.Delivery record : records) {
            Slot slot = heldSlot(holder, record);
            if (slot != null) {
                dropHolder(slot);
            }
        }
    }

    private void unlock(Slot slot) {
        slot.lockId = 0;
        dropHolder(slot);
    }

    private void dropHolder(Slot slot) {
        if (slot.holder != null) {
            if (slot.suspect) {
                suspects.onUnlocked(slot);
            }
            slot.holder.onUnlocked(slot);
            slot.holder = null;
        }
    }

    /** The workers that hold a suspect, as far as they have an ID. */
    public List<Long> suspectHolders() {
        return suspects.held().stream()
                .map(slot -> Objects.requireNonNull(slot.holder).workerId())
                .filter(id -> id != 0)
                .distinct()
                .toList();
    }

    /** Takes back the suspects of these workers, which have not been sent. Returns their holders, which are barred from suspects. */
    public List<Holder> withdrawSuspects(List<Long> workerIds) {
        List<Holder> holders = new ArrayList<>();
        for (Slot slot : suspects.held()) {
            Holder holder = Objects.requireNonNull(slot.holder);
            if (workerIds.contains(holder.workerId())) {
                holders.add(holder);
                holder.setBarred(true);
                giveBack(slot);
                if (settings.hasDeliveryLimit()) {
                    suspects.pause(holder);
                }
            }
        }
        return holders;
    }

    /** Applies all acknowledgements, or none if one is refused. Returns why, or {@code NONE}. They must not overlap. */
    public ErrorCode applyAll(Holder holder, List<Acknowledgement> acknowledgements, long nowMs) {
        for (Acknowledgement one : acknowledgements) {
            ErrorCode code = check(holder, one);
            holder.onAnswer(one.firstOffset(), code != ErrorCode.NONE);
            if (code != ErrorCode.NONE) {
                return code;
            }
        }
        acknowledgements.forEach(one -> apply(one, nowMs));
        return ErrorCode.NONE;
    }

    /** Applies the acknowledgements record by record, in order. Returns a code for each record, or only {@code NONE} if none was refused. */
    public List<ErrorCode> applyEach(Holder holder, List<Acknowledgement> acknowledgements, long nowMs) {
        List<ErrorCode> codes = new ArrayList<>(0);
        int applied = 0;
        for (Acknowledgement range : acknowledgements) {
            if (codes.isEmpty() && check(holder, range) == ErrorCode.NONE) {
                holder.onAnswer(range.firstOffset(), false);
                apply(range, nowMs);
                applied += range.length();
                continue;
            }
            if (codes.isEmpty()) {
                codes.addAll(Collections.nCopies(applied, ErrorCode.NONE));
            }
            for (int i = 0; i < range.length(); i++) {
                codes.add(applyAll(holder, List.of(range.only(range.firstOffset() + i)), nowMs));
            }
        }
        return codes.isEmpty() ? List.of(ErrorCode.NONE) : codes;
    }

    /** Why the acknowledgement is refused, or {@code NONE}. {@link #OUTLASTS_RETENTION} is not meant for clients. */
    ErrorCode check(Holder holder, Acknowledgement acknowledgement) {
        if (acknowledgement.outcome() == QueueOutcome.QUEUE_OUTCOME_UNSPECIFIED
                || (acknowledgement.outcome() == QueueOutcome.QUEUE_OUTCOME_RENEW && !settings.renews())) {
            return ErrorCode.INVALID_REQUEST;
        }
        int index = indexOf(acknowledgement.firstOffset());
        for (long offset = acknowledgement.firstOffset(); offset <= acknowledgement.lastOffset(); offset++, index++) {
            Slot slot = index >= 0 && index < slots.size() ? slots.get(index) : null;
            if (slot == null || slot.offset != offset) {
                if (offset >= endOffset) {
                    return ErrorCode.INVALID_REQUEST;
                }
                return offset >= 0 && offset < scanOffset() && !parked.contains(offset)
                        ? ErrorCode.RECORD_FINISHED
                        : ErrorCode.LOCK_LOST;
            }
            if (slot.state == State.FINISHED || slot.state == State.REJECTED) {
                return ErrorCode.RECORD_FINISHED;
            }
            if (slot.state == State.ACQUIRED
                    && !mayDecide(holder, acknowledgement.decision().lockId(), slot)) {
                return ErrorCode.RECORD_LOCKED;
            }
            // Before the record is sent, an acknowledgement can only be about a delivery of an earlier window.
            if (slot.state != State.ACQUIRED
                    || slot.dueMs == Slot.UNSENT
                    || (acknowledgement.deliveryCount() != 0 && acknowledgement.deliveryCount() != slot.deliveries)) {
                return ErrorCode.LOCK_LOST;
            }
            if (outlastsRetention(slot, acknowledgement.decision().delayMs().orElse(0))) {
                return OUTLASTS_RETENTION;
            }
        }
        return ErrorCode.NONE;
    }

    private boolean outlastsRetention(Slot slot, long delayMs) {
        long ageMs = slot.timestampMs < 0 ? 0 : Math.max(0, advancedMs - slot.timestampMs);
        return delayMs > 0 && retentionMs >= 0 && ageMs + delayMs >= retentionMs;
    }

    private static boolean mayDecide(Holder holder, long lockId, Slot slot) {
        return lockId == 0
                ? holder.equals(slot.holder)
                : slot.lockId != 0 && (lockId == slot.lockId || lockId == QueueDecision.ANY_LOCK);
    }

    /** Applies an acknowledgement that {@link #check} has passed. */
    void apply(Acknowledgement acknowledgement, long nowMs) {
        int index = indexOf(acknowledgement.firstOffset());
        for (Slot slot : slots.subList(index, index + acknowledgement.length())) {
            apply(slot, acknowledgement.decision(), nowMs);
        }
    }

    private void apply(Slot slot, QueueDecision decision, long nowMs) {
        switch (decision.outcome()) {
            case QUEUE_OUTCOME_ACCEPT -> finish(slot);
            case QUEUE_OUTCOME_RELEASE -> {
                unlock(slot);
                slot.suspect = false;
                fail(slot, decision.delayMs(), nowMs);
            }
            case QUEUE_OUTCOME_REJECT -> kill(slot, State.REJECTED);
            case QUEUE_OUTCOME_RENEW -> setDue(slot, nowMs + Math.max(slot.lockMs, settings.lockMs()));
            case QUEUE_OUTCOME_RETURN -> giveBack(slot);
            default -> throw new IllegalArgumentException("no outcome: " + decision);
        }
        if (slot.isDead()) {
            slot.reason = decision.reason();
            reasonBytes += reasonBytes(slot);
        }
        changes++;
    }

    public boolean holds(Holder holder, Taken.Delivery record) {
        return heldSlot(holder, record) != null;
    }

    private @Nullable Slot heldSlot(Holder holder, Taken.Delivery record) {
        int index = indexOf(record.offset());
        Slot slot = index < 0 ? null : slots.get(index);
        return slot != null && holder.equals(slot.holder) && slot.deliveries == record.count() ? slot : null;
    }

    /** Decides about records on a worker's behalf, as far as it still holds them. */
    public void settle(Holder holder, List<Taken.Delivery> records, QueueOutcome outcome, long nowMs) {
        QueueDecision decision = QueueDecision.of(outcome);
        for (Taken.Delivery record : records) {
            Slot slot = heldSlot(holder, record);
            if (slot != null) {
                apply(slot, decision, nowMs);
            }
        }
    }

    /** The worker is gone, and has not answered for the records that it holds. */
    public void release(Holder holder, long nowMs) {
        suspects.dismiss(holder);
        for (Slot slot : slots) {
            if (holder.equals(slot.holder)) {
                endUnanswered(slot, nowMs);
            }
        }
    }

    private void endUnanswered(Slot slot, long nowMs) {
        if (slot.dueMs == Slot.UNSENT) {
            giveBack(slot);
        } else if (slot.suspect && (slot.holder == null || slot.holder.isCertain(slot))) {
            fail(slot, OptionalLong.empty(), nowMs);
        } else {
            slot.suspect = true;
            giveBack(slot);
        }
    }

    /** Ends the locks and delays that are over. */
    public void advance(long nowMs) {
        advancedMs = nowMs;
        suspects.review();
        if (nowMs < nextDueMs) {
            return;
        }
        nextDueMs = Long.MAX_VALUE;
        for (Slot slot : slots) {
            if (slot.state != State.DELAYED && slot.state != State.ACQUIRED) {
                continue;
            }
            if (slot.dueMs > nowMs) {
                setDue(slot, slot.dueMs);
            } else if (slot.state == State.ACQUIRED) {
                if (slot.holder != null) {
                    slot.holder.onExpired(slot, nowMs);
                }
                endUnanswered(slot, nowMs);
            } else {
                makeAvailable(slot);
                searchIndex = 0;
            }
        }
    }

    /** Ends a worker's locks without counting their deliveries. */
    public void returnAll(Holder holder) {
        suspects.dismiss(holder);
        for (Slot slot : slots) {
            if (holder.equals(slot.holder)) {
                giveBack(slot);
            }
        }
    }

    /** Holds back those of the records that are available, so that unreadable ones do not block the rest. */
    public void delay(List<Taken.Delivery> records, long untilMs) {
        for (Taken.Delivery record : records) {
            int index = indexOf(record.offset());
            if (index >= 0 && slots.get(index).state == State.AVAILABLE) {
                offer(slots.get(index), untilMs);
            }
        }
    }

    /** As {@link #delay}, for all records of this one's batch. */
    public void delayBatchOf(Taken.Delivery record, long untilMs) {
        int index = indexOf(record.offset());
        for (Slot slot : index < 0 ? List.<Slot>of() : slots) {
            if (slot.state == State.AVAILABLE && slot.place.equals(slots.get(index).place)) {
                offer(slot, untilMs);
            }
        }
    }

    private int indexOf(long offset) {
        int next = foundIndex + 1;
        foundIndex = next >= 0 && next < slots.size() && slots.get(next).offset == offset
                ? next
                : Collections.binarySearch(slots, new Slot(offset), BY_OFFSET);
        return foundIndex;
    }

    private void setDue(Slot slot, long dueMs) {
        slot.dueMs = dueMs;
        nextDueMs = Math.min(nextDueMs, dueMs);
    }

    private void offer(Slot slot, long notBeforeMs) {
        if (searchIndex > 0 && slot.offset <= slots.get(searchIndex - 1).offset) {
            searchIndex = 0;
        }
        unlock(slot);
        slot.dueMs = notBeforeMs;
        if (notBeforeMs == 0) {
            makeAvailable(slot);
        } else {
            slot.state = State.DELAYED;
            mayHaveIdle = true;
            setDue(slot, notBeforeMs);
        }
    }

    private void makeAvailable(Slot slot) {
        slot.state = State.AVAILABLE;
        if (slot.suspect) {
            suspects.onAvailable(slot);
        }
    }

    /** Ends a delivery that costs no attempt. */
    private void giveBack(Slot slot) {
        slot.deliveries--;
        offer(slot, 0);
        changes++;
    }

    private void fail(Slot slot, OptionalLong delayMs, long nowMs) {
        slot.deliveries = (short) Math.min(slot.deliveries, FAILURES_MAX);
        if (settings.hasDeliveryLimit() && slot.deliveries >= settings.deliveryLimit()) {
            kill(slot, State.EXHAUSTED);
        } else {
            long pauseMs = delayMs.orElse(settings.backoffMs() == 0 ? 0 : settings.backoffAfter(slot.deliveries));
            offer(slot, pauseMs == 0 ? 0 : nowMs + pauseMs);
            slot.delayChosen = delayMs.isPresent();
        }
        changes++;
    }

    private void kill(Slot slot, State cause) {
        unlock(slot);
        slot.dueMs = 0;
        slot.state = cause;
        dead++;
        if (settings.deadLetterTopic().isEmpty()) {
            discarded++;
            finish(slot);
        }
    }

    private void finish(Slot slot) {
        dead -= slot.isDead() ? 1 : 0;
        reasonBytes -= reasonBytes(slot);
        slot.state = State.FINISHED;
        unlock(slot);
        unfinished--;
        changes++;
        if (!lastOfKey.isEmpty()) {
            searchIndex = 0;
            lastOfKey.computeIfPresent(slot.key, (key, last) -> last.offset == slot.offset ? slot.predecessor() : last);
            parked.wake(slot.key);
        }
    }

    // -- dead letters

    /** The oldest dead records that are due. One that was refused before goes alone. */
    public Taken dead(int bytesMax, long nowMs) {
        List<Taken.Delivery> taken = new ArrayList<>();
        Slot.Place first = place;
        Slot.Place last = place;
        long bytes = 0;
        for (Slot slot : slots) {
            if (!slot.isDead() || slot.dueMs > nowMs) {
                continue;
            }
            if (taken.isEmpty()) {
                first = slot.place;
            } else if (slot.dueMs != 0 || slot.place.isBeyond(first, last, Math.max(bytes, bytesMax))) {
                break;
            }
            last = slot.place;
            bytes = last.end() - first.position();
            taken.add(new Taken.Delivery(slot.offset, slot.deliveries, slot.state == State.REJECTED, slot.reason));
            if (slot.dueMs != 0) {
                break;
            }
        }
        return new Taken(taken, (int) bytes, false);
    }

    /** Finishes dead records, whose letters are committed or not wanted any more. */
    public void sendToDeadLetters(List<Taken.Delivery> records, boolean written) {
        forEachDead(records, slot -> {
            finish(slot);
            deadLettered += written ? 1 : 0;
            discarded += written ? 0 : 1;
        });
    }

    public void postpone(List<Taken.Delivery> records, long untilMs) {
        forEachDead(records, slot -> slot.dueMs = untilMs);
    }

    private void forEachDead(List<Taken.Delivery> records, Consumer<Slot> action) {
        for (Taken.Delivery record : records) {
            int index = indexOf(record.offset());
            if (index >= 0 && slots.get(index).isDead()) {
                action.accept(slots.get(index));
            }
        }
    }

    // -- storing

    private void tidy() {
        slots.removeIf(slot -> slot.state == State.FINISHED);
        searchIndex = 0;
    }

    /** The oldest unfinished record, or the next one. */
    public long startOffset() {
        tidy();
        return Math.min(parked.firstOffset(), slots.isEmpty() ? scanOffset() : slots.get(0).offset);
    }

    /** The stored form, which begins at {@link #startOffset}. Older nodes know no suspects. */
    public ShareWindow.Builder store(int capacity, boolean withSuspects) {
        long startOffset = startOffset();
        ShareWindow.Builder stored = ShareWindow.newBuilder()
                .setLength(endOffset - startOffset)
                .setDeadLettered(deadLettered)
                .setDiscarded(discarded)
                .addAllEpochs(epochs.all())
                .setFull(unfinished >= capacity && !hasUnread() && !hasDeliverable());
        if (endEpoch >= 0) {
            stored.setEndEpoch(endEpoch);
        }
        StoredWindows.addRuns(stored, startOffset, List.of(slots, unread), withSuspects, advancedMs);
        StoredWindows.addHotKey(stored, lastOfKey.values());
        return stored;
    }
}
