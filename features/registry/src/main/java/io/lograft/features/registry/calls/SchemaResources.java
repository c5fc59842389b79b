package io.lograft.features.registry.calls;

import io.lograft.proto.batch.BatchSizes;
import java.util.concurrent.Executor;

/**
 * What a node gives to work on schemas. The executors' queues need no bounds of their own.
 *
 * @param registry parses and compares schemas, on {@link #REGISTRY_THREADS} threads
 * @param validation checks the content of records
 * @param cacheBytes for parsed schemas
 * @param recordBytesMax the largest key or value whose content is checked
 */
public record SchemaResources(
        Executor registry, Executor validation, int validationThreads, long cacheBytes, int recordBytesMax) {
    /** Two, so that a slow comparison leaves one for quick calls. */
    public static final int REGISTRY_THREADS = 2;

    /** A parsed JSON record takes up to this many times its size. */
    private static final int BYTES_PER_RECORD_BYTE = 30;

    public static SchemaResources of(Executor registry, Executor validation, int validationThreads, long heapBytes) {
        long recordBytes =
                Math.max(BatchSizes.BYTES_DEFAULT, heapBytes / 4 / BYTES_PER_RECORD_BYTE / validationThreads);
        return new SchemaResources(registry, validation, validationThreads, heapBytes / 16, (int)
                Math.min(BatchSizes.BYTES_MAX, recordBytes));
    }

    /** For a broker without threads of its own, as in a simulation. */
    public static SchemaResources on(Executor loop) {
        return of(loop, loop, 1, 256 << 20);
    }
}
