package io.lograft.client.core.queue;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WorkerInboxTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private final List<Integer> decided = new ArrayList<>();
    private final WorkerInbox<Integer> inbox =
            new WorkerInbox<>(new SimNode(scheduler, "client").newLoop("loop"), 10, this::collect);

    private void collect() {
        inbox.runDecisions();
        inbox.grant(0, true);
    }

    private void offer(int count) {
        inbox.offer(IntStream.range(0, count).boxed().toList());
    }

    /** Returns the number of decisions that the loop has seen. */
    private int handle(int count) {
        for (int i = 0; i < count; i++) {
            Integer record = inbox.take(0);
            inbox.decide(() -> decided.add(record));
            scheduler.runFor(1);
        }
        return decided.size();
    }

    @Test
    void theFirstDecisionLeavesAtOnceAndOthersInHalvesOrWithTheLastRecord() {
        offer(10);
        assertEquals(List.of(1, 1, 6, 6, 10), List.of(handle(1), handle(4), handle(1), handle(3), handle(1)));
    }

    @Test
    void aWaitingApplicationIsNotAbandoned() {
        Thread application = new Thread(() -> inbox.take(Long.MAX_VALUE));
        application.start();
        await().until(() -> application.getState() == Thread.State.TIMED_WAITING);

        inbox.abandon();
        inbox.close();

        assertFalse(inbox.isAbandoned());
    }

    @Test
    void anAbandonedWorkerCallsTheLoopWithItsNextTake() {
        List<String> calls = new ArrayList<>();
        WorkerInbox<Integer> idle =
                new WorkerInbox<>(new SimNode(scheduler, "other").newLoop("loop"), 10, () -> calls.add("call"));
        idle.abandon();
        assertTrue(idle.isAbandoned());

        idle.take(0);
        scheduler.runFor(1);

        assertFalse(idle.isAbandoned());
        assertEquals(List.of("call"), calls);
    }

    @Test
    void creditIsWithheldOnlyWhileRecordsAreLeft() {
        offer(1);
        assertEquals(0, inbox.grant(4, true));
        assertEquals(5, inbox.grant(5, true));
        inbox.take(0);
        assertEquals(1, inbox.grant(1, true));
    }

    @Test
    void aPostponedCallComesWhenTheRecordsRunOutUndecided() {
        List<String> calls = new ArrayList<>();
        WorkerInbox<Integer> silent =
                new WorkerInbox<>(new SimNode(scheduler, "other").newLoop("loop"), 10, () -> calls.add("call"));
        silent.offer(List.of(0));
        silent.callLater(false);
        silent.take(0);
        scheduler.runFor(1);
        assertEquals(List.of(), calls);
        assertNull(silent.take(0));
        scheduler.runFor(1);
        assertEquals(List.of("call"), calls);
    }

    @Test
    void closingRunsCollectedDecisionsAndRefusesLaterOnes() {
        offer(10);
        assertEquals(1, handle(3));
        inbox.close();
        assertEquals(List.of(0, 1, 2), decided);
        assertFalse(inbox.decide(decided::clear));
        assertNull(inbox.take(0));
    }
}
