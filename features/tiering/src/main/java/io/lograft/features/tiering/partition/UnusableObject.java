package io.lograft.features.tiering.partition;

import io.lograft.base.ObjectStore;
import java.io.IOException;
import java.util.Objects;
import java.util.stream.Stream;

/** An object is missing or damaged, which no retry changes. */
public final class UnusableObject extends IOException {
    private static final long serialVersionUID = 1L;

    public UnusableObject(String message) {
        super(message);
    }

    public static boolean caused(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof UnusableObject || cause instanceof ObjectStore.TooShort);
    }
}
