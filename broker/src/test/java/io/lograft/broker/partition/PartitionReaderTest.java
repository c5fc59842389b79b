package io.lograft.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.ReadBuffers;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.dataplane.api.FetchSubscription;
import io.lograft.dataplane.api.LeaderHint;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PartitionReaderTest implements FetchSubscription, PartitionReader.Receiver {
    private final MemoryPool pool = new MemoryPool(1_000);
    private final ArrayDeque<Runnable> ownersTasks = new ArrayDeque<>();
    private final List<String> events = new ArrayList<>();
    private final PartitionReader reader = new PartitionReader(
            this, ownersTasks::add, PartitionReader.Memory.of(pool.newReservation()), ReadBuffers.NONE.newLoan(), this);

    @Override
    public void read(int maxBytes, Reader taker) {
        events.add("read " + maxBytes);
    }

    @Override
    public void close() {
        events.add("closed");
    }

    @Override
    public void onBatches(List<ByteBuffer> batches, long nextOffset, PartitionReader.Bounds bounds) {
        events.add("batches until " + nextOffset + ", " + bounds);
    }

    @Override
    public void onNoMemory(int neededBytes, PartitionReader.Bounds bounds) {
        events.add("needs " + neededBytes);
    }

    @Override
    public void onEnd(End end) {
        events.add("ended " + end.error());
    }

    private List<String> eventsOnTheOwnersLoop() {
        while (!ownersTasks.isEmpty()) {
            ownersTasks.remove().run();
        }
        return events;
    }

    @Test
    void theReceiverGetsTheBatchesWithTheirMemory() {
        reader.start(0);
        reader.onBounds(8, 6, 0);
        assertTrue(reader.reserve(300));
        reader.onBatches(List.of(ByteBuffer.allocate(300)), 5, 9, 1);

        assertEquals(List.of("read 1"), events);
        assertEquals(
                List.of("read 1", "batches until 5, " + new PartitionReader.Bounds(9, 6, 1)), eventsOnTheOwnersLoop());
        assertEquals(300, pool.usedBytes());
    }

    @Test
    void aParkedReadHoldsNoMemoryAndCostsItsOwnerNoTask() {
        assertTrue(reader.reserve(300));

        reader.onParked();

        assertEquals(0, pool.usedBytes());
        assertTrue(ownersTasks.isEmpty());
        assertTrue(reader.reserve(300));
    }

    @Test
    void aRefusedReadReturnsWhatItHadAndSaysWhatItNeeds() {
        assertTrue(pool.newReservation().tryGrowTo(500));
        assertTrue(reader.reserve(100));
        assertFalse(reader.reserve(900));

        reader.onNoMemory();

        assertEquals(500, pool.usedBytes());
        assertEquals(List.of("needs 900"), eventsOnTheOwnersLoop());
    }

    @Test
    void anEndReturnsTheMemory() {
        assertTrue(reader.reserve(100));

        reader.onEnd(new End(ErrorCode.NOT_LEADER, "", LeaderHint.UNKNOWN, -1));

        assertEquals(0, pool.usedBytes());
        assertEquals(List.of("ended NOT_LEADER"), eventsOnTheOwnersLoop());
    }

    @Test
    void aCancelledReadGetsNoMemoryAndDeliversNothing() {
        assertTrue(reader.reserve(100));
        reader.onBatches(List.of(ByteBuffer.allocate(100)), 1, 1, 0);

        reader.cancel();

        assertFalse(reader.reserve(100));
        assertEquals(0, pool.usedBytes());
        assertEquals(List.of("closed"), eventsOnTheOwnersLoop());
    }
}
