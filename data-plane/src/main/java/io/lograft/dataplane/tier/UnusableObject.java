package io.lograft.dataplane.tier;

import java.io.IOException;

/** An object is missing or damaged, which no retry changes. */
public final class UnusableObject extends IOException {
    private static final long serialVersionUID = 1L;

    UnusableObject(String message) {
        super(message);
    }
}
