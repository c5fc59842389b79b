package io.lograft.bench.compare;

/** What can be put beside what. */
enum Competitor {
    LOGRAFT("lograft"),
    LOGRAFT_ASYNC("lograft-async"),
    LOGRAFT_KAFKA_CLIENT("lograft-kafka-client"),
    LOGRAFT_BASELINE("lograft-baseline"),
    LOGRAFT_BASELINE_KAFKA_CLIENT("lograft-baseline-kafka-client"),
    KAFKA("kafka"),
    KAFKA_FSYNC("kafka-fsync"),
    KAFKA_SERIAL("kafka-serial");

    private final String word;

    Competitor(String word) {
        this.word = word;
    }

    @Override
    public String toString() {
        return word;
    }
}
