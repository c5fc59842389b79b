package io.lograft.metadata.image;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** The limits that a quota can set. */
@NullMarked
public enum QuotaKey {
    PRODUCER_BYTE_RATE,
    CONSUMER_BYTE_RATE,
    REQUEST_RATE,
    REQUEST_PERCENTAGE,
    CONTROLLER_MUTATION_RATE;

    private final String key = name().toLowerCase(Locale.ROOT);

    public String key() {
        return key;
    }
}
