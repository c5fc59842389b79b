package io.lograft.server.options;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.lograft.proto.batch.BatchSizes;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.NullMarked;

/**
 * The resources from which a node derives its defaults. The JVM takes container limits into account.
 *
 * @param heapBytes the maximum heap
 * @param directBytes the limit of direct buffers
 * @param sizingBytes the part of either that defaults are derived from; options that are set may use all of it
 */
@NullMarked
public record Machine(long heapBytes, long directBytes, long sizingBytes, int processors) {
    private static final long SMALL_BYTES = 256 << 20;

    /** Each data loop has buffers and replication windows of its own. */
    private static final long BYTES_PER_LOOP = 192 << 20;

    /** This JVM. */
    public static Machine current() {
        long heap = Runtime.getRuntime().maxMemory();
        long direct = heap;
        for (String argument : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            if (argument.startsWith("-XX:MaxDirectMemorySize=")) {
                direct = configuredDirectBytes(heap);
            }
        }
        return new Machine(heap, direct, heap, Runtime.getRuntime().availableProcessors());
    }

    private static long configuredDirectBytes(long byDefault) {
        try {
            HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            long bytes = vm == null
                    ? 0
                    : Long.parseLong(vm.getVMOption("MaxDirectMemorySize").getValue());
            return bytes > 0 ? bytes : byDefault;
        } catch (IllegalArgumentException notHotSpot) {
            return byDefault;
        }
    }

    /** For a node that shares its JVM with an application. */
    public Machine small() {
        return new Machine(heapBytes, directBytes, Math.min(sizingBytes, SMALL_BYTES), processors);
    }

    /** The largest {@code max.message.bytes} that the memory allows. */
    public int batchBytesMax() {
        return BatchSizes.forMemory(Math.min(heapBytes, directBytes));
    }

    int dataLoops() {
        return (int) Math.max(1, Math.min(Math.min(64, processors / 2), sizingBytes / BYTES_PER_LOOP));
    }

    /** The threads for reads that miss the tail cache. */
    public int coldReaders() {
        return Math.min(32, 2 * dataLoops());
    }
}
