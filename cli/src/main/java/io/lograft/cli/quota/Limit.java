package io.lograft.cli.quota;

import io.lograft.base.ByteCount;
import java.math.BigDecimal;

/** The limits of a quota. */
public enum Limit {
    PRODUCE("producer_byte_rate", "produceRate"),
    FETCH("consumer_byte_rate", "fetchRate"),
    REQUESTS("request_rate", "requestRate"),
    /** Set by Kafka's tools. */
    PERCENTAGE("request_percentage", "requestPercentage"),
    /** Set by Kafka's tools. */
    MUTATIONS("controller_mutation_rate", "controllerMutationRate");

    private final String key;
    private final String field;

    Limit(String key, String field) {
        this.key = key;
        this.field = field;
    }

    /** Its name in the API. */
    public String key() {
        return key;
    }

    /** Its name in JSON and in cluster files. */
    public String field() {
        return field;
    }

    public static String number(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }

    public String text(double value) {
        return switch (this) {
            case PRODUCE, FETCH -> ByteCount.text((long) value) + "/s";
            case REQUESTS -> number(value) + "/s";
            case MUTATIONS -> number(value) + " partitions/s";
            case PERCENTAGE -> number(value) + "%";
        };
    }
}
