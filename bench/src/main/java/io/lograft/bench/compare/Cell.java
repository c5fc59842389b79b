package io.lograft.bench.compare;

import io.lograft.cli.load.SendLoop;
import java.util.List;
import java.util.Map;

/** One thing that is compared. */
enum Cell {
    CONTROL("control", Load.PRODUCE, 1_024, 6),
    PRODUCE_1K("produce-1k", Load.PRODUCE, 1_024, 6),
    PRODUCE_DEFAULTS("produce-defaults", Load.PRODUCE, 1_024, 6),
    PRODUCE_DEFAULTS_64K("produce-defaults-64k", Load.PRODUCE, 1_024, 6),
    PRODUCE_512K("produce-512k", Load.PRODUCE, 1_024, 6),
    PRODUCE_FSYNC("produce-fsync", Load.PRODUCE, 1_024, 6),
    PRODUCE_100B("produce-100b", Load.PRODUCE, 100, 6),
    PRODUCE_10K("produce-10k", Load.PRODUCE, 10_240, 6),
    PRODUCE_1K_1("produce-1k-1", Load.PRODUCE, 1_024, 1),
    PRODUCE_1K_100("produce-1k-100", Load.PRODUCE, 1_024, 100),
    PRODUCE_1K_1000("produce-1k-1000", Load.PRODUCE, 1_024, 1_000),
    RETENTION("retention", Load.PRODUCE, 1_024, 6),
    KEYED_50("keyed-50", Load.PRODUCE, 200, 300, 50),
    KEYED_50_PACED("keyed-50-paced", Load.PACED, 200, 300, 50),
    ZSTD_JSON("zstd-json", Load.PRODUCE, 88, 6),
    PUBLISH("publish", Load.PUBLISH, 1_024, 6, 24),
    PUBLISH_STREAM("publish-stream", Load.PUBLISH, 1_024, 6, 6),
    SUBSCRIBE("subscribe", Load.CATCH_UP, 1_024, 6),
    SUBSCRIBE_100("subscribe-100", Load.FAN_OUT, 1_024, 6),
    RECEIVE("receive", Load.QUEUE, 100, 6),
    LATENCY("latency", Load.PACED, 1_024, 1),
    LATENCY_HALF("latency-half", Load.HALF, 1_024, 6),
    END_TO_END("e2e", Load.END_TO_END, 1_024, 1),
    TAIL("tail", Load.TAIL, 1_024, 6),
    TAIL_3("tail-3", Load.TAIL_3, 1_024, 6),
    TAIL_100("tail-100", Load.FAN_OUT, 1_024, 6),
    CATCH_UP("catch-up", Load.CATCH_UP, 1_024, 6),
    COLD_READ("cold-read", Load.COLD_READ, 1_024, 6),
    QUEUE_1("queue-1", Load.QUEUE, 100, 6),
    QUEUE_100("queue-100", Load.QUEUE, 100, 6),
    RSS("rss", Load.TAIL, 1_024, 6),
    TRANSACTIONS_1("transactions-1", Load.TRANSACTIONS, 100, 3, 1),
    TRANSACTIONS_32("transactions-32", Load.TRANSACTIONS, 100, 3, 32),
    STOP("stop", Load.OUTAGE, 1_024, 3),
    CRASH("crash", Load.OUTAGE, 1_024, 3),
    STALLED_DISK("stalled-disk", Load.OUTAGE, 1_024, 1);

    /** The control, and the cells of the published table. */
    static final List<Cell> DEFAULT = List.of(
            CONTROL,
            PRODUCE_1K,
            RETENTION,
            PRODUCE_100B,
            KEYED_50,
            ZSTD_JSON,
            PUBLISH,
            END_TO_END,
            CATCH_UP,
            TAIL_100,
            COLD_READ,
            RSS);

    private static final double SLOW_PER_SECOND = 1_000;
    private static final double OUTAGE_PER_SECOND = 2_000;
    private static final double TAIL_PER_SECOND = 20_000;

    /** What is done to a topic. */
    enum Load {
        /** As many records as it takes. */
        PRODUCE,
        /** A thousand records a second. */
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
        /** See {@link FanOut}. */
        FAN_OUT,
        /** One producer, and the workers of a queue. */
        QUEUE,
        /** See {@link ColdRead}. */
        COLD_READ,
        /** As many records as it takes, from the callers of a stub or from one producer of a client library. */
        PUBLISH,
        /** Each producer commits one transaction after the other. */
        TRANSACTIONS,
        /** Two thousand records a second, while a node fails; see {@link Outage}. */
        OUTAGE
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

    /** The subject and the peer, unless the user names others. */
    List<Competitor> pair() {
        return switch (this) {
            case CONTROL -> List.of(Competitor.LOGRAFT, Competitor.LOGRAFT);
            case PRODUCE_FSYNC -> List.of(Competitor.LOGRAFT, Competitor.KAFKA_FSYNC);
            case STOP, CRASH, STALLED_DISK -> List.of(Competitor.LOGRAFT, Competitor.LOGRAFT_BASELINE);
            case PUBLISH, PUBLISH_STREAM, SUBSCRIBE, SUBSCRIBE_100, RECEIVE ->
                List.of(Competitor.LOGRAFT_STUB, Competitor.LOGRAFT);
            default -> List.of(Competitor.LOGRAFT, Competitor.KAFKA);
        };
    }

    boolean hasStubLoad() {
        return pair().get(0).usesStub();
    }

    ProducerSettings settings() {
        return switch (this) {
            case PRODUCE_DEFAULTS, PUBLISH, PUBLISH_STREAM, STOP, CRASH, STALLED_DISK -> ProducerSettings.DEFAULTS;
            case PRODUCE_DEFAULTS_64K, PRODUCE_FSYNC -> ProducerSettings.DEFAULTS_AND_64K;
            case PRODUCE_512K -> ProducerSettings.LARGE_BATCHES;
            case ZSTD_JSON -> ProducerSettings.ZSTD;
            case KEYED_50 -> ProducerSettings.KEYED;
            case KEYED_50_PACED -> ProducerSettings.KEYED_LATENCY;
            default -> isLatency() ? ProducerSettings.LATENCY : ProducerSettings.THROUGHPUT;
        };
    }

    Map<String, String> topicSettings() {
        return this == RETENTION
                ? Map.of("segment.bytes", Integer.toString(32 << 20), "retention.bytes", Integer.toString(64 << 20))
                : Map.of();
    }

    /** Whether what counts is how long a record takes, and not how many there are. */
    boolean isLatency() {
        return load == Load.HALF || perSecond() != SendLoop.UNLIMITED;
    }

    /** Records per second of all producers together. */
    double perSecond() {
        return switch (load) {
            case PACED, END_TO_END, COLD_READ -> SLOW_PER_SECOND;
            case OUTAGE -> OUTAGE_PER_SECOND;
            case TAIL, TAIL_3 -> TAIL_PER_SECOND;
            default -> SendLoop.UNLIMITED;
        };
    }

    /** The rate of the warm-up. At 1,000 records a second, JIT compilation would take an hour. */
    double warmUpPerSecond() {
        return this == LATENCY || this == END_TO_END ? TAIL_PER_SECOND : perSecond();
    }

    /** Whether one topic and its clients last for a whole block. These loads write little, or nothing, and new clients are slow to start. */
    boolean keepsTopic() {
        return load == Load.TRANSACTIONS || load == Load.QUEUE || load == Load.CATCH_UP || load == Load.OUTAGE;
    }

    /** Retention is checked every 15 s. In short slices, one side would delete its segments while the other is measured. */
    int sliceFactor() {
        return this == RETENTION ? 6 : 1;
    }

    /** A block ends only after a multiple of this many pairs: an ABBA, or an outage of each node. */
    int pairsPerRound() {
        return load == Load.OUTAGE ? Contestant.REPLICAS : Schedule.ABBA;
    }

    /** Whether the records that it counts are written once each. */
    boolean countsWrites() {
        return load != Load.CATCH_UP && load != Load.FAN_OUT;
    }

    @Override
    public String toString() {
        return word;
    }
}
