package io.lograft.bench.compare;

import java.util.Arrays;
import java.util.List;

/** One thing that is compared. */
enum Cell {
    PRODUCE_1K("produce-1k", Load.PRODUCE, 1_024, 6),
    PRODUCE_100B("produce-100b", Load.PRODUCE, 100, 6),
    PRODUCE_10K("produce-10k", Load.PRODUCE, 10_240, 6),
    PRODUCE_1K_1("produce-1k-1", Load.PRODUCE, 1_024, 1),
    PRODUCE_1K_100("produce-1k-100", Load.PRODUCE, 1_024, 100),
    PRODUCE_1K_1000("produce-1k-1000", Load.PRODUCE, 1_024, 1_000),
    KEYED_50("keyed-50", Load.PRODUCE, 200, 300, 50),
    KEYED_50_PACED("keyed-50-paced", Load.PACED, 200, 300, 50),
    LATENCY("latency", Load.PACED, 1_024, 1),
    LATENCY_HALF("latency-half", Load.HALF, 1_024, 6),
    END_TO_END("e2e", Load.END_TO_END, 1_024, 1),
    TAIL("tail", Load.TAIL, 1_024, 6),
    TAIL_3("tail-3", Load.TAIL_3, 1_024, 6),
    CATCH_UP("catch-up", Load.CATCH_UP, 1_024, 6),
    TRANSACTIONS_1("transactions-1", Load.TRANSACTIONS, 100, 3, 1),
    TRANSACTIONS_32("transactions-32", Load.TRANSACTIONS, 100, 3, 32);

    /** What is done to a topic. */
    enum Load {
        /** As many records as it takes. */
        PRODUCE,
        /** A fixed rate. */
        PACED,
        /** Half as many as the slowest contestant takes. */
        HALF,
        /** A thousand records a second, and a consumer that waits for them. */
        END_TO_END,
        /** Twenty thousand, and a consumer. */
        TAIL,
        /** The same, and three consumers that each read all. */
        TAIL_3,
        /** A consumer reads all that is there. */
        CATCH_UP,
        /** Each producer commits one transaction after the other. */
        TRANSACTIONS
    }

    private final String word;
    private final Load load;
    private final int recordBytes;
    private final int partitions;
    private final int producers;

    Cell(String word, Load load, int recordBytes, int partitions) {
        this(word, load, recordBytes, partitions, 1);
    }

    Cell(String word, Load load, int recordBytes, int partitions, int producers) {
        this.word = word;
        this.load = load;
        this.recordBytes = recordBytes;
        this.partitions = partitions;
        this.producers = producers;
    }

    static List<String> words() {
        return Arrays.stream(values()).map(Cell::toString).toList();
    }

    static Cell of(String word) {
        return Arrays.stream(values())
                .filter(cell -> cell.word.equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no cell '" + word + "'; there are " + words()));
    }

    Load load() {
        return load;
    }

    int recordBytes() {
        return recordBytes;
    }

    int partitions() {
        return partitions;
    }

    int producers() {
        return producers;
    }

    ProducerSettings settings() {
        return switch (this) {
            case KEYED_50 -> ProducerSettings.KEYED;
            case KEYED_50_PACED -> ProducerSettings.KEYED_LATENCY;
            default -> isLatency() ? ProducerSettings.LATENCY : ProducerSettings.THROUGHPUT;
        };
    }

    /** Whether what counts is how long a record takes, and not how many there are. */
    boolean isLatency() {
        return load != Load.PRODUCE && load != Load.CATCH_UP && load != Load.TRANSACTIONS;
    }

    @Override
    public String toString() {
        return word;
    }
}
