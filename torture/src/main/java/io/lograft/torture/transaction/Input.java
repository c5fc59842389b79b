package io.lograft.torture.transaction;

/** The position of an input record, which identifies it. */
public record Input(int partition, long offset) {}
