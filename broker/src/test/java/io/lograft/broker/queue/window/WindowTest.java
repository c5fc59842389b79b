package io.lograft.broker.queue.window;

import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_ACCEPT;
import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_REJECT;
import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_RELEASE;
import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_RENEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.proto.group.v1.ShareWindow;
import io.lograft.proto.v1.QueueOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class WindowTest {
    private static final int CAPACITY = 4;
    private static final Limit ALL = new Limit(100, 1 << 20, false, true);
    private static final QueueSettings SETTINGS =
            QueueSettings.of(Map.of(QueueSettings.DELIVERY_LIMIT, "2", QueueSettings.DEAD_LETTER_TOPIC, "dead"));

    private Window window = new Window(0, ShareWindow.getDefaultInstance(), 100, SETTINGS);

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
        Taken taken = window.acquire(worker, ALL);
        window.settle(worker, taken.records(), QUEUE_OUTCOME_RENEW, 0);
        return offsets(taken);
    }

    private static List<Long> offsets(Taken taken) {
        return taken.records().stream().map(Taken.Delivery::offset).toList();
    }

    private ErrorCode decide(String worker, long offset, int count, QueueOutcome outcome) {
        return window.applyAll(worker, List.of(new Acknowledgement(offset, offset, count, outcome)), 0);
    }

    private void failOver() {
        window = new Window(window.startOffset(), window.store(CAPACITY).build(), 100, SETTINGS);
    }

    @Test
    void eachRecordOfARangeSucceedsOrFailsOnItsOwn() {
        take("a");
        Acknowledgement first = new Acknowledgement(1, 1, 1, QUEUE_OUTCOME_ACCEPT);
        Acknowledgement across = new Acknowledgement(0, 2, 1, QUEUE_OUTCOME_ACCEPT);
        assertEquals(
                List.of(ErrorCode.NONE, ErrorCode.NONE, ErrorCode.RECORD_FINISHED, ErrorCode.NONE),
                window.applyEach("a", List.of(first, across), 0));
        assertEquals(3, window.startOffset());
        assertEquals(List.of(4L, 5L, 6L), take("a"));
        assertEquals(
                List.of(ErrorCode.NONE),
                window.applyEach("a", List.of(new Acknowledgement(3, 6, 1, QUEUE_OUTCOME_ACCEPT)), 0));
        assertEquals(7, window.startOffset());
    }

    @Test
    void staleRepeatedAndForeignAcknowledgementsChangeNothing() {
        take("a");
        decide("a", 0, 1, QUEUE_OUTCOME_ACCEPT);
        decide("a", 1, 1, QUEUE_OUTCOME_RELEASE);
        ShareWindow before = window.store(CAPACITY).build();
        assertEquals(ErrorCode.RECORD_FINISHED, decide("a", 0, 1, QUEUE_OUTCOME_RELEASE));
        assertEquals(ErrorCode.LOCK_LOST, decide("a", 1, 1, QUEUE_OUTCOME_ACCEPT));
        assertEquals(ErrorCode.LOCK_LOST, decide("a", 2, 2, QUEUE_OUTCOME_ACCEPT));
        assertEquals(ErrorCode.RECORD_LOCKED, decide("b", 2, 1, QUEUE_OUTCOME_ACCEPT));
        assertEquals(ErrorCode.INVALID_REQUEST, decide("a", 9, 1, QUEUE_OUTCOME_ACCEPT));
        assertEquals(before, window.store(CAPACITY).build());
    }

    @Test
    void aBatchWaitsOnlyForRoomThatWorkersWillMake() {
        take("a");
        decide("a", 0, 1, QUEUE_OUTCOME_ACCEPT);
        assertEquals(
                List.of(false, true, false),
                Stream.of(1, 2, 3)
                        .map(records -> window.willHaveRoomFor(records, CAPACITY))
                        .toList());

        decide("a", 1, 1, QUEUE_OUTCOME_RELEASE);
        assertTrue(window.willHaveRoomFor(2, CAPACITY));
        window.delay(List.of(new Taken.Delivery(1, 1, false)), 60_000);
        assertFalse(window.willHaveRoomFor(2, CAPACITY));
    }

    @Test
    void aBatchDoesNotWaitBehindAHotKey() {
        window.configure(QueueSettings.of(Map.of("share.key.order.enable", "true")));
        window.beginBatch(0, 3, 100, false);
        for (int offset = 0; offset < 3; offset++) {
            window.add(offset, 7, 0, CAPACITY);
        }
        assertFalse(window.willHaveRoomFor(2, CAPACITY));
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
        Taken first = window.acquire("a", new Limit(1, 1 << 20, false, true));

        window.settle("a", first.records(), QueueOutcome.QUEUE_OUTCOME_RETURN, 0);
        window.delayBatchOf(first.records().get(0), 10);

        assertEquals(List.of(2L), offsets(window.acquire("a", ALL)));
        window.advance(10);
        assertEquals(
                List.of(new Taken.Delivery(0, 1, false), new Taken.Delivery(1, 1, false)),
                window.acquire("a", ALL).records());
    }

    @Test
    void aLockRunsOnlyOnceTheRecordIsSent() {
        scan();
        Taken taken = window.acquire("a", ALL);
        window.settle("a", taken.records().subList(0, 1), QUEUE_OUTCOME_RENEW, 0);
        window.advance(10L * SETTINGS.lockMs());
        assertEquals(List.of(0L), take("b"));
        assertTrue(window.holds("a", taken.records().get(1)));
    }

    @Test
    void anAcknowledgementFromAnEarlierWindowDoesNotDecideAnUnsentRecord() {
        scan();
        Taken taken = window.acquire("a", ALL);
        assertEquals(ErrorCode.LOCK_LOST, decide("a", 1, 1, QUEUE_OUTCOME_ACCEPT));
        window.settle("a", taken.records(), QUEUE_OUTCOME_RENEW, 0);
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
        assertFalse(window.store(CAPACITY).getFull());
        take("a");
        assertTrue(window.store(CAPACITY).getFull());
    }

    @Test
    void returnedRecordsKeepTheirAttemptsAndUnreadableOnesStepAside() {
        take("a");
        window.returnAll("a");
        window.delay(List.of(new Taken.Delivery(0, 1, false)), 1_000);
        assertEquals(List.of(1L, 2L, 3L), take("b"));
        window.advance(1_000);
        assertEquals(
                List.of(new Taken.Delivery(0, 1, false)),
                window.acquire("b", ALL).records());
    }

    @Test
    void aRenewalLastsAsLongAsTheWorkerWasToldAlsoIfTheSettingIsLowered() {
        take("a");
        window.configure(QueueSettings.of(Map.of(QueueSettings.LOCK, "5000")));
        decide("a", 0, 1, QUEUE_OUTCOME_RENEW);
        window.advance(29_999);
        assertEquals(List.of(), take("b"));
        window.advance(30_000);
        assertEquals(List.of(0L, 1L, 2L, 3L), take("b"));
    }

    @Test
    void theOldestWaitingRecordIsNeitherHeldNorDelayed() {
        take("a");
        decide("a", 1, 1, QUEUE_OUTCOME_RELEASE);
        window.delay(List.of(new Taken.Delivery(1, 1, false)), 60_000);
        ShareWindow stored = window.store(CAPACITY).build();
        assertEquals(new StoredWindows.Oldest(4, 0), StoredWindows.oldest(0, stored, true, 59_999));
        assertEquals(new StoredWindows.Oldest(1, 60_000), StoredWindows.oldest(0, stored, true, 60_000));
        assertEquals(new StoredWindows.Oldest(0, 0), StoredWindows.oldest(0, stored, false, 59_999));
    }

    @Test
    void aLastAttemptIsDeliveredAlone() {
        take("a");
        window.release("a", 0);
        assertEquals(List.of(0L), take("b"));
        window.release("b", 0);
        assertEquals(List.of(0L), offsets(window.dead(1 << 20, 0)));
    }

    @Test
    void retentionLeavesDeadRecordsTheirLetters() {
        take("a");
        decide("a", 1, 1, QUEUE_OUTCOME_REJECT);
        failOver();
        window.dropBelow(4);
        window.dropBelow(4);
        assertEquals(List.of(1L), offsets(window.dead(1 << 20, 0)));
        assertEquals(3, window.store(CAPACITY).getDiscarded());
    }
}
