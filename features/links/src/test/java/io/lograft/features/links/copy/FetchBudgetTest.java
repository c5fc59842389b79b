package io.lograft.features.links.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.broker.memory.MemoryPool;
import org.junit.jupiter.api.Test;

final class FetchBudgetTest {
    private final MemoryPool pool = new MemoryPool(4 << 20);
    private final FetchBudget budget = new FetchBudget(pool);

    @Test
    void fetchesShareAQuarterOfThePool() {
        budget.addStream();
        budget.addStream();
        assertEquals(512 << 10, budget.fetchBytes());
        budget.removeStream();
        assertEquals(1 << 20, budget.fetchBytes());
    }

    @Test
    void uncommittedBatchesMayHoldAQuarterOfThePool() {
        budget.hold((1 << 20) - 1);
        assertTrue(budget.hasSpace());
        Runnable release = budget.hold(1);
        assertFalse(budget.hasSpace());
        release.run();
        assertTrue(budget.hasSpace());
        assertEquals((1 << 20) - 1, pool.usedBytes());
    }

    @Test
    void nothingIsFetchedWhileProducersFillThePool() {
        pool.newReservation().charge(4 << 20);
        assertFalse(budget.hasSpace());
    }
}
