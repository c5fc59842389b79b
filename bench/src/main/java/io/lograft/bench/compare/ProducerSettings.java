package io.lograft.bench.compare;

import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The producer settings of a cell, which are the same for every contestant. */
@NullMarked
record ProducerSettings(int batchBytes, long bufferBytes, int lingerMs, String compression, boolean keyed) {
    private static final int KEY_BYTES = 16;

    static final ProducerSettings THROUGHPUT = new ProducerSettings(64 << 10, 32 << 20, 5, "none", false);
    static final ProducerSettings ZSTD = new ProducerSettings(64 << 10, 32 << 20, 5, "zstd", false);
    static final ProducerSettings LATENCY = new ProducerSettings(64 << 10, 32 << 20, 0, "none", false);

    /**
     * Kafka's client allocates {@code batch.size} for every batch. This buffer holds a batch for each record of a {@linkplain
     * ManyProducers#WINDOW window}, so it never blocks, and a window spread over 300 partitions does not fill the batches.
     */
    static final ProducerSettings KEYED = new ProducerSettings(4 << 10, 8 << 20, 5, "none", true);

    static final ProducerSettings KEYED_LATENCY = new ProducerSettings(4 << 10, 8 << 20, 0, "none", true);

    /** One small batch for each of 10,000 partitions fits into the buffer of Kafka's client. */
    static final ProducerSettings IN_TURN = new ProducerSettings(2 << 10, 32 << 20, 0, "none", false);

    /** A random key, or null if the records have none. */
    byte @Nullable [] nextKey() {
        if (!keyed) {
            return null;
        }
        byte[] key = new byte[KEY_BYTES];
        ThreadLocalRandom.current().nextBytes(key);
        return key;
    }

    @Override
    public String toString() {
        return "batch.size=" + batchBytes + ", buffer.memory=" + bufferBytes + ", linger.ms=" + lingerMs
                + ", compression.type=" + compression + (keyed ? ", random keys of " + KEY_BYTES + " bytes" : "");
    }
}
