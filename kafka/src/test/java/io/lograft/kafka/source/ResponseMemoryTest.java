package io.lograft.kafka.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lograft.broker.memory.MemoryPool;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class ResponseMemoryTest {
    @Test
    void responsesWaitWhileOthersHoldAQuarterOfThePool() {
        MemoryPool pool = new MemoryPool(400);
        ResponseMemory memory = new ResponseMemory(pool, 1_000);
        ByteBuffer small = memory.tryAllocate(99);
        ByteBuffer large = memory.tryAllocate(500);
        assertEquals(599, pool.usedBytes());
        assertNull(memory.tryAllocate(1));

        memory.release(large);
        memory.release(small);
        assertEquals(0, pool.usedBytes());
        assertNotNull(memory.tryAllocate(1));
    }
}
