package io.lograft.server.grpc;

import org.jspecify.annotations.NullMarked;

/** A reason for which a port refuses new connections. */
@NullMarked
public enum ConnectionLimit {
    TOTAL,
    PER_ADDRESS,
    FILE_DESCRIPTORS,
    MEMORY
}
