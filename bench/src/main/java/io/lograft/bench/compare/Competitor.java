package io.lograft.bench.compare;

/** What can be put beside what. */
enum Competitor {
    LOGRAFT("lograft"),
    LOGRAFT_ASYNC("lograft-async"),
    LOGRAFT_KAFKA_CLIENT("lograft-kafka-client"),
    LOGRAFT_STUB("lograft-stub"),
    LOGRAFT_BASELINE("lograft-baseline"),
    LOGRAFT_BASELINE_KAFKA_CLIENT("lograft-baseline-kafka-client"),
    LOGRAFT_BASELINE_STUB("lograft-baseline-stub"),
    KAFKA("kafka"),
    KAFKA_FSYNC("kafka-fsync"),
    KAFKA_SERIAL("kafka-serial");

    private final String word;

    Competitor(String word) {
        this.word = word;
    }

    boolean usesStub() {
        return this == LOGRAFT_STUB || this == LOGRAFT_BASELINE_STUB;
    }

    boolean isKafka() {
        return word.startsWith(KAFKA.word);
    }

    boolean isBaseline() {
        return word.startsWith(LOGRAFT_BASELINE.word);
    }

    @Override
    public String toString() {
        return word;
    }
}
