package io.lograft.bench.compare;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The producer options of a cell, for Lograft's client and for Kafka's. Both use Kafka's names. The others keep their defaults. */
@NullMarked
record ProducerSettings(Map<String, String> lograft, Map<String, String> kafka, boolean keyed) {
    private static final int KEY_BYTES = 16;

    static final ProducerSettings THROUGHPUT = equal(64 << 10, 32 << 20, 5, "none", false);
    static final ProducerSettings LARGE_BATCHES = equal(512 << 10, 32 << 20, 5, "none", false);
    static final ProducerSettings DEFAULTS = new ProducerSettings(Map.of(), Map.of(), false);
    static final ProducerSettings DEFAULTS_AND_64K = new ProducerSettings(Map.of(), THROUGHPUT.kafka(), false);
    static final ProducerSettings ZSTD = equal(64 << 10, 32 << 20, 5, "zstd", false);
    static final ProducerSettings LATENCY = equal(64 << 10, 32 << 20, 0, "none", false);

    /**
     * Kafka's client allocates {@code batch.size} for every batch. This buffer holds a batch for each record of a {@linkplain
     * ManyProducers#WINDOW window}, so it never blocks, and a window spread over 300 partitions does not fill the batches.
     */
    static final ProducerSettings KEYED = equal(4 << 10, 8 << 20, 5, "none", true);

    static final ProducerSettings KEYED_LATENCY = equal(4 << 10, 8 << 20, 0, "none", true);

    /** One small batch for each of 10,000 partitions fits into the buffer of Kafka's client. */
    static final ProducerSettings IN_TURN = equal(2 << 10, 32 << 20, 0, "none", false);

    private static ProducerSettings equal(
            int batchBytes, int bufferBytes, int lingerMs, String compression, boolean keyed) {
        Map<String, String> options = new TreeMap<>(Map.of(
                "batch.size", Integer.toString(batchBytes),
                "buffer.memory", Integer.toString(bufferBytes),
                "linger.ms", Integer.toString(lingerMs),
                "compression.type", compression));
        return new ProducerSettings(options, options, keyed);
    }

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
        String options = lograft.equals(kafka)
                ? describe(kafka)
                : describe(lograft) + " for Lograft's client, " + describe(kafka) + " for Kafka's";
        return options + (keyed ? ", random keys of " + KEY_BYTES + " bytes" : "");
    }

    private static String describe(Map<String, String> options) {
        return options.isEmpty() ? "the defaults" : options.toString();
    }
}
