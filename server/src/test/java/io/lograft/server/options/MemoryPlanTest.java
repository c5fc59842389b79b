package io.lograft.server.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemoryPlanTest {
    private static final long MIB = 1 << 20;

    @Test
    void aLargeServerGetsLargePoolsAndManyThreads() throws OptionsException {
        NodeOptions options = read(machine(8_192, 64));

        assertEquals(292 * MIB, options.get(ReplicationOptions.TAIL_CACHE));
        assertEquals(128 * MIB, read(machine(8_192, 8)).get(ReplicationOptions.TAIL_CACHE));
        assertEquals(64 * MIB, read(machine(8_192, 2)).get(ReplicationOptions.TAIL_CACHE));
        assertEquals(512 * MIB, options.get(LimitOptions.RESPONSE_BYTES_MAX));
        assertEquals(32, options.dataLoops());
        assertEquals(32, options.machine().coldReaders());
    }

    @Test
    void anEmbeddedNodeStaysSmallUnlessToldOtherwise() throws OptionsException {
        NodeOptions options = read(machine(8_192, 64).small(), "tail.cache.bytes=1GiB");

        assertEquals(32 * MIB, options.get(LimitOptions.RESPONSE_BYTES_MAX));
        assertEquals(1_024 * MIB, options.get(ReplicationOptions.TAIL_CACHE));
        assertEquals(1, options.dataLoops());
    }

    @Test
    void defaultsFitEveryHeap() throws OptionsException {
        for (int heapMib = 80; heapMib < 200_000; heapMib += heapMib / 7) {
            assertTrue(read(machine(heapMib, 8)).memory().spareHeapBytes() >= 0, heapMib + " MiB");
        }
    }

    @Test
    void theJvmOptionsOfTheFirstReleaseStillFit() throws OptionsException {
        assertEquals(
                8 * MIB, read(new Machine(172 * MIB, 64 * MIB, 172 * MIB, 2)).get(LimitOptions.RESPONSE_BYTES_MAX));
    }

    @Test
    void defaultsShrinkToMakeRoomForAPoolThatIsSet() throws OptionsException {
        NodeOptions options = read(machine(1_024, 8), "tail.cache.bytes=512MiB");

        assertEquals(512 * MIB, options.get(ReplicationOptions.TAIL_CACHE));
        assertEquals(44 * MIB, options.get(LimitOptions.RESPONSE_BYTES_MAX));
    }

    @Test
    void aPoolThatCannotFitIsRefusedWithAHeapThatWould() throws OptionsException {
        String message = assertThrows(OptionsException.class, () -> read(machine(256, 2), "tail.cache.bytes=1GiB"))
                .getMessage();

        assertEquals(
                "with tail.cache.bytes=1GiB, the memory pools need 1.1 GiB, more than three quarters of the 256.0 MiB of heap; lower these options, or set LOGRAFT_HEAP_OPTS=-Xmx1617m or more",
                message);
        assertEquals(
                1_024 * MIB, read(machine(1_617, 2), "tail.cache.bytes=1GiB").get(ReplicationOptions.TAIL_CACHE));
    }

    @Test
    void directMemoryIsCheckedToo() {
        String message = assertThrows(OptionsException.class, () -> read(machine(256, 2), "unfinished.bytes.max=1GiB"))
                .getMessage();

        assertTrue(message.contains("-XX:MaxDirectMemorySize="), message);
    }

    private static Machine machine(long heapMib, int processors) {
        return new Machine(heapMib * MIB, heapMib * MIB, heapMib * MIB, processors);
    }

    private static NodeOptions read(Machine machine, String... overrides) throws OptionsException {
        return NodeOptions.read(null, Map.of(), List.of(overrides), Path.of("home"), machine);
    }
}
