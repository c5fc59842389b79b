package io.lograft.features.queues.window;

import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_ACCEPT;
import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_RELEASE;
import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_RENEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.proto.QueueDecision;
import io.lograft.proto.group.v1.SharePage;
import io.lograft.proto.group.v1.ShareWindow;
import io.lograft.proto.v1.QueuePartition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A window with its pages, over a log and a store that the test keeps. */
@NullMarked
class ParkingTest {
    private static final long HOUR_MS = 3_600_000;

    private final Holder worker = new Holder(0, () -> {});
    private final NavigableMap<Long, SharePage> storedPages = new TreeMap<>();
    private ShareWindow stored = ShareWindow.getDefaultInstance();
    private long storedStart;
    private QueueSettings settings = QueueSettings.of(Map.of());
    private Window window = new Window(0, stored, 0, settings);
    private int capacity = 2_000;
    private long nowMs = 1_800_000_000_000L;
    private long logEnd;
    private LongUnaryOperator keyOf = offset -> 0;
    private LongUnaryOperator dueOf = offset -> 0;

    private void useKeyOrder(LongUnaryOperator keys) {
        settings = QueueSettings.of(Map.of(QueueSettings.KEY_ORDER, "true"));
        window.configure(settings);
        keyOf = keys;
    }

    /** One turn of the leader. */
    private void pump() {
        window.park(capacity, nowMs);
        window.unpark(capacity, nowMs);
        for (long offset = window.scanOffset();
                offset < logEnd && window.space(capacity) > 0;
                offset = window.scanOffset()) {
            window.beginBatch(offset / 100 * 100, offset / 100 * 100 + 100, 10_000, false);
            window.add(offset, keyOf.applyAsLong(offset), dueOf.applyAsLong(offset), capacity);
        }
        window.advance(nowMs);
    }

    private void write() {
        storedStart = window.startOffset();
        stored = window.store(capacity, true).build();
        List<SharePage> pages = window.parked().store();
        assertTrue(pages.size() <= 50, pages.size() + " pages in one write");
        pages.forEach(page -> storedPages.compute(page.getId(), (id, before) -> page.getCount() == 0 ? null : page));
        window.parked().onStored();
    }

    private void failOver() {
        ParkedRecords parked = new ParkedRecords();
        storedPages.values().forEach(parked::load);
        window = new Window(storedStart, stored, parked, logEnd, settings);
    }

    private List<Long> take(int records) {
        Taken taken = window.acquire(worker, new Limit(records, 1 << 20, false));
        window.settle(worker, taken.records(), QUEUE_OUTCOME_RENEW, nowMs);
        return taken.records().stream().map(Taken.Delivery::offset).toList();
    }

    /** Runs the leader until it has records or has nothing left to do. */
    private List<Long> next() {
        boolean changed;
        do {
            long changes = window.changes();
            pump();
            changed = changes != window.changes() || window.parked().needsWrite();
            write();
        } while (!window.hasDeliverable() && (changed || window.hasUnread() || window.nextDueMs() <= nowMs));
        return take(capacity);
    }

    private ErrorCode decide(long offset, QueueDecision decision) {
        return window.applyAll(worker, List.of(new Acknowledgement(offset, offset, 0, decision)), nowMs);
    }

    private void accept(long offset) {
        assertEquals(ErrorCode.NONE, decide(offset, QueueDecision.of(QUEUE_OUTCOME_ACCEPT)));
    }

    private void release(long offset, long delayMs) {
        assertEquals(
                ErrorCode.NONE,
                decide(offset, new QueueDecision(QUEUE_OUTCOME_RELEASE, OptionalLong.of(delayMs), "", 0)));
    }

    @Test
    void pullsTakeSuspectsInTurnWithOtherRecords() {
        logEnd = 6;
        pump();
        Limit pull = new Limit(2, 1 << 20, false, 7);
        List<List<Long>> pulled = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            Taken taken = window.acquire(worker, pull);
            window.settle(worker, taken.records(), QUEUE_OUTCOME_RENEW, nowMs);
            window.handOver(worker, taken.records());
            pulled.add(taken.records().stream().map(Taken.Delivery::offset).toList());
            nowMs += i == 0 ? settings.lockMs() : 0;
            pump();
        }
        assertEquals(List.of(List.of(0L, 1L), List.of(0L), List.of(2L, 3L), List.of(1L), List.of(4L, 5L)), pulled);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 5_000})
    void aDelayThatTheWorkerChoseIsNoSignOfFailure(int records) {
        logEnd = records;
        forAll(offset -> release(offset, HOUR_MS + offset));
        failOver();
        // The pages of the records that return are written again.
        nowMs += HOUR_MS;
        next().forEach(this::accept);
        write();
        assertEquals(
                0,
                StoredWindows.describe(
                                storedStart,
                                stored,
                                List.copyOf(storedPages.values()),
                                0,
                                logEnd,
                                true,
                                nowMs - HOUR_MS)
                        .getFailing());
    }

    private long forAll(LongConsumer decision) {
        long count = 0;
        for (List<Long> held = next(); !held.isEmpty(); held = next()) {
            held.forEach(decision::accept);
            count += held.size();
        }
        return count;
    }

    private QueuePartition.Builder figures(long logStartOffset) {
        return StoredWindows.describe(
                storedStart, stored, List.copyOf(storedPages.values()), logStartOffset, logEnd, true, nowMs);
    }

    @Test
    void aMillionRetriedRecordsTakeAFewBytesEachAndHoldUpNoOther() {
        logEnd = 1_000_000;
        assertEquals(1_000_000, forAll(offset -> release(offset, HOUR_MS)));
        assertTrue(window.parked().bytes() < 7_000_000, window.parked().bytes() + " bytes");
        assertEquals(1_000_000, figures(0).getDelayed());
        assertEquals(ErrorCode.LOCK_LOST, decide(7, QueueDecision.of(QUEUE_OUTCOME_ACCEPT)));

        failOver();
        logEnd++;
        assertEquals(List.of(1_000_000L), next());
        accept(1_000_000);
        nowMs += HOUR_MS;
        assertEquals(1_000_000, forAll(this::accept));
        assertEquals(logEnd, window.startOffset());
        assertEquals(0, window.parked().bytes());
        assertEquals(Map.of(), storedPages);
    }

    @Test
    void aMillionDelayedKeysHoldUpOnlyTheirOwnRecords() {
        useKeyOrder(offset -> offset == 1_000_000 ? 5 : offset + 1);
        long dueMs = nowMs + HOUR_MS;
        dueOf = offset -> offset < 1_000_000 ? dueMs : 0;
        logEnd = 1_000_002;
        assertEquals(List.of(1_000_001L), next());
        accept(1_000_001);
        assertTrue(window.parked().bytes() < 50_000_000, window.parked().bytes() + " bytes");
        write();
        failOver();
        assertEquals(List.of(), next());
    }

    @Test
    void recordsBehindOneDelayedRecordOfTheirKeyAreParkedToo() {
        capacity = 100;
        useKeyOrder(offset -> offset < 5_000 ? 1 : 2);
        logEnd = 5_001;
        release(next().get(0), HOUR_MS);
        assertEquals(List.of(5_000L), next());
        accept(5_000);
        nowMs += HOUR_MS;
        List<Long> order = new ArrayList<>();
        forAll(offset -> {
            order.add(offset);
            accept(offset);
        });
        assertEquals(LongStream.range(0, 5_000).boxed().toList(), order);
    }

    @Test
    void recordsThatKeepFailingStarveNoNewOne() {
        logEnd = 50_000;
        forAll(offset -> release(offset, 1_000));
        nowMs += 1_000;
        logEnd++;
        Set<Long> delivered = new HashSet<>();
        while (!delivered.contains(50_000L)) {
            List<Long> held = next();
            held.forEach(offset -> release(offset, 1_000));
            delivered.addAll(held);
        }
        assertTrue(delivered.size() <= 2 * capacity, delivered.size() + " records went first");
    }

    @Test
    void parkedRecordsThatRetentionDeletesAreCounted() {
        logEnd = 10_000;
        forAll(offset -> release(offset, HOUR_MS));
        assertEquals(6_000, figures(6_000).getDiscarded());
        window.dropBelow(6_000);
        assertEquals(List.of(), next());
        assertEquals(6_000, storedStart);
        assertEquals(List.of(6_000L, 4_000L), List.of(stored.getDiscarded(), (long)
                figures(6_000).getDelayed()));
    }

    @Test
    void parkedRecordsBeyondATruncatedLogStandForNoNewOnes() {
        logEnd = 100_000;
        forAll(offset -> release(offset, HOUR_MS));
        logEnd = 1_000;
        failOver();
        logEnd = 100_000;
        // The leader fails again while it deletes the pages.
        pump();
        write();
        failOver();
        assertEquals(99_000, forAll(this::accept));
        nowMs += HOUR_MS;
        assertEquals(1_000, forAll(this::accept));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void everyRecordIsFinishedOnceInOrderAndNotEarlyThroughFailovers(int seed) {
        Random random = new Random(seed);
        capacity = 32 + random.nextInt(200);
        logEnd = 5_000;
        long[] keys = random.longs(logEnd, 0, seed % 4 == 1 ? 20 : 2_000).toArray();
        if (seed % 2 == 1) {
            useKeyOrder(offset -> keys[(int) offset]);
        }
        long[] due = random.longs(logEnd, -20_000, 20_000)
                .map(ms -> ms < 0 ? 0 : nowMs + ms)
                .toArray();
        dueOf = offset -> due[(int) offset];
        TreeSet<Long> unfinished = LongStream.range(0, logEnd).boxed().collect(Collectors.toCollection(TreeSet::new));
        for (int turn = 0; !unfinished.isEmpty(); turn++) {
            assertTrue(turn < 100_000, "no progress with offset " + unfinished.first());
            pump();
            for (long offset : take(random.nextInt(50) + 1)) {
                long key = keyOf.applyAsLong(offset);
                assertTrue(due[(int) offset] <= nowMs && unfinished.contains(offset), "offset " + offset);
                assertTrue(key == 0
                        || unfinished.headSet(offset).stream().noneMatch(other -> keyOf.applyAsLong(other) == key));
                if (random.nextInt(3) == 0) {
                    due[(int) offset] = nowMs + random.nextInt(5_000);
                    release(offset, due[(int) offset] - nowMs);
                } else {
                    accept(offset);
                    unfinished.remove(offset);
                }
            }
            nowMs += random.nextInt(50);
            switch (random.nextInt(20)) {
                case 0 -> {
                    write();
                    // What follows the last write is lost with the leader.
                    pump();
                    failOver();
                }
                // This write fails.
                case 1, 2 -> window.parked().store();
                case 3, 4, 5, 6, 7, 8 -> write();
                default -> {}
            }
        }
        assertEquals(logEnd, window.startOffset());
    }
}
