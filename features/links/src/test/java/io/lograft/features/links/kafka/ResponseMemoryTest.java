package io.lograft.features.links.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lograft.broker.memory.MemoryPool;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class ResponseMemoryTest {
    @Test
    void largeResponsesWaitWhileOthersHoldHalfOfThePool() {
        MemoryPool pool = new MemoryPool(400_000);
        ResponseMemory memory = new ResponseMemory(pool, 1_000_000);
        List<ByteBuffer> held =
                List.of(memory.tryAllocate(199_000), memory.tryAllocate(500_000), memory.tryAllocate(1_000));
        assertEquals(700_000, pool.usedBytes());
        assertNull(memory.tryAllocate(100_000));

        held.forEach(memory::release);
        assertEquals(0, pool.usedBytes());
        assertNotNull(memory.tryAllocate(100_000));
    }
}
