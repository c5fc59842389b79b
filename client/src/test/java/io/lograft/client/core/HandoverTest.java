package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HandoverTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private final List<Integer> decided = new ArrayList<>();
    private final Handover<Integer> handover =
            new Handover<>(new SimNode(scheduler, "client").newLoop("loop"), 10, this::collect);

    private void collect() {
        handover.runDecisions();
        handover.grant(0, true);
    }

    private void offer(int count) {
        handover.offer(IntStream.range(0, count).boxed().toList());
    }

    /** Returns the number of decisions that the loop has seen. */
    private int handle(int count) {
        for (int i = 0; i < count; i++) {
            Integer record = handover.take(0);
            handover.decide(() -> decided.add(record));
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
    void creditIsWithheldOnlyWhileRecordsAreLeft() {
        offer(1);
        assertEquals(0, handover.grant(4, true));
        assertEquals(5, handover.grant(5, true));
        handover.take(0);
        assertEquals(1, handover.grant(1, true));
    }

    @Test
    void closingRunsCollectedDecisionsAndRefusesLaterOnes() {
        offer(10);
        assertEquals(1, handle(3));
        handover.close();
        assertEquals(List.of(0, 1, 2), decided);
        assertFalse(handover.decide(decided::clear));
        assertNull(handover.take(0));
    }
}
