package io.lograft.features.queues.delivery;

import io.lograft.base.ErrorCode;
import io.lograft.base.Timer;
import io.lograft.base.text.Values;
import io.lograft.broker.memory.InFlightBudget;
import io.lograft.broker.request.Refusal;
import io.lograft.features.queues.window.Acknowledgement;
import io.lograft.features.queues.window.Holder;
import io.lograft.features.queues.window.Limit;
import io.lograft.features.queues.window.Taken;
import io.lograft.features.queues.window.Window;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.group.v1.ShareClaim;
import io.lograft.proto.group.v1.ShareWindow;
import io.lograft.proto.v1.QueueOutcome;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/**
 * One queue's window of one partition, while this node leads it and workers use it. Closing it ends all locks; the next window begins from the
 * stored state. Owned by the partition's loop.
 */
final class SharePartition {
    /** Changes that nobody waits for are stored this often. */
    private static final long TICK_MS = 1_000;

    private static final long TICK_MIN_MS = 10;

    /** An idle window checks its claim this often, since the queue may have been reset. */
    private static final long CHECK_MS = 5_000;

    /** Without the coordinator for this long the window closes, so that its workers look for another leader. */
    private static final long SILENCE_MAX_MS = 15_000;

    /** Records that this node could not decode are offered again after this long. */
    private static final long UNDECODABLE_MS = 10_000;

    /** A worker that holds a suspect of another leader is offered one again after this long. */
    private static final long BARRED_MS = 200;

    private static final Logger LOG = LogManager.getLogger(SharePartition.class);

    /** What exists once the state is claimed. */
    private record Open(Window window, StateWrites writes, WindowScan scan, DeadLetters deadLetters) {}

    private final QueueLeadership led;
    private final Runnable onClosed;
    private final Set<Attachment> attached = new LinkedHashSet<>();
    private final Set<Attachment> waiting = new LinkedHashSet<>();
    private final long openedMs;
    private @Nullable Open open;
    private final WindowLoad load;
    private final DueChecks dueChecks;

    /** Decisions about stored locks, which wait until the window has its stored records. Each runs with the code that ends its wait. */
    private final List<Consumer<ErrorCode>> early = new ArrayList<>(0);

    private @Nullable Map<String, String> clusterConfigs;

    /** Waiting workers are woken one after the other, each once the last has taken records or declined. */
    private @Nullable Attachment woken;

    private Timer timer = () -> {};
    private long timerMs = Long.MAX_VALUE;
    private long storedChanges = -1;
    private String storedProblem = "";
    private String undecodable = "";
    private long undecodableUntilMs;

    /** Until then, records that are due are delayed because their read has failed. */
    private long unreadableUntilMs;

    private long chargedPageBytes;
    private long chargedSlotBytes;
    private boolean pumpDue;

    SharePartition(QueueLeadership led, Runnable onClosed) {
        this.led = led;
        this.onClosed = onClosed;
        this.openedMs = led.nowMs();
        this.load = new WindowLoad(led, pageBytes -> chargeOrClose(0, pageBytes), this::onLoaded, this::onFenced);
        this.dueChecks = new DueChecks(led, this::pumpSoon);
    }

    void load() {
        led.loop().execute(load::start);
        tickAt(openedMs + TICK_MS);
    }

    /** Returns whether the pool has these bytes in all for the window that is loading. */
    private boolean chargeOrClose(long slotBytes, long pageBytes) {
        boolean grows = slotBytes + pageBytes > chargedSlotBytes + chargedPageBytes;
        charge(slotBytes, pageBytes);
        QueueNode node = led.node();
        InFlightBudget pool = node.memory().connections();
        long allPageBytes = node.pageBytes().get();
        if (pageBytes > 0 && allPageBytes > node.loadedPageBytesMax()) {
            close(new Refusal(
                    ErrorCode.THROTTLED,
                    "the parked records of " + led.id
                            + " cannot be loaded, because those of this node would take at least "
                            + allPageBytes + " bytes, more than 60% of connection.state.bytes.max=" + pool.bytesMax()
                            + "; raise that setting, or move leaders to other nodes"));
            return false;
        }
        if (grows && pool.bytesInFlight() > pool.bytesMax()) {
            close(new Refusal(ErrorCode.THROTTLED, node.memory().connectionsFull()));
            return false;
        }
        return true;
    }

    private void onLoaded(Window window, ShareClaim claim) {
        if (!chargeOrClose(grownBytes(window), window.parked().bytes())) {
            return;
        }
        window.postponeFailedSuspects(led.nowMs());
        StateWrites writes = new StateWrites(led, claim, this::content, this::onCommitted, this::onFenced);
        open = new Open(
                window,
                writes,
                new WindowScan(led, window, this::pumpSoon),
                new DeadLetters(led, window, writes, this::pumpSoon));
        pumpSoon();
    }

    private StateWrites.Content content() {
        Open state = Objects.requireNonNull(open);
        Window window = state.window();
        storedChanges = window.changes();
        storedProblem = problem(state);
        boolean withSuspects = led.node().hasRetryFormats();
        ShareWindow.Builder stored =
                window.store(led.node().capacity(window), withSuspects).setProblem(storedProblem);
        if (!stored.hasEndEpoch()) {
            // No record before the end is newer than this leader.
            stored.setEndEpoch(led.leaderEpoch);
        }
        return new StateWrites.Content(
                window.startOffset(),
                stored.build().toByteString(),
                withSuspects ? window.suspectHolders() : List.of(),
                window.parked().store());
    }

    private void onCommitted(List<Long> refusedHolders) {
        if (open != null) {
            open.window().parked().onStored();
        }
        if (open != null && !refusedHolders.isEmpty()) {
            for (Holder holder : open.window().withdrawSuspects(refusedHolders)) {
                led.loop().schedule(BARRED_MS, () -> holder.setBarred(false));
            }
        }
        pumpSoon();
    }

    /** Takes the newest metadata. Returns whether the window is still open. */
    boolean review() {
        if (led.node().leaderEpoch(led.id) != led.leaderEpoch) {
            close("the partition's leader has changed");
            return false;
        }
        ClusterImage image = led.node().image();
        if (open != null && !image.clusterConfigs().equals(clusterConfigs)) {
            clusterConfigs = image.clusterConfigs();
            open.window().configure(QueueSettings.of(image, led.group));
            pumpSoon();
        }
        return true;
    }

    // -- workers

    void attach(Attachment worker) {
        attached.add(worker);
        if (open != null) {
            // The queue may have been reset since the last write.
            open.writes().recheck();
        }
    }

    void detach(Attachment worker) {
        attached.remove(worker);
        dueChecks.forget(worker);
        waiting.remove(worker);
        decline(worker);
        if (open != null) {
            open.window().release(worker.holder, led.nowMs());
            open.writes().flush();
        }
        pumpSoon();
    }

    /** Locks records for the worker. Their delivery must wait for {@code stored}, which is not called if there are none. */
    Taken take(Attachment worker, Limit limit, StateWrites.Waiter stored) {
        decline(worker);
        load.allowBeginning();
        if (open == null || !open.writes().failure().isEmpty()) {
            return Taken.NONE;
        }
        Taken taken = open.window().acquire(worker.holder, limit);
        if (!taken.isEmpty()) {
            if (taken.suspect() || open.window().settings().keyOrder() || limit.lockId() != 0) {
                // The write shows that the worker has no other suspect, commits the end of each record's
                // predecessor, and stores the lock ID.
                open.writes().await(stored);
            } else {
                open.writes().awaitLease(stored);
            }
            pumpSoon();
        }
        return taken;
    }

    /** Reports whether this leader may still deliver, after a write if its lease has ended. */
    void awaitLease(StateWrites.Waiter then) {
        if (open == null || !open.writes().failure().isEmpty()) {
            then.onStored(false);
            return;
        }
        open.writes().awaitLease(then);
        flush();
    }

    /** Whether the worker will be woken. If not, there are records already. */
    boolean awaitRecords(Attachment worker) {
        boolean waits = !hasRecordsFor(worker);
        if (waits) {
            waiting.add(worker);
        }
        return waits;
    }

    /** See {@link DueChecks#add}. */
    void checkDue(Attachment worker, Consumer<Boolean> then) {
        dueChecks.add(worker, then);
    }

    /** Queues the worker if others wait and it is not its turn. Returns whether it did. */
    boolean waitBehindOthers(Attachment worker) {
        // With key order the others would wait for a write too, and perhaps for a later one.
        if (open == null || open.window().settings().keyOrder()) {
            return false;
        }
        boolean behind = woken == null ? waiting.size() > (waiting.contains(worker) ? 1 : 0) : !woken.equals(worker);
        if (behind) {
            waiting.add(worker);
            // The others may be unable to take the records that there are.
            pumpSoon();
        }
        return behind;
    }

    boolean hasWaitingWorkers() {
        return !waiting.isEmpty();
    }

    private boolean hasRecords() {
        return open != null
                && open.writes().failure().isEmpty()
                && open.window().hasRecords();
    }

    private boolean hasRecordsFor(Attachment worker) {
        return open != null && hasRecords() && open.window().hasRecordsFor(worker.holder);
    }

    /** What a fetch could take. A window without room counts as any amount, since waiting would bring no more. */
    long availableBytes(Attachment worker) {
        load.allowBeginning();
        if (open == null || !hasRecordsFor(worker)) {
            return 0;
        }
        int capacity = led.node().capacity(open.window());
        return WindowScan.hasSpace(open.window(), capacity) ? open.window().deliverableBytes() : Integer.MAX_VALUE;
    }

    void decline(Attachment worker) {
        if (worker.equals(woken)) {
            woken = null;
            pumpSoon();
        }
    }

    int lockMs() {
        return Objects.requireNonNull(open).window().settings().lockMs();
    }

    /** Gives the codes of {@link ShareSession#acknowledge}, after the next write. */
    void acknowledge(
            Attachment worker, List<Acknowledgement> acknowledgements, boolean atomic, Consumer<List<ErrorCode>> then) {
        if ((open == null || open.window().hasUnread())
                && acknowledgements.stream().anyMatch(Acknowledgement::hasLockId)) {
            early.add(code -> {
                if (code == ErrorCode.NONE) {
                    acknowledge(worker, acknowledgements, atomic, then);
                    flush();
                } else {
                    then.accept(List.of(code));
                }
            });
            return;
        }
        if (open == null) {
            then.accept(List.of(ErrorCode.LOCK_LOST));
            return;
        }
        Window window = open.window();
        if (window.reasonBytes() > 0
                && !led.node().hasMemoryForReasons()
                && acknowledgements.stream()
                        .anyMatch(one -> !one.decision().reason().isEmpty())) {
            then.accept(List.of(ErrorCode.THROTTLED));
            return;
        }
        long nowMs = led.nowMs();
        window.advance(nowMs);
        if (acknowledgements.stream().anyMatch(one -> one.decision().delayMs().isPresent())) {
            window.setRetention(led.node().retentionMs(led.id.topicId()));
        }
        List<ErrorCode> codes = atomic
                ? List.of(window.applyAll(worker.holder, acknowledgements, nowMs))
                : window.applyEach(worker.holder, acknowledgements, nowMs);
        open.writes().awaitFinal(committed -> then.accept(committed ? codes : List.of(ErrorCode.UNKNOWN_OUTCOME)));
        pumpSoon();
    }

    private void endEarlyWaits(ErrorCode code) {
        List<Consumer<ErrorCode>> waits = List.copyOf(early);
        early.clear();
        waits.forEach(each -> each.accept(code));
    }

    void handOver(Attachment worker, List<Taken.Delivery> records) {
        if (open != null) {
            open.window().handOver(worker.holder, records);
        }
    }

    void settle(Attachment worker, List<Taken.Delivery> records, QueueOutcome outcome) {
        if (open != null) {
            open.window().settle(worker.holder, records, outcome, led.nowMs());
        }
        pumpSoon();
    }

    /** No lock is shorter than a tick, so the next tick is in time to schedule their end. */
    void startLocks(Attachment worker, Taken sent) {
        if (open != null) {
            open.window().settle(worker.holder, sent.records(), QueueOutcome.QUEUE_OUTCOME_RENEW, led.nowMs());
        }
    }

    /** Returns the records without counting their delivery, and lets the others pass. */
    void holdBack(Attachment worker, Undecodable held) {
        settle(worker, held.records(), QueueOutcome.QUEUE_OUTCOME_RETURN);
        if (open == null) {
            return;
        }
        long nowMs = led.nowMs();
        if (held.wholeBatch()) {
            open.window().delayBatchOf(held.records().get(0), nowMs + UNDECODABLE_MS);
        } else {
            open.window().delay(held.records(), nowMs + UNDECODABLE_MS);
        }
        if (nowMs >= undecodableUntilMs) {
            LOG.warn(
                    "Queue {} cannot deliver records of {} over gRPC: {}",
                    Values.shown(led.group),
                    led.id,
                    held.why().message());
        }
        undecodable = held.why().message();
        undecodableUntilMs = nowMs + 3 * UNDECODABLE_MS;
    }

    private String problem(Open state) {
        String deadLetters = state.deadLetters().problem();
        return deadLetters.isEmpty() && led.nowMs() < undecodableUntilMs ? undecodable : deadLetters;
    }

    void returnAll(Attachment worker) {
        if (open != null) {
            open.window().returnAll(worker.holder);
            pumpSoon();
        }
    }

    void flush() {
        if (open != null) {
            open.writes().flushWaiting();
        }
    }

    /** Reads records that the worker has taken. It gets none if that fails, or if their locks ended meanwhile. */
    void read(
            Attachment worker,
            Taken taken,
            ReadMemory memory,
            BiConsumer<List<ByteBuffer>, List<Taken.Delivery>> then) {
        TakenRead.start(led, taken, memory, read -> {
            settle(worker, read.missing(), QueueOutcome.QUEUE_OUTCOME_ACCEPT);
            // The locks of one acquisition end together.
            if (!read.failed()
                    && !read.found().isEmpty()
                    && open != null
                    && open.window().holds(worker.holder, read.found().get(0))) {
                RecordBatch batch = new RecordBatch();
                for (ByteBuffer buffer : read.batches()) {
                    batch.wrap(buffer, buffer.position());
                    open.window().setTimestamp(batch.baseOffset(), batch.nextOffset(), batch.maxTimestamp());
                }
                then.accept(read.batches(), read.found());
                return;
            }
            settle(worker, taken.records(), QueueOutcome.QUEUE_OUTCOME_RETURN);
            if (open != null) {
                if (read.failed()
                        && read.logStartOffset() <= taken.records().get(0).offset()) {
                    unreadableUntilMs = led.nowMs() + TICK_MS;
                    open.window().delay(taken.records(), unreadableUntilMs);
                }
                open.window().dropBelow(read.logStartOffset());
            }
            then.accept(List.of(), List.of());
        });
    }

    // -- on its own

    void pumpSoon() {
        if (!pumpDue) {
            pumpDue = true;
            led.loop().execute(this::pump);
        }
    }

    private void pump() {
        pumpDue = false;
        if (led.isOver()) {
            return;
        }
        if (attached.isEmpty() && (open == null || isSettled(open))) {
            close("");
        } else if (open != null) {
            Window window = open.window();
            if (!early.isEmpty() && !window.hasUnread()) {
                endEarlyWaits(ErrorCode.NONE);
            }
            exchangeParked(open);
            open.scan().proceed();
            window.resumeFailedSuspects(attached.stream().map(worker -> worker.holder), led.nowMs());
            window.advance(led.nowMs());
            open.deadLetters().proceed();
            charge(grownBytes(window), window.parked().bytes());
            tickAt(Math.max(led.nowMs() + TICK_MIN_MS, window.nextDueMs()));
            if (open.writes().failure().isEmpty() && led.nowMs() >= unreadableUntilMs) {
                dueChecks.review(window, open.writes().isBusy());
            }
            if (woken == null && !waiting.isEmpty() && hasRecords()) {
                waiting.stream().filter(this::hasRecordsFor).findFirst().ifPresent(next -> {
                    woken = next;
                    waiting.remove(next);
                    next.wake();
                });
            }
        }
    }

    private void exchangeParked(Open state) {
        Window window = state.window();
        int capacity = led.node().capacity(window);
        if (led.mayPark()) {
            window.park(capacity, led.nowMs());
        }
        window.unpark(capacity, led.nowMs());
        if (window.parked().needsWrite()) {
            state.writes().flush();
        }
    }

    /** Whether nothing would be lost or left undone without this window. */
    private boolean isSettled(Open state) {
        return !state.window().hasDead()
                && !state.writes().isBusy()
                && state.window().changes() == storedChanges;
    }

    private static long grownBytes(Window window) {
        return (long) QueueNode.SLOT_BYTES * Math.max(0, window.size() - QueueNode.SLOTS_MIN) + window.reasonBytes();
    }

    private void charge(long slotBytes, long pageBytes) {
        if (slotBytes == chargedSlotBytes && pageBytes == chargedPageBytes) {
            return;
        }
        long addedBytes = slotBytes + pageBytes - chargedSlotBytes - chargedPageBytes;
        led.node().pageBytes().addAndGet(pageBytes - chargedPageBytes);
        chargedPageBytes = pageBytes;
        led.node().grownBytes().addAndGet(slotBytes - chargedSlotBytes);
        chargedSlotBytes = slotBytes;
        InFlightBudget pool = led.node().memory().connections();
        if (addedBytes > 0) {
            pool.take(addedBytes);
        } else {
            pool.release(-addedBytes);
        }
    }

    private void tickAt(long dueMs) {
        if (dueMs < timerMs) {
            timer.cancel();
            timerMs = dueMs;
            timer = led.schedule(Math.max(0, dueMs - led.nowMs()), this::tick);
        }
    }

    private void tick() {
        long nowMs = led.nowMs();
        long silenceMs = nowMs - (open == null ? openedMs : open.writes().confirmedMs());
        if (silenceMs > SILENCE_MAX_MS) {
            close("the queue's state could not be stored for " + silenceMs + " ms ("
                    + (open == null ? load.lastFailure() : open.writes().failure()) + ")");
            return;
        }
        if (load.isUnknownQueue()) {
            endEarlyWaits(ErrorCode.UNKNOWN_GROUP);
        }
        if (open != null
                && (silenceMs >= CHECK_MS
                        || (silenceMs >= TICK_MS / 2
                                && (open.window().changes() != storedChanges
                                        || !problem(open).equals(storedProblem))))) {
            open.writes().flush();
        }
        timerMs = Long.MAX_VALUE;
        tickAt(nowMs + TICK_MS);
        pumpSoon();
    }

    private void onFenced() {
        close("the partition has a newer leader, or the queue was reset");
    }

    private void close(String why) {
        close(new Refusal(ErrorCode.NOT_LEADER, why + "; refresh the metadata and retry"));
    }

    private void close(Refusal why) {
        if (led.isOver()) {
            return;
        }
        led.end();
        timer.cancel();
        Open state = open;
        open = null;
        if (state != null) {
            attached.forEach(worker -> state.window().returnAll(worker.holder));
            state.scan().close();
            state.writes().close();
            state.deadLetters().close();
        }
        charge(0, 0);
        endEarlyWaits(why.code());
        dueChecks.close();
        onClosed.run();
        attached.forEach(worker -> worker.end(why));
        attached.clear();
        waiting.clear();
    }
}
