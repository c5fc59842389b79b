package io.lograft.dataplane.api.group;

import org.jspecify.annotations.NullMarked;

/** An open transaction to which its coordinator has added the group. */
@NullMarked
public record TransactionRef(long producerId, int number) {}
