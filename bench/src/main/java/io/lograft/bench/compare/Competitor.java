package io.lograft.bench.compare;

import java.util.Arrays;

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

    static Competitor of(String word) {
        return Arrays.stream(values())
                .filter(competitor -> competitor.word.equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "no competitor '" + word + "'; there are " + Arrays.toString(values())));
    }

    @Override
    public String toString() {
        return word;
    }
}
