package io.lograft.features.queues.window;

import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_ACCEPT;
import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_REJECT;
import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_RELEASE;
import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_RENEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.proto.group.v1.ShareRun;
import io.lograft.proto.group.v1.ShareWindow;
import io.lograft.proto.v1.QueueOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class WindowTest {
    private static final int CAPACITY = 4;
    private static final Limit ALL = new Limit(100, 1 << 20, false);
    private static final QueueSettings SETTINGS = withLimit(2);

    private final Map<String, Holder> holders = new HashMap<>();
    private Window window = new Window(0, ShareWindow.getDefaultInstance(), 100, SETTINGS);

    private static QueueSettings withLimit(int limit) {
        return QueueSettings.of(Map.of(
                QueueSettings.DELIVERY_LIMIT,
                Integer.toString(limit),
                QueueSettings.BACKOFF,
                "0",
                QueueSettings.DEAD_LETTER_TOPIC,
                "dead"));
    }

    private Holder holder(String worker) {
        return holders.computeIfAbsent(worker, name -> new Holder(name.hashCode(), () -> {}));
    }

    /** Reads a log of ten records as far as there is room. */
    private void scan() {
        window.beginBatch(0, 10, 100, false);
        long offset = window.scanOffset();
        while (offset < 10 && window.add(offset, 0, 0, CAPACITY)) {
            offset++;
        }
    }

    private List<Long> take(String worker) {
        scan();
        Taken taken = window.acquire(holder(worker), ALL);
        window.settle(holder(worker), taken.records(), QUEUE_OUTCOME_RENEW, 0);
        return offsets(taken);
    }

    private static List<Long> offsets(Taken taken) {
        return taken.records().stream().map(Taken.Delivery::offset).toList();
    }

    private ErrorCode decide(String worker, long offset, int count, QueueOutcome outcome) {
        return window.applyAll(holder(worker), List.of(new Acknowledgement(offset, offset, count, outcome)), 0);
    }

    private void failOver() {
        window = new Window(window.startOffset(), window.store(CAPACITY, true).build(), 100, SETTINGS);
    }

    @Test
    void eachRecordOfARangeSucceedsOrFailsOnItsOwn() {
        take("a");
        Acknowledgement first = new Acknowledgement(1, 1, 1, QUEUE_OUTCOME_ACCEPT);
        Acknowledgement across = new Acknowledgement(0, 2, 1, QUEUE_OUTCOME_ACCEPT);
        assertEquals(
                List.of(ErrorCode.NONE, ErrorCode.NONE, ErrorCode.RECORD_FINISHED, ErrorCode.NONE),
                window.applyEach(holder("a"), List.of(first, across), 0));
        assertEquals(3, window.startOffset());
        assertEquals(List.of(4L, 5L, 6L), take("a"));
        assertEquals(
                List.of(ErrorCode.NONE),
                window.applyEach(holder("a"), List.of(new Acknowledgement(3, 6, 1, QUEUE_OUTCOME_ACCEPT)), 0));
        assertEquals(7, window.startOffset());
    }

    @Test
    void staleRepeatedAndForeignAcknowledgementsChangeNothing() {
        take("a");
        decide("a", 0, 1, QUEUE_OUTCOME_ACCEPT);
        decide("a", 1, 1, QUEUE_OUTCOME_RELEASE);
        ShareWindow before = window.store(CAPACITY, true).build();
        assertEquals(ErrorCode.RECORD_FINISHED, decide("a", 0, 1, QUEUE_OUTCOME_RELEASE));
        assertEquals(ErrorCode.LOCK_LOST, decide("a", 1, 1, QUEUE_OUTCOME_ACCEPT));
        assertEquals(ErrorCode.LOCK_LOST, decide("a", 2, 2, QUEUE_OUTCOME_ACCEPT));
        assertEquals(ErrorCode.RECORD_LOCKED, decide("b", 2, 1, QUEUE_OUTCOME_ACCEPT));
        assertEquals(ErrorCode.INVALID_REQUEST, decide("a", 9, 1, QUEUE_OUTCOME_ACCEPT));
        assertEquals(before, window.store(CAPACITY, true).build());
    }

    @Test
    void aBatchWaitsOnlyForRoomThatWorkersWillMake() {
        take("a");
        decide("a", 0, 1, QUEUE_OUTCOME_ACCEPT);
        assertEquals(
                List.of(false, true, false),
                Stream.of(1, 2, 3)
                        .map(records -> window.willHaveSpaceFor(records, CAPACITY))
                        .toList());

        decide("a", 1, 1, QUEUE_OUTCOME_RELEASE);
        assertTrue(window.willHaveSpaceFor(2, CAPACITY));
        window.delay(List.of(new Taken.Delivery(1, 1, false)), 60_000);
        assertFalse(window.willHaveSpaceFor(2, CAPACITY));
    }

    @Test
    void aBatchDoesNotWaitBehindAHotKey() {
        window.configure(QueueSettings.of(Map.of("share.key.order.enable", "true")));
        window.beginBatch(0, 3, 100, false);
        for (int offset = 0; offset < 3; offset++) {
            window.add(offset, 7, 0, CAPACITY);
        }
        assertFalse(window.willHaveSpaceFor(2, CAPACITY));
    }

    @Test
    void finishedRecordsTakeNoRoomAndStayFinished() {
        assertEquals(List.of(0L, 1L, 2L, 3L), take("a"));
        decide("a", 1, 1, QUEUE_OUTCOME_ACCEPT);
        decide("a", 3, 1, QUEUE_OUTCOME_ACCEPT);
        failOver();
        assertEquals(List.of(0L, 2L, 4L, 5L), take("b"));
    }

    @Test
    void aWholeBatchIsHeldBackWithoutUsingUpAttempts() {
        window.beginBatch(0, 2, 100, false);
        window.add(0, 0, 0, CAPACITY);
        window.add(1, 0, 0, CAPACITY);
        window.beginBatch(2, 3, 100, false);
        window.add(2, 0, 0, CAPACITY);
        Taken first = window.acquire(holder("a"), new Limit(1, 1 << 20, false));

        window.settle(holder("a"), first.records(), QueueOutcome.QUEUE_OUTCOME_RETURN, 0);
        window.delayBatchOf(first.records().get(0), 10);

        assertEquals(List.of(2L), offsets(window.acquire(holder("a"), ALL)));
        window.advance(10);
        assertEquals(
                List.of(new Taken.Delivery(0, 1, false), new Taken.Delivery(1, 1, false)),
                window.acquire(holder("a"), ALL).records());
    }

    @Test
    void aLockRunsOnlyOnceTheRecordIsSent() {
        scan();
        Taken taken = window.acquire(holder("a"), ALL);
        window.settle(holder("a"), taken.records().subList(0, 1), QUEUE_OUTCOME_RENEW, 0);
        window.advance(10L * SETTINGS.lockMs());
        assertEquals(List.of(0L), take("b"));
        assertTrue(window.holds(holder("a"), taken.records().get(1)));
    }

    @Test
    void anAcknowledgementFromAnEarlierWindowDoesNotDecideAnUnsentRecord() {
        scan();
        Taken taken = window.acquire(holder("a"), ALL);
        assertEquals(ErrorCode.LOCK_LOST, decide("a", 1, 1, QUEUE_OUTCOME_ACCEPT));
        window.settle(holder("a"), taken.records(), QUEUE_OUTCOME_RENEW, 0);
        assertEquals(ErrorCode.NONE, decide("a", 1, 1, QUEUE_OUTCOME_ACCEPT));
    }

    @Test
    void theBackoffDoublesUpToItsMaximum() {
        window.configure(QueueSettings.of(Map.of(QueueSettings.BACKOFF, "100", QueueSettings.BACKOFF_MAX, "300")));
        take("a");
        List<Long> pauses = new ArrayList<>();
        for (int count = 1; count <= 4; count++) {
            decide("a", 0, count, QUEUE_OUTCOME_RELEASE);
            pauses.add(window.nextDueMs());
            window.advance(window.nextDueMs());
            assertEquals(List.of(0L), take("a"));
        }
        assertEquals(List.of(100L, 200L, 300L, 300L), pauses);
    }

    @Test
    void aWindowCountsAsFullOnlyIfItHoldsWorkersBack() {
        scan();
        assertFalse(window.store(CAPACITY, true).getFull());
        take("a");
        assertTrue(window.store(CAPACITY, true).getFull());
    }

    @Test
    void returnedRecordsKeepTheirAttemptsAndUnreadableOnesStepAside() {
        take("a");
        window.returnAll(holder("a"));
        window.delay(List.of(new Taken.Delivery(0, 1, false)), 1_000);
        assertEquals(List.of(1L, 2L, 3L), take("b"));
        window.advance(1_000);
        assertEquals(
                List.of(new Taken.Delivery(0, 1, false)),
                window.acquire(holder("b"), ALL).records());
    }

    @Test
    void aRenewalLastsAsLongAsTheWorkerWasToldAlsoIfTheSettingIsLowered() {
        take("a");
        window.configure(QueueSettings.of(Map.of(QueueSettings.LOCK, "5000")));
        decide("a", 0, 1, QUEUE_OUTCOME_RENEW);
        window.advance(29_999);
        assertEquals(List.of(), take("b"));
        window.advance(30_000);
        assertEquals(List.of(0L), take("b"));
    }

    @Test
    void theOldestWaitingRecordIsNeitherHeldNorDelayed() {
        take("a");
        decide("a", 1, 1, QUEUE_OUTCOME_RELEASE);
        window.delay(List.of(new Taken.Delivery(1, 1, false)), 60_000);
        ShareWindow stored = window.store(CAPACITY, true).build();
        assertEquals(new StoredWindows.Oldest(4, 0), StoredWindows.oldest(0, stored, List.of(), true, 59_999));
        assertEquals(new StoredWindows.Oldest(1, 60_000), StoredWindows.oldest(0, stored, List.of(), true, 60_000));
        assertEquals(new StoredWindows.Oldest(0, 0), StoredWindows.oldest(0, stored, List.of(), false, 59_999));
    }

    @Test
    void byDefaultARecordIsRetriedForEverAndItsCountFitsKafkasProtocol() {
        window.configure(QueueSettings.of(Map.of()));
        scan();
        List<Long> pauses = new ArrayList<>();
        long nowMs = 0;
        for (int attempt = 1; attempt <= 70_000; attempt++) {
            Taken taken = window.acquire(holder("a"), new Limit(1, 1 << 20, false));
            assertEquals(List.of(new Taken.Delivery(0, Math.min(attempt, Short.MAX_VALUE), false)), taken.records());
            window.settle(holder("a"), taken.records(), QUEUE_OUTCOME_RELEASE, nowMs);
            pauses.add(window.nextDueMs() - nowMs);
            nowMs = window.nextDueMs();
            window.advance(nowMs);
        }
        assertEquals(List.of(1_000L, 2_000L, 4_000L, 8_000L, 16_000L, 32_000L), pauses.subList(0, 6));
        assertEquals(Set.of(60_000L), Set.copyOf(pauses.subList(6, pauses.size())));
    }

    @Test
    void onlyTheRecordThatCrashesItsWorkerReachesTheLimit() {
        window.configure(withLimit(1));
        take("a");
        window.release(holder("a"), 0);
        assertFalse(window.hasDead());

        assertEquals(List.of(0L), take("b"));
        decide("b", 0, 1, QUEUE_OUTCOME_ACCEPT);
        assertEquals(List.of(1L), take("b"));
        assertEquals(List.of(), take("b"));
        window.release(holder("b"), 0);
        assertEquals(
                List.of(new Taken.Delivery(1, 1, false)),
                window.dead(1 << 20, 0).records());
    }

    @Test
    void suspectsStaySuspectsUnderANewLeaderWithoutLosingAnAttempt() {
        take("a");
        window.release(holder("a"), 0);
        take("b");
        assertEquals(List.of(holder("b").workerId()), window.suspectHolders());
        failOver();
        scan();
        assertEquals(
                List.of(new Taken.Delivery(0, 1, false)),
                window.acquire(holder("c"), ALL).records());
    }

    @Test
    void suspectsAreRememberedInTheFormatOfLevelNine() {
        take("a");
        window.release(holder("a"), 0);
        ShareWindow stored = window.store(CAPACITY, false).build();
        assertTrue(stored.getRunsList().stream().noneMatch(run -> run.getSuspect()));
        window = new Window(0, stored, 100, SETTINGS);
        scan();
        window.advance(1_000);
        assertEquals(List.of(0L), take("b"));
    }

    @Test
    void underALimitAWorkerFinishesItsRecordsBeforeItTakesASuspect() {
        scan();
        Taken lost = window.acquire(holder("a"), new Limit(1, 1 << 20, false));
        window.settle(holder("a"), lost.records(), QUEUE_OUTCOME_RENEW, 0);
        assertEquals(List.of(1L, 2L, 3L), take("b"));
        window.release(holder("a"), 0);
        decide("b", 1, 1, QUEUE_OUTCOME_ACCEPT);
        assertEquals(List.of(), take("b"));
        assertFalse(window.hasRecordsFor(holder("b")));

        // It need not wait any longer once another worker has the suspect.
        assertEquals(List.of(0L), take("c"));
        window.advance(0);
        assertEquals(List.of(4L), take("b"));
    }

    @Test
    void withoutALimitASuspectDoesNotHoldUpOtherRecords() {
        window.configure(QueueSettings.of(Map.of()));
        take("a");
        decide("a", 3, 1, QUEUE_OUTCOME_ACCEPT);
        window.release(holder("a"), 0);
        assertEquals(List.of(0L), take("b"));
        assertEquals(List.of(4L), take("b"));
    }

    @Test
    void aWorkerThatHangsCostsTheRecordsBehindItNoAttempt() {
        window.configure(withLimit(1));
        take("a");
        for (long offset = 0; offset < CAPACITY; offset++) {
            window.advance(SETTINGS.lockMs());
            window.advance(SETTINGS.lockMs() + 1_000);
            assertEquals(List.of(offset), take("a"));
        }
        window.advance(SETTINGS.lockMs());
        assertFalse(window.hasDead());

        assertEquals(List.of(0L), take("b"));
        window.advance(SETTINGS.lockMs());
        assertEquals(List.of(0L), offsets(window.dead(1 << 20, 0)));
    }

    @Test
    void twoRecordsThatGetNoAnswerNeitherStopAWorkerNorEscapeTheLimit() {
        window.beginBatch(0, 10, 100, false);
        for (long offset = 0; offset < 10; offset++) {
            window.add(offset, 0, offset < 2 ? 0 : offset * 50_000, 10);
        }
        List<Long> accepted = new ArrayList<>();
        for (long nowMs = 0; nowMs < 600_000; nowMs += 500) {
            window.advance(nowMs);
            Taken taken = window.acquire(holder("a"), ALL);
            window.settle(holder("a"), taken.records(), QUEUE_OUTCOME_RENEW, nowMs);
            for (long offset : offsets(taken)) {
                if (offset >= 2) {
                    decide("a", offset, 1, QUEUE_OUTCOME_ACCEPT);
                    accepted.add(offset);
                }
            }
        }
        assertEquals(List.of(2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L), accepted);
        assertEquals(List.of(0L, 1L), offsets(window.dead(1 << 20, 0)));
    }

    @Test
    void aSuspectThatWaitsBehindExpiredRecordsLosesNoAttempt() {
        window.configure(withLimit(1));
        take("a");
        window.advance(SETTINGS.lockMs());
        assertEquals(ErrorCode.LOCK_LOST, decide("a", 1, 1, QUEUE_OUTCOME_ACCEPT));
        assertEquals(List.of(0L), take("a"));
        assertEquals(ErrorCode.LOCK_LOST, decide("a", 2, 1, QUEUE_OUTCOME_ACCEPT));
        window.advance(SETTINGS.lockMs());
        assertFalse(window.hasDead());
    }

    @Test
    void aWorkerThatRestartsSlowlyDoesNotAlwaysBeginWithTheRecordThatCrashesIt() {
        window.configure(QueueSettings.of(Map.of()));
        scan();
        for (String worker : List.of("a", "b")) {
            Taken taken = window.acquire(holder(worker), new Limit(1, 1 << 20, false));
            window.settle(holder(worker), taken.records(), QUEUE_OUTCOME_RENEW, 0);
            window.release(holder(worker), 0);
        }
        failOver();
        window.configure(QueueSettings.of(Map.of()));
        window.postponeFailedSuspects(300_000);
        scan();
        window.advance(300_000);
        assertEquals(List.of(1L, 2L, 3L), take("c"));
        window.advance(300_500);
        assertEquals(List.of(0L), take("c"));
    }

    @Test
    void aFailedSuspectIsNotPostponedOnceTheWorkersHaveNothingElse() {
        ShareWindow stored = ShareWindow.newBuilder()
                .setLength(9)
                .addRuns(ShareRun.newBuilder().setLength(1).setDeliveries(9).setSuspect(true))
                .build();
        window = new Window(0, stored, 100, QueueSettings.of(Map.of()));
        window.postponeFailedSuspects(1_000);
        assertEquals(List.of(9L), take("a"));
        window.resumeFailedSuspects(Stream.of(holder("a")), 2_000);
        assertEquals(List.of(), take("a"));

        decide("a", 9, 1, QUEUE_OUTCOME_ACCEPT);
        window.resumeFailedSuspects(Stream.of(holder("a")), 3_000);
        assertEquals(List.of(0L), take("a"));
    }

    @Test
    void aFailedRecordThatRetentionDeletesGetsALetter() {
        take("a");
        decide("a", 1, 1, QUEUE_OUTCOME_RELEASE);
        window.returnAll(holder("a"));
        ShareWindow stored = window.store(CAPACITY, true).build();
        for (Window each : List.of(window, new Window(0, stored, 100, SETTINGS))) {
            each.dropBelow(4);
            assertEquals(List.of(1L), offsets(each.dead(1 << 20, 0)));
            assertEquals(3, each.store(CAPACITY, true).getDiscarded());
        }
    }

    @Test
    void failingRecordsAreCountedAlsoBesideAnotherProblem() {
        ShareWindow.Builder stored = ShareWindow.newBuilder()
                .setLength(2)
                .addRuns(ShareRun.newBuilder().setLength(2).setDeliveries(3));
        for (String problem : List.of("", "a letter was refused")) {
            var measurements =
                    StoredWindows.describe(0, stored.setProblem(problem).build(), List.of(), 0, 2, true, 0);
            assertEquals(2, measurements.getFailing());
            assertEquals(problem.isEmpty(), measurements.getProblemIsFailing());
        }
    }

    @Test
    void recordsThatRetentionDeletesCountAsDiscardedBeforeAWorkerReturns() {
        take("a");
        decide("a", 1, 1, QUEUE_OUTCOME_ACCEPT);
        window.endBatch(0);
        ShareWindow stored = window.store(CAPACITY, true).build();
        for (long logStartOffset : List.of(3L, 7L)) {
            var measurements = StoredWindows.describe(0, stored, List.of(), logStartOffset, 10, false, 0);
            window = new Window(0, stored, 10, SETTINGS);
            window.dropBelow(logStartOffset);
            assertEquals(
                    List.of(10 - logStartOffset, logStartOffset - 1, logStartOffset - 1),
                    List.of(
                            measurements.getWaiting(),
                            measurements.getDiscarded(),
                            window.store(CAPACITY, true).getDiscarded()));
        }
    }

    @Test
    void retentionLeavesDeadRecordsTheirLetters() {
        take("a");
        decide("a", 1, 1, QUEUE_OUTCOME_REJECT);
        failOver();
        window.dropBelow(4);
        window.dropBelow(4);
        assertEquals(List.of(1L), offsets(window.dead(1 << 20, 0)));
        assertEquals(3, window.store(CAPACITY, true).getDiscarded());
    }
}
