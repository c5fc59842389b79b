package io.lograft.kafka.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.EventLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.broker.memory.MemoryPool;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemoryWaitTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private final EventLoop loop = new SimNode(scheduler, "broker").newDataLoop("data");
    private final MemoryPool pool = new MemoryPool(1_000);
    private final MemoryPool.Reservation holder = pool.newReservation();
    private final MemoryWait session = new MemoryWait(pool, loop);
    private final List<String> granted = new ArrayList<>();

    @BeforeEach
    void aRequestTimesOutOnAFullPool() {
        holder.charge(1_000);
        session.await(700, memory -> granted.add("timed out"));
        session.detach();
    }

    @Test
    void theNextRequestKeepsThePlaceInTheQueue() {
        new MemoryWait(pool, loop).await(700, memory -> granted.add("other session"));
        session.await(700, memory -> granted.add("next request"));
        holder.release();
        scheduler.runFor(2 * MemoryWait.UNCLAIMED_MS);
        assertEquals(List.of("next request"), granted);
        assertEquals(700, pool.usedBytes());
    }

    @Test
    void memoryThatNoRequestClaimsIsReleased() {
        holder.release();
        scheduler.runFor(2 * MemoryWait.UNCLAIMED_MS);
        assertEquals(List.of(), granted);
        assertEquals(0, pool.usedBytes());
    }
}
